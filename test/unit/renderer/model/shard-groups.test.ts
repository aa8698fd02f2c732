import { describe, expect, it } from 'vitest'
import type { Topology } from '../../../../src-main/contract/model.ts'
import { groupByShard } from '../../../../src-renderer/features/topology/shard-groups.ts'
import { sampleNode, sampleTopology } from '../topology-samples.ts'

const portsOf = (topology: Topology) =>
  groupByShard(topology).map(({ shard, primary, replicas }) => [
    shard?.letter,
    primary?.port,
    ...replicas.map(({ port }) => port),
  ])

describe('shards with their nodes', () => {
  it('stand by letter, replicas by address, in whatever order the cluster lists them', () => {
    const sample = sampleTopology(2, 3)
    const expected = [
      ['A', 7000, 7002, 7003, 7004],
      ['B', 7001, 7005, 7006, 7007],
    ]
    expect(portsOf(sample)).toEqual(expected)
    const shards = sample.shards.map((shard) => ({ ...shard, replicaIds: shard.replicaIds.toReversed() })).toReversed()
    expect(portsOf({ ...sample, shards, nodes: sample.nodes.toReversed() })).toEqual(expected)
  })

  it('end with those that led them before, and with nodes of no shard', () => {
    const sample = sampleTopology(1, 1)
    const [former, loose] = [sampleNode(2, { health: 'fail' }), sampleNode(3)]
    const shards = sample.shards.map((shard) => ({ ...shard, formerPrimaryIds: [former.nodeId] }))
    expect(portsOf({ ...sample, shards, nodes: [loose, former, ...sample.nodes] })).toEqual([
      ['A', 7000, 7001, 7002],
      [undefined, undefined, 7003],
    ])
  })
})
