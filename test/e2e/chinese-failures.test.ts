import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../tools/support/browser.ts'
import { freePorts } from '../tools/support/free-ports.ts'
import { isMissing } from '../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../tools/support/redis-nodes.ts'
import { fillIn, fromPalette } from './change/changing.ts'
import { WAIT } from './waiting.ts'
import { startSandbox, Workbench } from './workbench.ts'

const WHAT = 'failures in the Chinese page'
/** What stays as it is: the server's own words, paths, settings and the names of products. */
const NOT_OURS = /WRONGPASS[^）]*|\/\S+|Redis|Docker|cluster-enabled yes/g

describe.skipIf(isMissing(CHROMIUM, WHAT) || isMissing('redis-server', WHAT))('a failure in the Chinese page', () => {
  const webServer = createServer((_, response) => response.end())
  let workbench: Workbench
  let page: Page
  let servers: TestNode[] = []
  let ports: Record<'closed' | 'locked' | 'web', number>

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'zh-CN' })).page
    servers = await startNodes('redis-server', 1, ['--save', '', '--requirepass', 'sesame'])
    await once(webServer.listen(0, '127.0.0.1'), 'listening')
    ports = {
      closed: (await freePorts(1))[0]!,
      locked: servers[0]!.port,
      web: (webServer.address() as AddressInfo).port,
    }
  })
  afterEach(async () => {
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'hidden' })
  })
  afterAll(async () => {
    webServer.close()
    await workbench?.close()
    await stopNodes(servers)
  })

  async function expectChinese(name: string, shown: Locator, words: string): Promise<void> {
    await expect.poll(() => shown.allInnerTexts().then(String), WAIT).toContain(words)
    await screenshot(page, `failure-${name}`)
    expect(String(await shown.allInnerTexts()).replaceAll(NOT_OURS, '')).not.toMatch(/[a-z]{3}/)
  }

  it.each([
    ['closed-port', 'closed', {}, '连接被拒绝'],
    ['no-password', 'locked', {}, '需要密码'],
    ['wrong-password', 'locked', { password: 'wrong' }, 'WRONGPASS'],
    ['web-server', 'web', {}, '不是 Redis 协议'],
    ['no-tls', 'web', { scheme: 'rediss://' }, '不使用 TLS'],
    ['no-ssh', 'locked', { tunnel: true }, 'SSH 隧道不可用：连接被拒绝'],
  ])('has no English when connecting: %s', async (name, port, { password, scheme = '', tunnel }, words) => {
    const field = (label: string) => page.getByTestId('connect-dialog').locator(`[name=${label}]`)
    await page.getByTestId('connect').first().click()
    await field('address').fill(`${scheme}127.0.0.1:${ports[port]}`)
    if (password !== undefined) await field('password').fill(password)
    if (tunnel) {
      await page.getByTestId('tab-tunnel').click()
      await field('useTunnel').check()
      await field('sshTarget').fill(`nobody@127.0.0.1:${ports.closed}`)
      await field('sshPassword').fill('x')
    }
    await page.getByTestId('connect-submit').click()
    await expectChinese(name, page.getByTestId('connect-error'), words)
  })

  describe('has no English in a change of a cluster', () => {
    let nodePort: number
    beforeAll(async () => {
      nodePort = (await startSandbox(page))[0]!
    })
    const alert = () => page.getByTestId('change-dialog').getByRole('alert')

    it.each([
      ['import-closed', () => ports.closed, '连接被拒绝'],
      ['import-locked', () => ports.locked, '导入的源服务器'],
      ['import-cluster', () => nodePort, '就是本集群的节点'],
    ])('%s', async (name, port, words) => {
      await page.getByTestId('action-import').click()
      await fillIn(page, 'change-source', `127.0.0.1:${port()}`)
      await expectChinese(name, alert(), words)
    })

    it.each([
      ['restore', '/no/such/backup', '中没有备份'],
      ['backup', '/dev/null/backup', '不是可写入的文件夹'],
    ])('%s', async (action, folder, words) => {
      await fromPalette(page, action)
      await fillIn(page, 'change-folder', folder)
      await expectChinese(action, alert(), words)
    })
  })
})
