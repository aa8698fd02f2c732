import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { Message } from '../../../src-main/shared/message.ts'
import { renderZh } from '../../../src-renderer/i18n/messages/zh.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from './workbench-lab.ts'

let lab: WorkbenchLab

beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'ways', replicas: 0 })))
afterAll(() => lab.close())

const NODES = [[{ id: 0, weight: 1 }]]

/** The page can say it in Chinese. */
function expectRefusal(result: { readonly ok: boolean }, words: string): void {
  expect(inEnglish(result)).toMatchObject({ ok: false, message: expect.stringContaining(words) })
  expect(renderZh((result as unknown as { message: Message }).message)).toMatch(/[\u4e00-\u9fff]/)
}

it('the lab keeps its keys when a source has none, and takes a sample from all over a long list', async () => {
  const { page, connectionId } = lab
  expectRefusal(await page.callWithCodes('partition.keys', { from: 'cluster', connectionId }), 'no keys')
  expectRefusal(await page.callWithCodes('partition.keys', { from: 'text', text: '\n\n' }), 'no keys')
  expect((await page.value('partition.compare', { history: NODES, virtualNodes: 1 })).keyCount).toBe(10_000)
  const text = Array.from({ length: 200_000 }, (_, at) => (at < 100_000 ? 'same' : `k${at}`)).join('\n')
  expect(await page.value('partition.keys', { from: 'text', text })).toEqual({ keyCount: 50_001, isSample: true })
})

it('an export says what is wrong with a choice, and takes a folder in quotes', async () => {
  const choices = {
    format: 'compose',
    source: { connectionId: lab.connectionId },
    name: 'shop',
    firstPort: 7000,
  } as const
  expectRefusal(await lab.page.callWithCodes('deploy.preview', { ...choices, name: 'Shop' }), 'The name')
  expectRefusal(await lab.page.callWithCodes('deploy.preview', { ...choices, host: 'localhost' }), 'IPv4')
  expectRefusal(await lab.page.callWithCodes('deploy.preview', { ...choices, host: '127.0.0.1' }), 'loopback')
  expectRefusal(await lab.page.callWithCodes('deploy.preview', { ...choices, firstPort: 55_534 }), '55535')
  expectRefusal(
    await lab.page.callWithCodes('deploy.preview', { ...choices, source: { primaries: 200, replicas: 1 } }),
    'at most 240',
  )
  await lab.page.value('deploy.save', { ...choices, folder: ` "${join(lab.home, 'my shop')}" ` })
  expect(existsSync(join(lab.home, 'my shop/compose.yaml'))).toBe(true)
  expectRefusal(
    await lab.page.callWithCodes('deploy.save', { ...choices, folder: join(lab.home, 'my shop/compose.yaml/x') }),
    'Cannot write',
  )
})

it('a proxy follows its connection: into its traces, to read-only, and to its end', async () => {
  const { page, connectionId } = lab
  const start = {
    connectionId,
    mode: 'single',
    port: await freePortRow(1),
    lendsLogin: true,
    password: 'secret',
  } as const
  expectRefusal(await page.callWithCodes('proxy.start', { ...start, port: lab.sandbox.nodes[0]!.port }), 'in use')
  expect(
    await page.callWithCodes('proxy.start', {
      ...start,
      tls: { certFile: join(lab.home, 'none.crt'), keyFile: 'none.key' },
    }),
  ).toMatchObject({ ok: false, message: expect.stringContaining('none.crt') })
  const [first, second] = await Promise.all([
    page.callWithCodes('proxy.start', start),
    page.callWithCodes('proxy.start', start),
  ])
  expect(JSON.stringify(first)).not.toContain('secret')
  expectRefusal(second, 'already')

  const application = new Redis({ port: start.port, password: 'secret' }).on('error', () => undefined)
  onTestFinished(() => application.disconnect())
  await application.set('a', 'before')
  expect((await page.value('trace.list', { connectionId })).traces.at(-1)).toMatchObject({
    command: 'set a before',
    hops: [{ shard: 'C' }],
  })
  await page.value('connection.update', { connectionId, readOnly: true })
  await expect(application.set('a', 'after')).rejects.toThrow('read-only')
  await expect(application.flushall()).rejects.toThrow('read-only')
  expect(await application.get('a')).toBe('before')

  await page.value('connection.close', { connectionId })
  await until('the port is closed', () =>
    once(connect(start.port, '127.0.0.1').end(), 'connect').then(
      () => false,
      () => true,
    ),
  )
})
