import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { testConnection } from '../../../src-main/profiles/connection-test.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import { storyOf } from '../../../src-main/trace/hop-story.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { startCluster } from '../client/small-cluster.ts'

/** One primary dies and its replica takes over, while a client holds on to its slot table. */
describe('a cluster that lost a node', () => {
  let nodes: TestNode[] = []
  let client: ClusterClient
  const address = (i: number) => ({ host: '127.0.0.1', port: nodes[i]!.port })

  beforeAll(async () => {
    nodes = await startCluster('slotscope', 3, 1)
    client = new ClusterClient({ seed: address(0), mode: 'smart' })
    await client.connect()
    await until(
      'the replicas follow',
      async () =>
        (await Promise.all(nodes.slice(3).map((node) => node.text('info', 'replication')))).every((info) =>
          info.includes('master_link_status:up'),
        ),
      40_000,
    )
    await nodes[1]!.crash()
    await until(
      'a replica took over',
      async () =>
        (await Promise.all(nodes.slice(3).map((node) => node.text('role')))).some((role) => role.startsWith('master')),
      40_000,
    )
  }, 120_000)
  afterAll(async () => {
    client?.close()
    await stopNodes(nodes.filter((_, i) => i !== 1))
  })

  it('makes the client read its slot table anew, and the trace says so', async () => {
    const { reply, trace } = await client.sendTraced(['GET', 'key:test:2'])
    expect(reply.type).toBe('nil')
    expect(trace.hops.map(({ reply: { kind } }) => kind)).toEqual(['unreachable', 'reply'])
    expect(trace.tableReadAfterHop).toBe(1)
    expect(trace.slotTableChange).toMatchObject({ slot: 9252, before: address(1), after: trace.hops[1]!.node })
    expect(storyOf(trace).join('\n')).toContain('slot table: read again')
    const again = await client.sendTraced(['GET', 'key:test:2'])
    expect([again.trace.hops.length, again.trace.tableReadAfterHop]).toEqual([1, undefined])
  })

  it('is tested as what it is: a node that the others hold for failed was not reached', async () => {
    const report = await testConnection({
      seeds: [address(0)],
      credentials: undefined,
      path: new NetworkPath({ seeds: [address(0)] }),
    })
    const silent = report.nodes.filter(({ answers }) => !answers)
    expect(silent.map(({ address: { port }, health }) => [port, health])).toEqual([[nodes[1]!.port, 'fail']])
  })
})
