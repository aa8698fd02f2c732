import { afterEach, describe, expect, it } from 'vitest'
import { ClusterClient, type ClusterClientOptions } from '../../../src-main/client/router/cluster-client.ts'
import type { CommandTrace, Hop } from '../../../src-main/client/router/hop-trace.ts'
import { idAt, memoryCluster, moved } from './memory-cluster.ts'
import { nodeAt, type MemoryNodes, type Said } from './memory-nodes.ts'
import { withoutWaiting } from './no-waiting.ts'

const pauses = withoutWaiting()

/** `a` is in slot 15495, at node 3; `b` in 3300, at node 1; `key:test:2` in 9252, at node 2. */
const clients: ClusterClient[] = []
afterEach(() => clients.splice(0).forEach((client) => client.close()))

function client(
  nodes: MemoryNodes,
  mode: ClusterClientOptions['mode'],
  options: Partial<ClusterClientOptions> = {},
): ClusterClient {
  const made = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode, ...options })
  clients.push(made)
  return made
}
async function smart(nodes: MemoryNodes, options: Partial<ClusterClientOptions> = {}): Promise<ClusterClient> {
  const made = client(nodes, 'smart', options)
  await made.connect()
  nodes.heard.splice(0)
  return made
}
const way = ({ hops }: CommandTrace): unknown[] =>
  hops.map(({ node, reason, reply }: Hop) => [node.port, reason, reply.kind])
const from = (port: number): unknown => ({ type: 'bulk', bytes: String(port) })

describe('a client that follows redirects', () => {
  it('goes where MOVED says, learns it and stays there', async () => {
    const nodes = memoryCluster()
    const follow = client(nodes, 'follow')
    const told: unknown[] = []
    const { reply, trace } = await follow.sendTraced(['GET', 'key:test:2'], {
      onRedirect: (redirect) => told.push(redirect),
      onHop: ({ node }) => told.push(node.port),
    })
    expect(reply).toEqual(from(2))
    expect(told).toEqual([1, { kind: 'moved', slot: 9252, to: nodeAt(2) }, 2])
    expect(trace).toEqual({
      id: 1,
      startedAtMs: expect.any(Number),
      command: 'GET key:test:2',
      slot: 9252,
      keys: ['key:test:2'],
      outcome: 'reply',
      stopped: undefined,
      durationMs: expect.any(Number),
      slotTableChange: { slot: 9252, before: undefined, after: nodeAt(2) },
      hops: [
        {
          node: nodeAt(1),
          nodeId: undefined,
          shard: undefined,
          reason: 'connected',
          asking: false,
          sentAtMs: expect.any(Number),
          durationMs: expect.any(Number),
          reply: { kind: 'moved', slot: 9252, to: nodeAt(2) },
        },
        {
          node: nodeAt(2),
          nodeId: undefined,
          shard: undefined,
          reason: 'moved',
          asking: false,
          sentAtMs: expect.any(Number),
          durationMs: expect.any(Number),
          reply: { kind: 'reply', summary: '"2"' },
        },
      ],
    })
    expect([follow.current, follow.ownerOf(9252), nodes.openCount]).toEqual([nodeAt(2), nodeAt(2), 1])
    expect(way((await follow.sendTraced(['PING'])).trace)).toEqual([[2, 'connected', 'reply']])
    expect(pauses).toEqual([])
  })

  it('names nodes as the directory does', async () => {
    const directory = {
      lookup: ({ port }: { port: number }) => (port === 1 ? { nodeId: idAt(1), shard: 'A' } : undefined),
    }
    const { trace } = await client(memoryCluster(), 'follow', { directory }).sendTraced(['GET', 'a'])
    expect(trace.hops.map(({ nodeId, shard }) => [nodeId, shard])).toEqual([
      [idAt(1), 'A'],
      [undefined, undefined],
    ])
  })

  it('gives errors that a retry might cure to whoever asked', async () => {
    for (const error of ['TRYAGAIN Multiple keys', 'CLUSTERDOWN Hash slot not served']) {
      const { reply, trace } = await client(
        memoryCluster(([name]) => (name === 'GET' ? { error } : undefined)),
        'follow',
      ).sendTraced(['GET', 'a'])
      expect([reply, trace.hops.length]).toEqual([{ type: 'error', message: error }, 1])
    }
  })

  it('gives up where nodes send each other the command round and round', async () => {
    const nodes = memoryCluster(([name], port) => (name === 'GET' ? moved(5, port === 1 ? 2 : 1) : undefined))
    const { reply, trace } = await client(nodes, 'follow').sendTraced(['GET', 'a'])
    expect(reply).toMatchObject({ type: 'error' })
    expect([trace.stopped, trace.hops.length, trace.outcome]).toEqual(['redirect-loop', 6, 'moved'])
    expect(pauses).toEqual([50, 50, 100, 100])
  })

  it('gives up after as many hops as it may take', async () => {
    const nodes = memoryCluster(([name], port) => (name === 'GET' ? moved(5, port + 1) : undefined))
    const { trace } = await client(nodes, 'follow', { maxHops: 3 }).sendTraced(['GET', 'a'])
    expect([trace.stopped, trace.hops.length]).toEqual(['too-many-hops', 4])
    expect((await client(nodes, 'follow').sendTraced(['GET', 'a'])).trace.hops).toHaveLength(17)
  })

  it('takes no command, and no password, to a machine that only the cluster names', async () => {
    const seed = { host: '127.0.0.1', port: 1 }
    const nodes = memoryCluster()
    const follow = client(nodes, 'follow', { seed, path: nodes.path({ seeds: [seed] }) })
    expect((await follow.sendTraced(['GET', 'a'])).trace).toMatchObject({
      stopped: 'foreign-host',
      outcome: 'moved',
      slotTableChange: undefined,
    })
    await expect(follow.sendTo(nodeAt(3), ['PING'])).rejects.toMatchObject({
      reason: 'foreign',
      detail: 'not asked, as it is another machine than the one you connected to',
    })
    expect([follow.current, nodes.dials]).toEqual([seed, [1]])
  })
})

describe('a client that shows redirects', () => {
  it('gives them as replies, and asks nothing on the side', async () => {
    const nodes = memoryCluster()
    const { reply, trace } = await client(nodes, 'direct').sendTraced(['GET', 'a'])
    expect([reply, trace.hops.length, trace.keys, nodes.heard]).toEqual([
      { type: 'error', message: `MOVED 15495 ${nodeAt(3).host}:3` },
      1,
      [],
      ['1 GET a'],
    ])
  })
})

describe('a client with a slot table', () => {
  it('asks the owner first, and keeps all its connections', async () => {
    const nodes = memoryCluster()
    const routed = await smart(nodes)
    const traces = [
      await routed.sendTraced(['GET', 'a']),
      await routed.sendTraced(['GET', 'b']),
      await routed.sendTraced(['MGET', 'a', 'b']),
    ].map(({ trace }) => trace)
    expect(traces.map(way)).toEqual([
      [[3, 'slot-table', 'reply']],
      [[1, 'slot-table', 'reply']],
      [
        [1, 'connected', 'moved'],
        [3, 'moved', 'reply'],
      ],
    ])
    expect(traces[0]!.hops[0]).toMatchObject({ nodeId: idAt(3) })
    expect([nodes.openCount, nodes.dials, routed.current, routed.nodeIdAt(nodeAt(5))]).toEqual([
      2,
      [1, 3],
      nodeAt(1),
      idAt(5),
    ])
  })

  it('corrects by MOVED what it had wrong', async () => {
    const routed = await smart(memoryCluster())
    routed.rewriteTable(() => nodeAt(1))
    expect((await routed.sendTraced(['GET', 'a'])).trace.slotTableChange).toEqual({
      slot: 15495,
      before: nodeAt(1),
      after: nodeAt(3),
    })
    expect((await routed.sendTraced(['GET', 'a'])).trace.hops).toHaveLength(1)
  })

  it('sends ASKING right before a command that ASK sends on, and learns nothing by it', async () => {
    const nodes = memoryCluster(([name], port) =>
      name === 'GET' ? (port === 3 ? { error: `ASK 15495 ${nodeAt(2).host}:2` } : 'new home') : undefined,
    )
    const routed = await smart(nodes)
    const { reply, trace } = await routed.sendTraced(['GET', 'a'])
    expect([reply, way(trace), trace.slotTableChange]).toEqual([
      { type: 'bulk', bytes: 'new home' },
      [
        [3, 'slot-table', 'ask'],
        [2, 'ask', 'reply'],
      ],
      undefined,
    ])
    expect([nodes.heard, routed.ownerOf(15495)]).toEqual([['3 GET a', '2 ASKING', '2 GET a'], nodeAt(3)])
  })

  it.each([
    ['TRYAGAIN Multiple keys request', 'tryagain', [25, 50, 100, 200, 400, 800]],
    ['CLUSTERDOWN The cluster is down', 'clusterdown', [25, 50, 100]],
  ])('waits longer each time on %s, and tells it in the end', async (error, outcome, waits) => {
    const routed = await smart(memoryCluster(([name]) => (name === 'GET' ? { error } : undefined)))
    const { reply, trace } = await routed.sendTraced(['GET', 'a'])
    expect([reply, trace.outcome, pauses, trace.hops.length]).toEqual([
      { type: 'error', message: error },
      outcome,
      waits,
      waits.length + 1,
    ])
    expect(trace.hops.map(({ reason }) => reason)).toEqual(['slot-table', ...waits.map(() => 'tryagain')])
  })

  it('has its answer as soon as the trouble is over', async () => {
    let tries = 0
    const routed = await smart(
      memoryCluster(([name]) => (name === 'GET' ? (++tries < 3 ? { error: 'TRYAGAIN' } : 'whole') : undefined)),
    )
    expect([await routed.send(['GET', 'a']), pauses]).toEqual([{ type: 'bulk', bytes: 'whole' }, [25, 50]])
  })

  it('reads the table anew when a node is gone, and asks who took its place', async () => {
    const after: Said = [[0, 16383, [nodeAt(2).host, 2, idAt(2)]]]
    const nodes = memoryCluster(([name, second]) =>
      !nodes.down.has(3) ? undefined : second === 'SLOTS' ? after : name === 'GET' ? 'here' : undefined,
    )
    const routed = await smart(nodes)
    nodes.down.add(3)
    const { reply, trace } = await routed.sendTraced(['GET', 'a'])
    expect([reply, way(trace)]).toEqual([
      { type: 'bulk', bytes: 'here' },
      [
        [3, 'slot-table', 'unreachable'],
        [2, 'slot-table', 'reply'],
      ],
    ])
    expect(trace).toMatchObject({
      tableReadAfterHop: 1,
      slotTableChange: { slot: 15495, before: nodeAt(3), after: nodeAt(2) },
    })
  })

  it('asks any other node where a command has no key and its node is gone', async () => {
    const nodes = memoryCluster()
    const routed = await smart(nodes)
    await nodes.hangUp(1)
    nodes.down.add(1)
    const { reply, trace } = await routed.sendTraced(['PING'])
    expect([reply, way(trace), trace.slotTableChange]).toEqual([
      from(2),
      [
        [1, 'connected', 'unreachable'],
        [2, 'random', 'reply'],
      ],
      undefined,
    ])
  })

  it('fails, with the trace, when nobody is left', async () => {
    const nodes = memoryCluster()
    const routed = await smart(nodes)
    await nodes.hangUp(1)
    for (const port of [1, 2, 3, 5]) nodes.down.add(port)
    await expect(routed.send(['GET', 'a'])).rejects.toMatchObject({ reason: 'unreachable', address: nodeAt(3) })
    const [trace] = routed.traceLog.newest(1)
    expect([way(trace!), trace!.outcome, trace!.tableReadAfterHop]).toEqual([
      [
        [3, 'slot-table', 'unreachable'],
        [3, 'slot-table', 'unreachable'],
      ],
      'unreachable',
      undefined,
    ])
  })

  it.each([
    ['ERR This instance has cluster support disabled', 'not-a-cluster'],
    ['NOPERM this user has no permissions', 'refused'],
  ])('cannot begin where CLUSTER SLOTS is refused: %s', async (error, reason) => {
    await expect(
      smart(memoryCluster(([, second]) => (second === 'SLOTS' ? { error } : undefined))),
    ).rejects.toMatchObject({ reason, detail: error })
  })
})
