import { afterEach, describe, expect, it } from 'vitest'
import { ClusterClient, type ClusterClientOptions } from '../../../src-main/client/router/cluster-client.ts'
import { idAt, memoryCluster } from './memory-cluster.ts'
import { nodeAt, type MemoryNodes, type Said } from './memory-nodes.ts'

const clients: ClusterClient[] = []
afterEach(() => clients.splice(0).forEach((client) => client.close()))

async function client(nodes: MemoryNodes, mode: ClusterClientOptions['mode']): Promise<ClusterClient> {
  const made = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode })
  clients.push(made)
  await made.connect()
  return made
}

describe('a command whose node is gone', () => {
  const GET = ['GET', 'a']

  it('changes nothing in the table where that still names the same node, and is tried there once more', async () => {
    const nodes = memoryCluster()
    const smart = await client(nodes, 'smart')
    nodes.down.add(3)
    await expect(smart.sendTraced(GET)).rejects.toMatchObject({ reason: 'unreachable', address: nodeAt(3) })
    const [trace] = smart.traceLog.newest(1)
    expect([trace!.hops.length, trace!.tableReadAfterHop, trace!.slotTableChange]).toEqual([2, 1, undefined])
  })

  it('has its new owner from the next node that tells the table, each of which is asked once', async () => {
    const table: Said = [[0, 16383, [nodeAt(2).host, 2, idAt(2)]]]
    const nodes = memoryCluster(([name, second], port) =>
      !nodes.down.has(3)
        ? undefined
        : name === 'GET'
          ? 'here'
          : second !== 'SLOTS'
            ? undefined
            : port === 1
              ? { error: 'ERR busy' }
              : table,
    )
    const smart = await client(nodes, 'smart')
    nodes.down.add(3)
    nodes.heard.splice(0)
    expect((await smart.sendTraced(GET)).trace.slotTableChange).toEqual({
      slot: 15495,
      before: nodeAt(3),
      after: nodeAt(2),
    })
    expect(nodes.heard).toEqual(['1 CLUSTER SLOTS', '2 CLUSTER SLOTS', '2 GET a'])
  })

  it('has an owner for the first time where the table had none', async () => {
    const nodes = memoryCluster()
    const smart = await client(nodes, 'smart')
    smart.rewriteTable(() => undefined)
    nodes.down.add(1)
    await nodes.hangUp(1)
    const { trace } = await smart.sendTraced(GET)
    expect([trace.hops.map(({ node, reason }) => [node.port, reason]), trace.slotTableChange]).toEqual([
      [
        [1, 'connected'],
        [3, 'slot-table'],
      ],
      { slot: 15495, before: undefined, after: nodeAt(3) },
    ])
  })

  it.each(['direct', 'follow'] as const)(
    'goes nowhere else with a client that is no more than a connection (%s)',
    async (mode) => {
      const nodes = memoryCluster()
      const plain = await client(nodes, mode)
      await nodes.hangUp(1)
      nodes.down.add(1)
      await expect(plain.send(['PING'])).rejects.toMatchObject({ reason: 'unreachable', address: nodeAt(1) })
      expect(new Set(nodes.dials)).toEqual(new Set([1]))
    },
  )
})
