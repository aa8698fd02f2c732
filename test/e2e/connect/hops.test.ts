import { readFileSync } from 'node:fs'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster } from '../../integration/client/small-cluster.ts'
import { CHROMIUM, type Look, PICTURES, screenshot } from '../../tools/support/browser.ts'
import { type OutboundProxy, startOutboundProxy, TINYPROXY } from '../../tools/support/outbound-proxies.ts'
import { type Finished, isMissing, run } from '../../tools/support/program.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { hostBlock, knownHost, SshHome } from '../../tools/support/ssh-home.ts'
import { SSHD, type SshServer, startSshServer } from '../../tools/support/ssh-server.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { seriousFindings } from '../accessible.ts'
import { until } from '../waiting.ts'
import { Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const LARGE: Look = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' }
const SMALL_DARK: Look = { width: 1024, height: 700, colorScheme: 'dark', locale: 'zh-CN' }
const NAME = "Bob's $shop"
const missing = [CHROMIUM, SSHD, TINYPROXY, 'redis-server'].some((program) => isMissing(program, 'hops in the window'))

describe.skipIf(missing)('a cluster behind a proxy and two SSH servers', () => {
  const ssh = new SshHome()
  // Without `slotscope` on it, as for most users.
  const env = { ...ssh.env, PATH: process.env['PATH']! }
  let workbench: Workbench
  let page: Page
  let nodes: TestNode[] = []
  let gate: SshServer
  let inner: SshServer
  let proxy: OutboundProxy

  const field = (name: string): Locator => page.locator(`[data-testid=connect-dialog] [name=${name}]`)
  const dialog = (): Locator => page.getByTestId('connect-dialog')
  const shownIn = async (part: Locator | Page): Promise<string> =>
    (await part.getByTestId('shell-command').locator('code').last().textContent())!.trim()
  /** Runs it as shown, in another folder, and expects it to pass the last hop. */
  const paste = async (line: string, more = ''): Promise<Finished> => {
    const forwards = (): number => inner.process.output().split('server_request_direct_tcpip').length
    const before = forwards()
    const finished = await run('sh', ['-c', `cd / && ${line} ${more}`], {
      env: { ...env, SLOTSCOPE_OUTBOUND_PROXY_PASSWORD: 'sesame' },
      input: 'secret\n',
    })
    await until(`the last hop has carried ${line}, which printed ${finished.stderr}`, () => forwards() > before, 3000)
    return finished
  }

  beforeAll(async () => {
    ;[gate, inner] = await Promise.all([startSshServer(), startSshServer({ settings: ['LogLevel DEBUG1'] })])
    proxy = await startOutboundProxy('http', { password: 'sesame', ports: [gate.port] })
    ssh.write('config', hostBlock('gate', gate), hostBlock('inner', inner, 'ProxyJump gate'))
    ssh.write('known_hosts', knownHost(gate))
    nodes = await startCluster('redis-server', 3, 0)
    await nodes[0]!.call('set', 'b', 'behind the hops')
    for (const node of nodes) await node.call('config', 'set', 'requirepass', 'secret')
    workbench = await Workbench.open(env)
    page = (await workbench.visit(LARGE)).page
  }, 120_000)
  afterAll(async () => {
    await workbench?.close()
    await Promise.all([stopNodes(nodes), ...[gate, inner, proxy].map((each) => each?.stop())])
    ssh.remove()
  })

  async function fillIn(): Promise<void> {
    await page.getByTestId('connect').first().click()
    await field('address').fill(`127.0.0.1:${nodes[0]!.port}`)
    await field('name').fill(NAME)
    await field('password').fill('secret')
    await page.getByTestId('tab-tunnel').click()
    await field('useTunnel').check()
    await dialog().locator('[name=sshSource][value=config]').check()
    await field('sshHost').fill('inner')
    await dialog().locator('datalist option[value=gate]').waitFor({ state: 'attached' })
    await dialog().getByTestId('tab-proxy').click()
    await field('useProxy').check()
    await field('proxyUrl').fill(`http://127.0.0.1:${proxy.profile.port}`)
    await field('proxyUsername').fill(proxy.profile.username!)
  }

  it('is tested hop by hop, and asks about the key that known_hosts lacks', async () => {
    await fillIn()
    await field('proxyPassword').fill('wrong')
    await page.getByTestId('connect-test').click()
    await dialog()
      .getByText(/the proxy http:.* did not accept the user name or password/)
      .waitFor()
    await screenshot(page, 'hops-proxy')
    expect(await seriousFindings(page)).toEqual([])
    await field('proxyPassword').fill('sesame')
    await page.getByTestId('tab-tunnel').click()
    await page.getByTestId('connect-test').click()
    await page.getByTestId('host-key-offer').getByText(`[127.0.0.1]:${inner.port} is ${inner.hostKey}`).waitFor()
    await dialog()
      .getByText(/SSH host inner .*hop 2 of 2/)
      .waitFor()
    await screenshot(page, 'hops-offer')
    expect(await seriousFindings(page)).toEqual([])
  })

  it('has a command with options, until it has a setting that only a saved connection can have', async () => {
    const file = ssh.write('known_hosts', knownHost(gate), knownHost(inner))
    const line = await shownIn(dialog())
    expect(line).toMatch(/^node \S+slotscope\.js cli --proxy http:\S+ --ssh inner -c /)
    expect(await paste(line, 'get b')).toMatchObject({ code: 0, stdout: 'behind the hops\n' })
    ssh.write('known_hosts', readFileSync(file, 'utf8').split('\n')[0]!)
    await page.getByTestId('accept-host-key').click()
    await dialog().getByText('Save this connection to use it in a shell').waitFor()
    expect(await dialog().getByTestId('shell-command').locator('code').count()).toBe(0)
    await screenshot(page, 'hops-accepted')
  })

  it('is saved and opened, and every command that the window shows works as shown', async () => {
    await page.getByTestId('connect-save').click()
    await page.getByText(NAME).first().click()
    await page.getByTitle(/through http:.* → inner/).waitFor()
    const check = await shownIn(page)
    expect(check).toContain(String.raw`trib check --connection 'Bob'\''s $shop' --askpass`)
    await screenshot(page, 'hops-open')
    expect(await paste(check)).toMatchObject({ code: 0, stdout: expect.stringContaining('All 16384 slots covered') })

    await page.getByTestId(`node-health-${nodes[2]!.port}`).first().click()
    await page.getByTestId('shell-command').getByText(String(nodes[2]!.port)).waitFor()
    expect((await paste(await shownIn(page), 'config get port')).stdout).toBe(`port\n${nodes[2]!.port}\n`)

    await showView(page, 'lookup')
    await page.getByTestId('lookup-input').fill('b')
    const lookup = page.locator('#view-panel')
    await lookup.getByTestId('shell-command').waitFor()
    expect((await paste(await shownIn(lookup))).stdout).toContain(`127.0.0.1:${nodes[0]!.port}`)

    await showView(page, 'slots')
    await page.getByTestId('slot-find').fill('3300')
    await page.getByTestId('slot-go').click()
    await page.getByTestId('shell-command').getByText('GETKEYSINSLOT').waitFor()
    expect(await paste(await shownIn(page.getByTestId('slot-panel')))).toMatchObject({ code: 0, stdout: 'b\n' })
  })

  it.runIf(IS_FULL)('is repaired by the doctor’s command as shown', async () => {
    await Promise.all(nodes.map((node) => node.call('cluster', 'delslots', 100)))
    await page.reload()
    await page.getByTestId('doctor-check').click()
    const finding = page.locator('[data-testid=doctor-finding][data-severity=error]').first()
    await finding.click()
    const line = (await finding.locator('code', { hasText: 'trib fix' }).textContent())!
    await screenshot(page, 'hops-doctor')
    expect(await paste(line, '--yes')).toMatchObject({ code: 0 })
    expect(await nodes[0]!.text('cluster', 'info')).toContain('cluster_slots_assigned:16384')
    expect(workbench.problems).toEqual([])
  })

  it.skipIf(PICTURES === undefined)('is shown small, dark and in Chinese', async () => {
    page = (await workbench.visit(SMALL_DARK)).page
    await page.getByTestId('inspector-toggle').click()
    await page.getByTestId('shell-command').scrollIntoViewIfNeeded()
    await screenshot(page, 'hops-open-zh')
    await fillIn()
    await screenshot(page, 'hops-proxy-zh')
    await field('proxyPassword').fill('sesame')
    await page.getByTestId('tab-tunnel').click()
    await page.getByTestId('connect-test').click()
    await page.getByTestId('host-key-offer').waitFor()
    await screenshot(page, 'hops-offer-zh')
  })
})
