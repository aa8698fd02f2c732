import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { listSandboxes } from '../../../src-main/sandbox/data-folder.ts'
import type { SandboxOptions } from '../../../src-main/sandbox/options.ts'
import { Sandbox } from '../../../src-main/sandbox/sandbox.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { ask, askAs } from './ask.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'

let folder: string
let sandbox: Sandbox | undefined

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-replication-'))
})

afterEach(async () => {
  await sandbox?.stop()
  rmSync(folder, { recursive: true, force: true })
})

async function start(options: SandboxOptions): Promise<number[]> {
  sandbox = new Sandbox({ folder, mode: 'replication', ...options })
  return (await sandbox.start()).nodes.map(({ port }) => port)
}

const roles = (): string[] => sandbox!.snapshot.nodes.map(({ role }) => role)
const primaryOf = async (port: number): Promise<string | undefined> =>
  /master_port:(\d+)/.exec(await ask(port, 'INFO', 'replication'))?.[1]

describe.each(['embedded', 'redis-server'] as const)('a primary with replicas, of %s nodes', (engine) => {
  const isAbsent = engine === 'redis-server' && isMissing(engine, 'sandboxes of real servers')

  it.skipIf(isAbsent)(
    'is ready when a failover works at once, and starts again with the new primary',
    { timeout: 60_000 },
    async () => {
      const [first, second, third] = await start({ engine, name: 'lab', keep: true, port: await freePortRow(3) })
      expect(roles()).toEqual(['primary', 'replica', 'replica'])
      expect(await ask(first!, 'SET', 'order', 'one')).toBe('OK')
      expect(await ask(first!, 'FAILOVER', 'TO', '127.0.0.1', String(second))).toBe('OK')
      await until('the sandbox tells the new roles', () => roles().join() === 'replica,primary,replica', 10_000)
      expect(await ask(second!, 'SET', 'order', 'two')).toBe('OK')
      await sandbox!.stop()
      expect(listSandboxes(folder)[0]?.description?.roles).toEqual(['replica', 'primary', 'replica'])
      // Nothing but the name is needed: the data say the rest.
      sandbox = new Sandbox({ folder, name: 'lab' })
      const again = await sandbox.start()
      expect(again).toMatchObject({
        mode: 'replication',
        engine,
        nodes: [{ role: 'replica' }, { role: 'primary' }, { role: 'replica' }],
      })
      for (const port of [first!, second!, third!]) expect(await ask(port, 'GET', 'order')).toBe('two')
    },
  )

  it.skipIf(isAbsent)(
    'can be a chain, in which a node that was killed takes its place again',
    { timeout: 60_000 },
    async () => {
      const [first, second, third] = await start({ engine, chain: true, port: await freePortRow(3) })
      expect(await Promise.all([first!, second!, third!].map(primaryOf))).toEqual([
        undefined,
        String(first),
        String(second),
      ])
      await sandbox!.kill(second!)
      expect(await ask(first!, 'SET', 'key', 'value')).toBe('OK')
      await sandbox!.restart(second!)
      await until('the last replica has the key', async () => (await ask(third!, 'GET', 'key')) === 'value', 20_000)
      expect(await primaryOf(second!)).toBe(String(first))
    },
  )

  it.skipIf(isAbsent)(
    'opens kept data whose replicas were left without their primary’s password, and knows the node’s own',
    { timeout: 60_000 },
    async () => {
      const [first, second] = await start({ engine, name: 'lab', keep: true, replicas: 1, port: await freePortRow(2) })
      await ask(first!, 'CONFIG', 'SET', 'requirepass', 'pass "word"')
      expect(await askAs({ password: 'pass "word"' }, first!, 'CONFIG', 'REWRITE')).toBe('OK')
      await sandbox!.stop()
      await start({ name: 'lab' })
      expect(roles()).toEqual(['primary', 'replica'])
      expect(await ask(first!, 'GET', 'key')).toContain('NOAUTH')
      expect(await ask(second!, 'INFO', 'replication')).toContain('master_link_status:down')
    },
  )
})

it('needs no bus ports, which lie 10,000 higher', { timeout: 30_000 }, async () => {
  const port = await freePortRow(2)
  const onBusPort = createServer().listen(port + 10_000, '127.0.0.1')
  await once(onBusPort, 'listening')
  expect(await start({ port, replicas: 1 })).toEqual([port, port + 1])
  onBusPort.close()
})

it.each([
  [{ masters: 3 }, 'the mode "replication" has at most 1 primary, not 3'],
  [{ replicas: 0 }, 'the mode "replication" has at least 1 replica for each primary, not 0'],
  [{ nodeTimeoutMs: 500 }, 'the mode "replication" has no node timeout'],
  [{ atomicSlotMigration: 'redis' }, 'the mode "replication" has no atomic slot migration'],
  [{ mode: 'cluster', chain: true }, 'the mode "cluster" has no chain of replicas'],
  [{ mode: 'cluster', masters: 2 }, 'the mode "cluster" has at least 3 primaries, not 2'],
] as const)('refuses %j with the reason, and takes no folder', async (options, message) => {
  await expect(start(options)).rejects.toMatchObject({ code: 'BAD_OPTIONS', message })
  expect(readdirSync(folder)).toEqual([])
})
