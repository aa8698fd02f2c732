import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { askAs } from '../../sandbox/ask.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { type Running, start, startSlotscope } from '../../../tools/support/program.ts'
import { isKindMissing, KIND_NAMES, serverProgram, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'

const PASSWORD = '123456'
/** The real servers run none of our code: they confirm what the test expects. */
const KINDS = variants<ServerKind>(['slotscope', 'redis-server', 'valkey-9'], 'slotscope')

/**
 * The setup that tutorials teach, from the files that they show: only the primary asks for a password, and replicas don't answer while they
 * can't reach it. Then three sentinels are put over it.
 */
describe.each(KINDS)('replication from configuration files, by %s', (kind) => {
  const isAbsent = isKindMissing(kind, `replication from files by ${KIND_NAMES[kind]}`)
  const servers = new Map<number, Running>()
  let root: string
  let sentinels: RealSentinel[] = []
  let [primary, first, second] = [0, 0, 0]

  const fileOf = (port: number): string => join(root, String(port), 'redis.conf')
  const ask = (port: number, ...args: string[]): Promise<string> =>
    askAs(port === primary ? { password: PASSWORD } : undefined, port, ...args)
  const roleOf = async (port: number): Promise<string> => /role:(\w+)/.exec(await ask(port, 'INFO', 'replication'))![1]!

  function write(port: number, lines: readonly string[]): void {
    mkdirSync(join(root, String(port)))
    writeFileSync(
      fileOf(port),
      [`port ${port}`, 'bind 127.0.0.1', `dir ${join(root, String(port))}`, 'appendonly yes', ...lines, ''].join('\n'),
    )
  }

  async function launch(port: number): Promise<void> {
    servers.set(
      port,
      kind === 'slotscope' ? startSlotscope(['node', fileOf(port)]) : start(serverProgram(kind), [fileOf(port)]),
    )
    await until(`the server on port ${port} answers`, async () => (await ask(port, 'PING')).length > 0, 60_000)
  }

  const untilInSync = (port: number): Promise<unknown> =>
    until(
      `${port} is in sync`,
      async () => (await ask(port, 'INFO', 'replication')).includes('master_link_status:up'),
      30_000,
    )

  beforeAll(async () => {
    if (isAbsent) return
    root = mkdtempSync(join(tmpdir(), 'slotscope-files-'))
    ;[primary, first, second] = (await freePorts(3)) as [number, number, number]
    write(primary, [`requirepass ${PASSWORD}`])
    for (const port of [first, second])
      write(port, [`slaveof 127.0.0.1 ${primary}`, `masterauth ${PASSWORD}`, 'slave-serve-stale-data no'])
    for (const port of [primary, first, second]) await launch(port)
    await Promise.all([first, second].map(untilInSync))
  }, 180_000)

  afterAll(async () => {
    await Promise.all([
      ...sentinels.map((sentinel) => sentinel.remove()),
      ...[...servers.values()].map((server) => server.stop('SIGKILL')),
    ])
    if (!isAbsent) rmSync(root, { recursive: true, force: true })
  }, 60_000)

  it.skipIf(isAbsent)(
    'copies to the replicas, which take no writes and are silent while their primary is gone',
    { timeout: 120_000 },
    async () => {
      expect(await askAs(undefined, primary, 'SET', 'order', '17')).toContain('NOAUTH')
      expect(await ask(primary, 'SET', 'order', '17')).toBe('OK')
      expect(await ask(primary, 'WAIT', '2', '10000')).toBe('2')
      expect(await ask(first, 'GET', 'order')).toBe('17')
      expect(await ask(first, 'SET', 'order', '18')).toContain('READONLY')
      await servers.get(primary)!.stop()
      await until(
        'the replica notices',
        async () => (await ask(first, 'GET', 'order')).startsWith('MASTERDOWN'),
        20_000,
      )
      await launch(primary)
      await Promise.all([first, second].map(untilInSync))
      expect(await ask(second, 'GET', 'order')).toBe('17')
    },
  )

  it.skipIf(isAbsent)(
    'gets a new primary from three sentinels, and the old one comes back from its file as a replica',
    { timeout: 180_000 },
    async () => {
      const lines = [
        `sentinel monitor mymaster 127.0.0.1 ${primary} 2`,
        `sentinel auth-pass mymaster ${PASSWORD}`,
        'sentinel down-after-milliseconds mymaster 2500',
        'sentinel parallel-syncs mymaster 1',
        'sentinel failover-timeout mymaster 15000',
      ]
      sentinels = await Promise.all((await freePorts(3)).map((port) => startSentinel(kind, port, lines)))
      for (const sentinel of sentinels)
        await until(
          'the sentinels know everybody',
          async () =>
            (await sentinel.instances('sentinels', 'mymaster')).length === 2 &&
            (await sentinel.instances('replicas', 'mymaster')).length === 2,
          60_000,
        )
      await servers.get(primary)!.stop('SIGKILL')
      const successor = await until(
        'the sentinels agree on another primary',
        async () => {
          const ports = await Promise.all(
            sentinels.map(async (sentinel) =>
              Number(((await sentinel.call('SENTINEL', 'get-master-addr-by-name', 'mymaster')) as string[])[1]),
            ),
          )
          return ports.every((port) => port === ports[0] && port !== primary) && ports[0]
        },
        60_000,
      )
      expect([first, second]).toContain(successor)
      expect(await ask(successor, 'SET', 'order', '19')).toBe('OK')
      await launch(primary)
      await until(
        'the old primary follows the new one',
        async () => (await roleOf(primary)) === 'slave' && (await ask(primary, 'GET', 'order')) === '19',
        60_000,
      )
      expect(readFileSync(fileOf(primary), 'latin1')).toContain(`replicaof 127.0.0.1 ${successor}`)
      expect(readFileSync(fileOf(successor), 'latin1')).not.toMatch(/^(replicaof|slaveof)/m)
    },
  )
})
