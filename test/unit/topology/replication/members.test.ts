import { describe, expect, it } from 'vitest'
import type { NodeAddress } from '../../../../src-main/shared/address.ts'
import { Members } from '../../../../src-main/topology/replication/members.ts'
import { idOfAddress } from '../../../../src-main/topology/replication/plain-line.ts'
import { PlainShards } from '../../../../src-main/topology/replication/plain-shards.ts'
import {
  reportOfInfo,
  reportOfRole,
  type ServerReport,
} from '../../../../src-main/topology/replication/server-report.ts'
import { walkServers } from '../../../../src-main/topology/replication/server-walk.ts'
import type { SentinelGroup } from '../../../../src-main/topology/sentinel/sentinel-data.ts'
import type { WatchedServer } from '../../../../src-main/topology/sentinel/sentinel-report.ts'
import { ShardLetters } from '../../../../src-main/topology/shard-letters.ts'

const at = (port: number, host = '10.0.0.1'): NodeAddress => ({ host, port })
const MINUTE_MS = 60_000

/** Servers by port: whom each copies, and who copies it. */
function servers(
  copies: Readonly<Record<number, number | undefined>>,
): (address: NodeAddress) => Promise<ServerReport | undefined> {
  return async ({ port }) => {
    if (!(port in copies)) return undefined
    const source = copies[port]
    const replicas = Object.keys(copies)
      .map(Number)
      .filter((other) => copies[other] === port)
    return {
      runId: `run-${port}`,
      isSentinel: false,
      primary: source === undefined ? undefined : at(source),
      isLinkUp: true,
      replicas: replicas.map((other) => ({ address: at(other), isOnline: true })),
    }
  }
}

async function look(
  members: Members,
  ask: ReturnType<typeof servers>,
  { seed = at(1), nowMs = 0, watched = [] as WatchedServer[] } = {},
) {
  return members.update(
    await walkServers([seed, ...members.addresses, ...watched.map(({ address }) => address)], ask),
    watched,
    seed,
    nowMs,
  )
}
const told = (lines: Awaited<ReturnType<typeof look>>) =>
  lines
    .map(
      ({ address, primaryId, linkState }) =>
        `${address.port} ${[1, 2, 3, 4].find((port) => idOfAddress(at(port)) === primaryId) ?? '-'} ${linkState}`,
    )
    .toSorted()

describe('the servers of a deployment', () => {
  it('are found from any of them, along chains', async () => {
    for (const port of [1, 2, 3])
      expect(told(await look(new Members(), servers({ 1: undefined, 2: 1, 3: 2 }), { seed: at(port) }))).toEqual([
        '1 - connected',
        '2 1 connected',
        '3 2 connected',
      ])
  })

  it('appear once, by the address that the others use', async () => {
    const lines = await look(new Members(), servers({ 1: undefined, 2: 1 }), { seed: at(2, 'localhost') })
    expect(lines.map(({ address, flags }) => [address, flags.has('myself')])).toEqual([
      [at(2), true],
      [at(1), false],
    ])
  })

  it('are remembered when they fall silent, as their primary stops naming them, but not forever', async () => {
    const members = new Members()
    await look(members, servers({ 1: undefined, 2: 1 }))
    expect(told(await look(members, servers({ 1: undefined }), { nowMs: 9 * MINUTE_MS }))).toEqual([
      '1 - connected',
      '2 1 disconnected',
    ])
    expect(told(await look(members, servers({ 1: undefined }), { nowMs: 11 * MINUTE_MS }))).toEqual(['1 - connected'])
    expect(members.addresses).toEqual([at(1)])
  })

  it('are shown apart once a replica was promoted by hand', async () => {
    const members = new Members()
    await look(members, servers({ 1: undefined, 2: 1 }))
    expect(told(await look(members, servers({ 1: undefined, 2: undefined })))).toEqual([
      '1 - connected',
      '2 - connected',
    ])
  })

  it('have the place that sentinels tell while they are silent', async () => {
    const watched = [
      { address: at(2), primary: undefined },
      { address: at(1), primary: at(2) },
    ].map((server) => ({ ...server, isSuspected: server.address.port === 1, isDown: false, isConnected: true }))
    const lines = await look(new Members(), servers({ 2: undefined }), { seed: at(2), watched })
    expect(told(lines)).toEqual(['1 2 disconnected', '2 - connected'])
    expect(lines.find(({ address }) => address.port === 1)!.flags).toContain('s_down')
  })

  it('are found by ROLE, too, for users who may not run INFO', () => {
    expect(reportOfRole(['master', 5, [['10.0.0.1', '2', '5'], ['', '3', '5'], 'odd']])).toMatchObject({
      primary: undefined,
      replicas: [{ address: at(2), isOnline: true }],
    })
    expect(reportOfRole(['slave', '10.0.0.1', 1, 'connect', -1])).toMatchObject({ primary: at(1), isLinkUp: false })
    expect(reportOfRole(['sentinel', ['mymaster']])).toMatchObject({ isSentinel: true, replicas: [] })
    expect(reportOfRole([])).toMatchObject({ isSentinel: false, primary: undefined })
  })
})

describe('the shard that sentinels watch', () => {
  const groupOf = (port: number): SentinelGroup => ({
    name: 'mymaster',
    primaryId: idOfAddress(at(port)),
    quorum: 2,
    downAfterMs: 1,
    failoverTimeoutMs: 1,
    sentinels: [],
  })
  const NONE: ReadonlyMap<string, string> = new Map()

  it('keeps its letter through a failover, and has both servers that believe to be its primary', async () => {
    const [members, shards, letters] = [new Members(), new PlainShards(), new ShardLetters()]
    const before = await look(members, servers({ 1: undefined, 2: 1, 3: 1 }))
    // The sentinels are found only after the first look.
    expect(shards.shardsOf(before, NONE, [], letters)).toMatchObject([{ letter: 'A', primaryId: idOfAddress(at(1)) }])
    expect(shards.shardsOf(before, NONE, [groupOf(1)], letters)).toMatchObject([
      { letter: 'A', primaryId: idOfAddress(at(1)) },
    ])
    const during = await look(members, servers({ 1: undefined, 2: undefined, 3: 1 }))
    const promoted = new Map([[idOfAddress(at(2)), idOfAddress(at(1))]])
    expect(shards.shardsOf(during, promoted, [groupOf(1)], letters)).toMatchObject([
      { letter: 'A', primaryId: idOfAddress(at(1)), replicaIds: { length: 2 } },
    ])
    const after = await look(members, servers({ 1: 2, 2: undefined, 3: 2 }))
    expect(shards.shardsOf(after, NONE, [groupOf(2)], letters)).toMatchObject([
      { letter: 'A', primaryId: idOfAddress(at(2)), replicaIds: [1, 3].map((port) => idOfAddress(at(port))).sort() },
    ])
  })

  it('is no trap for replicas that copy each other', async () => {
    const lines = await look(new Members(), servers({ 1: 2, 2: 1 }))
    expect(new PlainShards().shardsOf(lines, NONE, [], new ShardLetters())).toEqual([])
  })
})

describe('what a server says of its neighbours', () => {
  const ALONE = { runId: '', isSentinel: false, isLinkUp: true, replicas: [] }
  const ROW = 'ip=10.0.0.1,port=2,state=online'

  it.each<[Record<string, string>, object]>([
    [{ role: 'master', master_host: '10.0.0.1', master_port: '1' }, {}],
    [
      { role: 'slave', run_id: 'x', master_host: '10.0.0.1', master_port: '1', master_link_status: 'down' },
      { runId: 'x', primary: at(1), isLinkUp: false },
    ],
    [{ slave10: ROW, old_slave1: ROW, slave1_old: ROW }, { replicas: [{ address: at(2), isOnline: true }] }],
  ])('is read from INFO: %j', (fields, report) =>
    expect(reportOfInfo(new Map(Object.entries(fields)))).toEqual({ ...ALONE, ...report }),
  )

  it.each([[['master', '5', 1]], [['odd', 5, [['10.0.0.1', '2']]]], [['master', 5, [[7, '2'], '12']]]])(
    'is nothing if ROLE has another form: %j',
    (role) => expect(reportOfRole(role)).toEqual(ALONE),
  )

  it('is followed to 256 servers at most', async () => {
    expect((await walkServers([at(1)], async ({ port }) => ({ ...ALONE, primary: at(port + 1) }))).size).toBe(256)
  })

  it('becomes lines as a cluster has them', async () => {
    const same = { busPort: 0, hostname: '', configEpoch: '0', linkState: 'connected', slotRanges: [], migrating: [] }
    expect(await look(new Members(), servers({ 1: undefined, 2: 1 }))).toMatchObject([
      { ...same, flags: new Set(['myself', 'master']) },
      { ...same, flags: new Set(['slave']) },
    ])
  })

  it('is remembered for ten minutes after its last answer', async () => {
    const members = new Members()
    await look(members, servers({ 1: undefined }), { nowMs: MINUTE_MS })
    expect(told(await look(members, servers({}), { nowMs: 11 * MINUTE_MS }))).toEqual(['1 - disconnected'])
    for (const laterMs of [1, 2])
      expect(await look(members, servers({}), { nowMs: 11 * MINUTE_MS + laterMs })).toEqual([])
  })
})
