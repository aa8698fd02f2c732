import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import type { Credentials } from '../../../src-main/client/credentials.ts'
import { exactText } from '../../../src-main/shared/quoting/exact-text.ts'
import { ClusterConnections } from '../../../src-main/topology/connections/cluster-connections.ts'
import { sendRouted } from '../../../src-main/topology/connections/routed.ts'
import { TopologyWatch } from '../../../src-main/topology/topology-watch.ts'
import { factsOfKeys } from '../../../src-main/keys/browse/key-facts.ts'
import { KeySearch, type SearchLimits } from '../../../src-main/keys/browse/key-search.ts'
import { inNaturalOrder } from '../../../src-main/keys/browse/natural-order.ts'
import type { KeyFilter } from '../../../src-main/keys/walk/walk-data.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { anyBytes } from '../../tools/support/words.ts'
import { joinAsReplica } from '../trib/safety/move-lab.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

const numbered = (count: number, name: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => name(at))
const USERS = numbered(12_000, (at) => `user:${at}`)
const CROWD = numbered(6000, (at) => `{crowd}:${at}`)
const HASHES = numbered(200, (at) => `cart:${at}`)
const SOON = numbered(100, (at) => `session:${at}`)
const LATER = numbered(100, (at) => `token:${at}`)
const ODD = [...new Set(['', 'a*[b]:1', 'a*[b]:2', 'axb:1', ...HOSTILE_CORPUS, ...(await anyBytes(5, 300))])]
const ALL = [...USERS, ...CROWD, ...HASHES, ...SOON, ...LATER, ...ODD]
const PAUSING: SearchLimits = { firstKeyCount: 1, mostKeyCount: 1e6, mostNameBytes: 1e9 }
const KINDS = variants(['slotscope', 'redis-server', 'redis-8', 'valkey-9'], 'redis-8')

const namesIn = ({ tree }: KeySearch): string[] =>
  Array.from({ length: tree.rowCount }, (_, index) => tree.rowAt(index)!.name)
const statesOf = (search: KeySearch): string[] =>
  search
    .view(0, 0)
    .progress!.shards.map(({ state }) => state)
    .sort()

async function reachAt({ port }: TestNode, credentials?: Credentials, pace = {}): Promise<ClusterConnections> {
  const seed = { host: '127.0.0.1', port }
  const path = new NetworkPath({ seeds: [seed] })
  const watch = new TopologyWatch({
    seed,
    path,
    credentials,
    allowStandalone: true,
    onChange: () => undefined,
    ...pace,
  })
  const reach = new ClusterConnections({ seed, path, credentials, watch })
  onTestFinished(() => {
    watch.stop()
    reach.close()
  })
  await watch.start()
  return reach
}

async function searched(
  reach: ClusterConnections,
  filter: Partial<KeyFilter>,
  limits?: SearchLimits,
): Promise<KeySearch> {
  const search = new KeySearch(reach, {
    filter: { pattern: '', ...filter },
    separator: undefined,
    speed: 'fast',
    ...(limits && { limits }),
  })
  await search.run()
  return search
}

/** Not with the code that is tested: each primary gets every command, and refuses those of the others. */
async function fill(primaries: readonly TestNode[]): Promise<void> {
  const hashes = new Set(HASHES)
  await Promise.all(
    primaries.map(async ({ port }) => {
      const redis = new Redis({ port, host: '127.0.0.1' })
      const pipeline = redis.pipeline()
      for (const key of ALL)
        pipeline.call(
          hashes.has(key) ? 'HSET' : 'SET',
          Buffer.from(key, 'latin1'),
          ...(hashes.has(key) ? ['a', 'b'] : ['v']),
        )
      for (const key of SOON) pipeline.expire(key, 3000)
      for (const key of LATER) pipeline.expire(key, 90_000)
      await pipeline.exec()
      redis.disconnect()
    }),
  )
}

for (const kind of KINDS)
  describe.skipIf(isKindMissing(kind, 'the search for keys'))(`the search for keys on ${kind}`, () => {
    let nodes: TestNode[]
    let primaries: TestNode[]
    let replica: TestNode

    beforeAll(async () => {
      nodes = await startNodes(kind, 4, [
        '--cluster-enabled',
        'yes',
        '--cluster-node-timeout',
        '2000',
        '--save',
        '',
        '--repl-diskless-sync-delay',
        '0',
      ])
      ;[primaries, replica] = [nodes.slice(0, 3), nodes[3]!]
      const [first, second, third, fourth] = nodes.map(({ port }) => `127.0.0.1:${port}`) as [
        string,
        string,
        string,
        string,
      ]
      expect((await slotscope(['trib', 'create', '--yes', first, second, third])).code).toBe(0)
      await untilClusterOk(primaries)
      await fill(primaries)
      expect(
        (
          await slotscope([
            'trib',
            'add-node',
            '--slave',
            '--master-id',
            await nodes[1]!.text('cluster', 'myid'),
            fourth,
            first,
          ])
        ).code,
      ).toBe(0)
      await until('the replica has its keys', async () =>
        (await replica.text('info', 'replication')).includes('master_link_status:up'),
      )
      for (const node of primaries)
        await until('its role is known', async () => (await node.text('cluster', 'nodes')).includes('slave'))
    })
    afterAll(() => stopNodes(nodes))

    it('finds every key of every primary once, and says whose they are', async () => {
      const search = await searched(await reachAt(replica), {})
      expect(namesIn(search)).toEqual(inNaturalOrder(ALL))
      const { state, progress } = search.view(0, 0)
      expect([state, progress!.isComplete]).toEqual(['ended', true])
      expect(progress!.shards.map(({ node, foundCount }) => [node.port, foundCount])).toEqual(
        await Promise.all(primaries.map(async (node) => [node.port, await node.call('dbsize')])),
      )
    })

    it('searches by pattern, type, expiry and slot', async () => {
      const reach = await reachAt(nodes[0]!)
      const inSlots = (first: number, last: number) =>
        [{ slots: [first, last] as const }, ALL.filter((key) => keySlot(key) >= first && keySlot(key) <= last)] as const
      const cases: (readonly [Partial<KeyFilter>, string[]])[] = [
        [{ pattern: 'user:11??' }, USERS.slice(1100, 1200)],
        [{ pattern: '"*\\xff*"' }, ALL.filter((key) => key.includes('\xff'))],
        [{ pattern: 'user:7' }, ['user:7']],
        [{ pattern: '""' }, ['']],
        [{ pattern: 'user' }, []],
        [{ type: 'hash' }, HASHES],
        [{ type: 'ReJSON-RL' }, []],
        [{ expiry: 'some' }, [...SOON, ...LATER]],
        [{ expiry: 3600 }, SOON],
        [{ expiry: 'never', pattern: '[cs][ae][rs]*:*', type: 'hash' }, HASHES],
        inSlots(5000, 6000),
        inSlots(keySlot('user:1'), keySlot('user:1')),
        inSlots(keySlot('crowd'), keySlot('crowd')),
      ]
      for (const [filter, expected] of cases)
        expect(namesIn(await searched(reach, filter)), JSON.stringify(filter)).toEqual(inNaturalOrder(expected))
    })

    it('gives a folder a pattern that matches its keys and no others', async () => {
      const reach = await reachAt(nodes[0]!)
      const search = await searched(reach, { pattern: 'a*:[12]' })
      await search.tree.arrange(':')
      const folder = search.view(0, 10).rows.find(({ label }) => label === 'a*[b]')
      expect(folder).toMatchObject({ kind: 'folder', keyCount: 2 })
      expect(namesIn(await searched(reach, { pattern: folder?.kind === 'folder' ? folder.pattern! : '' }))).toEqual([
        'a*[b]:1',
        'a*[b]:2',
      ])
    })

    it('says that it is full instead of growing', async () => {
      const search = await searched(
        await reachAt(nodes[0]!),
        {},
        { firstKeyCount: 1e6, mostKeyCount: 2500, mostNameBytes: 1e9 },
      )
      expect(search.view(0, 0)).toMatchObject({ state: 'full', keyCount: 2500, progress: { isComplete: false } })
    })

    it("names each primary that refuses SCAN, and knows a key's type without its size", async () => {
      for (const node of nodes)
        await node.call('acl', 'setuser', 'reader', 'on', '>secret', '~*', '+@all', '-scan', '-memory')
      const reach = await reachAt(nodes[0]!, { username: 'reader', password: 'secret' })
      const { progress } = (await searched(reach, {})).view(0, 0)
      expect(progress!.shards.map(({ state, failure }) => `${state} ${inEnglish(failure)?.slice(0, 6)}`)).toEqual(
        Array(3).fill('failed NOPERM'),
      )
      expect(await factsOfKeys(reach, ['cart:1', 'nothing'])).toMatchObject([
        { type: 'hash', ttlMs: -1, sizeBytes: undefined },
        { type: 'none', ttlMs: -2 },
      ])
    })

    it('finds the keys of an open slot on both sides, and warns that slots move', async () => {
      const [source, target] = [nodes[0]!, nodes[2]!]
      const key = SOON.find((each) => keySlot(each) < 5000)!
      const slot = keySlot(key)
      const reach = await reachAt(source)
      await target.call('cluster', 'setslot', slot, 'importing', await source.text('cluster', 'myid'))
      await source.call('cluster', 'setslot', slot, 'migrating', await target.text('cluster', 'myid'))
      await source.call('migrate', '127.0.0.1', target.port, key, 0, 5000)
      expect(await sendRouted(reach, [{ key, args: ['GET', key] }])).toMatchObject([
        { reply: { bytes: 'v' }, fate: 'answered', at: { port: target.port }, isAsked: true },
      ])
      const search = await searched(reach, { pattern: 'session:*', expiry: 3600 })
      expect(namesIn(search)).toEqual(inNaturalOrder(SOON))
      await until('the open slot is seen', () => reach.topology.nodes.some(({ importing }) => importing.length > 0))
      const ofSlot = await searched(reach, { slots: [slot, slot] })
      expect(namesIn(ofSlot)).toEqual(inNaturalOrder(ALL.filter((each) => keySlot(each) === slot)))
      expect(ofSlot.view(0, 0).progress).toMatchObject({ haveSlotsMoved: true, isComplete: false })

      await target.callAsking('del', key)
      for (const node of [source, target]) await node.call('cluster', 'setslot', slot, 'stable')
      await source.call('set', key, 'v')
    })

    it('begins a shard anew on the replica that takes over, and misses no key', async () => {
      const reach = await reachAt(nodes[0]!)
      // The first answer pauses the search, and another shard may not have been asked by then.
      const { search, running } = await until('a search has paused after every shard has begun', async () => {
        const search = new KeySearch(reach, {
          filter: { pattern: '' },
          separator: undefined,
          speed: 'fast',
          limits: PAUSING,
        })
        const running = search.run()
        await until('it has paused', () => search.view(0, 0).state === 'paused')
        if (search.view(0, 0).progress?.shards.every(({ foundCount }) => foundCount > 0)) return { search, running }
        search.stop()
        await running
        return undefined
      })
      await nodes[1]!.crash()
      search.resume()
      await running
      expect(namesIn(search)).toEqual(inNaturalOrder(ALL))
      expect(search.view(0, 0).progress).toMatchObject({
        isComplete: true,
        shards: [{ restartCount: 0 }, { restartCount: 1, node: { port: replica.port } }, { restartCount: 0 }],
      })
    })

    it('names the primary that is gone for good, and does not call the rest complete', async () => {
      const reach = await reachAt(nodes[0]!)
      const lostCount = Number(await nodes[2]!.call('dbsize'))
      await nodes[2]!.crash()
      const search = await searched(reach, {})
      expect(statesOf(search)).toEqual(['done', 'done', 'failed'])
      expect(search.view(0, 0)).toMatchObject({ keyCount: ALL.length - lostCount, progress: { isComplete: false } })
      expect(search.view(0, 0).progress!.shards[2]!.failure).toContain(`127.0.0.1:${nodes[2]!.port}`)
      const key = USERS.find((each) => keySlot(each) > 12_000)!
      expect(await sendRouted(reach, [{ key, args: ['DEL', key] }])).toMatchObject([{ fate: 'unsent' }])
      expect((await searched(reach, { pattern: exactText(key) })).view(0, 0).progress?.isComplete).toBe(false)
    })
  })

it.skipIf(isKindMissing('redis-server', 'the search for keys'))(
  'searches the primary of a replica without cluster mode',
  async () => {
    const [primary, replica] = (await startNodes('redis-server', 2, [
      '--save',
      '',
      '--repl-diskless-sync-delay',
      '0',
    ])) as [TestNode, TestNode]
    onTestFinished(() => stopNodes([primary, replica]))
    await fill([primary])
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await until('the replica has its keys', async () =>
      (await replica.text('info', 'replication')).includes('master_link_status:up'),
    )
    const search = await searched(await reachAt(replica), { expiry: 'some' })
    expect(search.view(0, 1)).toMatchObject({
      keyCount: 200,
      rows: [{ name: 'session:0', slot: undefined, owner: { port: primary.port } }],
      progress: { isComplete: true },
    })
  },
)

it.skipIf(isKindMissing('redis-server', 'the search for keys'))(
  'waits for the failover to a replica that has joined since the last snapshot',
  async () => {
    const cluster = await TribCluster.start('redis-server', { primaries: 3, spare: 1 })
    onTestFinished(() => cluster.stop())
    const [first, second, third] = cluster.nodes
    await fill([first, second, third])
    const reach = await reachAt(first, undefined, { calmMs: 600_000, busyMs: 200 })
    await joinAsReplica(cluster, 3, 1)
    expect(reach.nodes).toHaveLength(3)
    await second.crash()
    const search = await searched(reach, {})
    expect(search.view(0, 0)).toMatchObject({ keyCount: ALL.length, progress: { isComplete: true } })
  },
)
