import { afterEach, describe, expect, it } from 'vitest'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { OutdatedClient } from '../../../src-main/lab/outdated-client.ts'
import type { Topology } from '../../../src-main/topology/topology.ts'
import { sampleTopology } from '../renderer/topology-samples.ts'
import { memoryCluster, ownerOf } from '../client/memory-cluster.ts'
import { nodeAt, type MemoryNodes } from '../client/memory-nodes.ts'

const clients: OutdatedClient[] = []
afterEach(() => clients.splice(0).forEach((client) => client.close()))

/** The cluster as it is: nodes 1, 2 and 3, and a primary that serves nothing. */
function truth(): Topology {
  const known = sampleTopology(4)
  return {
    ...known,
    nodes: known.nodes.map((node) => ({ ...node, ...nodeAt(node.port - 6999) })),
    shards: known.shards.map((shard, i) => (i === 3 ? { ...shard, slotRanges: [], slotCount: 0 } : shard)),
  }
}
function client(nodes: MemoryNodes, topology: Topology | undefined = truth()): OutdatedClient {
  const made = new OutdatedClient(
    { seed: nodeAt(1), path: nodes.path() },
    { topology, ownerOf: (slot) => ({ node: nodeAt(ownerOf(slot)) }) },
  )
  clients.push(made)
  return made
}
const range = (first: number, last: number, node: NodeAddress, rightCount: number): unknown => ({
  first,
  last,
  node,
  rightCount,
})

describe('a client with an old slot table', () => {
  it('believes the truth as long as nothing was spoilt', async () => {
    expect(await client(memoryCluster()).makeTable('fresh')).toEqual({
      making: 'fresh',
      wrongCount: 0,
      learnedCount: 0,
      ranges: [
        range(0, 5460, nodeAt(1), 5461),
        range(5461, 10922, nodeAt(2), 5462),
        range(10923, 16383, nodeAt(3), 5461),
      ],
    })
  })

  it("believes every slot to be the next shard's", async () => {
    expect(await client(memoryCluster()).makeTable('shifted')).toEqual({
      making: 'shifted',
      wrongCount: 16384,
      learnedCount: 0,
      ranges: [range(0, 5460, nodeAt(2), 0), range(5461, 10922, nodeAt(3), 0), range(10923, 16383, nodeAt(1), 0)],
    })
  })

  it("believes every slot to be the first node's, and learns the others one by one", async () => {
    const old = client(memoryCluster())
    expect(await old.makeTable('single')).toEqual({
      making: 'single',
      wrongCount: 10923,
      learnedCount: 0,
      ranges: [range(0, 16383, nodeAt(1), 5461)],
    })
    expect((await old.send(['GET', 'a'])).hops).toHaveLength(2)
    expect((await old.send(['GET', 'a'])).hops).toHaveLength(1)
    expect(old.table).toEqual({
      making: 'single',
      wrongCount: 10922,
      learnedCount: 1,
      ranges: [range(0, 15494, nodeAt(1), 5461), range(15495, 15495, nodeAt(3), 1), range(15496, 16383, nodeAt(1), 0)],
    })
    expect(await old.makeTable('fresh')).toMatchObject({ wrongCount: 0, learnedCount: 0 })
  })

  it('believes what the cluster says where nobody knows its nodes', async () => {
    const without = client(memoryCluster(), { ...truth(), shards: [] })
    expect(await without.makeTable('shifted')).toMatchObject({ wrongCount: 0 })
  })

  it('sends nothing where it may not', async () => {
    expect(await client(memoryCluster()).refusalOf(['SET', 'a', '1'])).toBeUndefined()
  })
})
