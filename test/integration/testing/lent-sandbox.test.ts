import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster, Redis } from 'ioredis'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { controlSandbox } from '../../../src-main/sandbox/control.ts'
import { LentSandbox } from '../../../src-main/testing/lent-sandbox.ts'
import type { SharedOptions } from '../../../src-main/testing/test-options.ts'
import { ask } from '../sandbox/ask.ts'
import { isMissing, start } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const LIBRARY = "#!lua name=mine\nredis.register_function('one', function() return 1 end)"
const hasRedis = !isMissing('redis-server', 'cleaning real servers between tests')

let home: string
let lent: LentSandbox

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'slotscope-lent-'))
  vi.stubEnv('SLOTSCOPE_HOME', home)
})
afterEach(async () => {
  await lent.stop()
  expect(readdirSync(join(home, 'sandboxes'))).toEqual([])
  rmSync(home, { recursive: true })
  vi.unstubAllEnvs()
})

const clean = (): Promise<unknown> => lent.grant({ verb: 'clean' })
const ports = (): number[] => lent.facts!.addresses.map(({ port }) => port)
const runId = async (port: number): Promise<string | undefined> =>
  /run_id:(\w+)/.exec(await ask(port, 'INFO', 'server'))?.[1]

async function lend(options: SharedOptions): Promise<void> {
  lent = new LentSandbox({ threads: 1, ...options }, () => undefined)
  await clean()
}

describe('cleaning a sandbox whose data alone have changed', { timeout: 60_000 }, () => {
  const kinds: SharedOptions[] = [{}, { mode: 'replication', chain: true }, { mode: 'sentinel' }]
  it.each([
    ...kinds,
    ...(hasRedis ? kinds.map((kind): SharedOptions => ({ ...kind, engine: 'redis-server' })) : []),
    ...(hasRedis ? [{ engine: 'redis-server', relay: true } as const] : []),
  ])('empties the same nodes, replicas too: %j', async (options) => {
    await lend(options)
    const [primary] = ports() as [number]
    const before = await runId(primary)
    expect([await ask(primary, 'SET', 'b', '1'), await ask(primary, 'FUNCTION', 'LOAD', LIBRARY)]).toEqual([
      'OK',
      'mine',
    ])
    for (const port of ports()) await ask(port, 'SCRIPT', 'LOAD', 'return 1')
    await clean()
    expect(await runId(primary)).toBe(before)
    for (const port of ports()) {
      expect(await ask(port, 'DBSIZE')).toBe('0')
      expect(await ask(port, 'FUNCTION', 'DUMP')).not.toContain('mine')
      expect(await ask(port, 'EVALSHA', 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db', '0')).toContain('NOSCRIPT')
    }
  })
})

describe('cleaning a sandbox that a test has changed', { timeout: 60_000 }, () => {
  const state = async (): Promise<unknown> => ({
    nodes: lent.facts!.nodes.map(({ port, role, status }) => [port, role, status]),
    faults: lent.facts!.faults,
    roles: await Promise.all(ports().map(async (port) => /role:\w+/.exec(await ask(port, 'INFO', 'replication'))?.[0])),
    written: await ask(ports()[0]!, 'INCR', 'b'),
    isMoving: (await ask(ports()[0]!, 'CLUSTER', 'NODES')).includes('->-'),
  })
  const changes: Record<string, () => Promise<unknown>> = {
    'a failover': async () => {
      await ask(ports()[3]!, 'CLUSTER', 'FAILOVER', 'TAKEOVER')
      await until('it is a primary', async () =>
        (await ask(ports()[3]!, 'INFO', 'replication')).includes('role:master'),
      )
    },
    'an open slot': () => ask(ports()[0]!, 'CLUSTER', 'SETSLOT', '3300', 'MIGRATING', lent.facts!.nodes[1]!.nodeId),
    'a setting': () => ask(ports()[0]!, 'CONFIG', 'SET', 'maxmemory', '1'),
    'a password': () => ask(ports()[0]!, 'CONFIG', 'SET', 'requirepass', 'other'),
    'fewer rights': () => ask(ports()[0]!, 'ACL', 'SETUSER', 'default', '-incr'),
    'a further node': () => lent.grant({ verb: 'add-nodes', count: 1 }),
    'a fault from outside': () =>
      controlSandbox(lent.facts!.name, { verb: 'fault', fault: { kind: 'disk-full', ports: [ports()[0]!] } }),
    'a stop from outside': () => controlSandbox(lent.facts!.name, { verb: 'stop' }),
  }

  it('gives it new nodes on the same ports', { timeout: 180_000 }, async () => {
    await lend({})
    const fresh = await state()
    for (const [what, change] of Object.entries(changes)) {
      await change()
      await clean()
      expect(await state(), `after ${what}`).toEqual(fresh)
    }
  })

  it('keeps its certificates and users, so that clients find the new nodes', async () => {
    writeFileSync(join(home, 'users.acl'), 'user default off\nuser app on >secret ~* +@all\n')
    await lend({ tls: true, acl: join(home, 'users.acl'), replicas: 0 })
    const redis = new Cluster(lent.facts!.addresses, {
      redisOptions: { tls: { ca: lent.facts!.tls!.ca }, username: 'app', password: 'secret' },
    }).on('error', () => undefined)
    onTestFinished(() => redis.disconnect())
    expect(await redis.incr('b')).toBe(1)
    await clean()
    expect(await redis.incr('b')).toBe(1)
    await lent.grant({ verb: 'fault', fault: { kind: 'kill', ports: [ports()[0]!] } })
    await clean()
    expect(await redis.incr('b')).toBe(1)
  })

  it.skipIf(!hasRedis)("does not flush somebody else's server on a dead node's port", async () => {
    await lend({ mode: 'replication', replicas: 1 })
    const [port] = ports() as [number]
    await lent.grant({ verb: 'fault', fault: { kind: 'kill', ports: ports() } })
    const stranger = start('redis-server', ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--dir', home])
    onTestFinished(async () => void (await stranger.stop()))
    await until('it has a key', async () => (await ask(port, 'SET', 'precious', 'yes')) === 'OK')
    await expect(clean()).rejects.toMatchObject({ code: 'PORT_IN_USE' })
    expect(await ask(port, 'GET', 'precious')).toBe('yes')
    await stranger.stop()
    await clean()
    const redis = new Redis(port)
    expect(await redis.dbsize()).toBe(0)
    await redis.quit()
  })
})
