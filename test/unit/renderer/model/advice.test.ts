import { describe, expect, it } from 'vitest'
import type { Shard, Topology, TopologyNode } from '../../../../src-main/contract/model.ts'
import { adviceFor, type AdviceScene } from '../../../../src-renderer/features/topology/inspector/advice.ts'
import { sceneOf } from '../../../../src-renderer/features/actions/action.ts'
import { nodeId, sampleTopology, sandboxOf } from '../topology-samples.ts'

const [A, B, C, A1, B1] = [0, 1, 2, 3, 4].map((number) => nodeId(number)) as [string, string, string, string, string]
const HEALTHY = sampleTopology(3)

describe('advice', () => {
  it('is not given for what is well, nor for a sandbox as it was started', () => {
    expect(about(HEALTHY)).toEqual([])
    expect(about(sampleTopology(100))).toEqual([])
    expect(about(sampleTopology(3, 0), { sandbox: sandboxOf(3) })).toEqual([])
    expect(about(sampleTopology(3, 0)).map(([name, subject]) => [name, subject])).toEqual([['no-replica', 'A B C']])
  })

  it('is not given through a read-only connection, which could not follow it', () => {
    expect(about(nodes(HEALTHY, { [A]: { health: 'fail' } }), { mayChange: false })).toEqual([])
  })

  it('comes with the plan that mends it', () => {
    expect(about(nodes(HEALTHY, { [A]: { health: 'fail' } }))).toEqual([
      ['primary-failed', 'A', [{ kind: 'failover', nodeId: A1, mode: 'force' }]],
    ])
    expect(about(nodes(HEALTHY, { [A]: { migrating: [{ slot: 7, toNodeId: B }] } }))).toEqual([
      ['slots-open', '7', [{ kind: 'fix' }]],
    ])
    expect(about(slots(HEALTHY, [9000, 3692, 3692]))).toEqual([['slots-uneven', 'A', [{ kind: 'rebalance' }]]])
    expect(about(slots(HEALTHY, [8192, 8192, 0]))[0]).toEqual([
      'no-slots',
      '127.0.0.1:7002',
      [{ kind: 'rebalance', useEmptyPrimaries: true }, undefined, { kind: 'del-node', nodeId: C }],
    ])
  })

  it('starts a node again that its sandbox has lost', () => {
    const sandbox = sandboxOf(6, [7000])
    const start = {
      name: 'sandbox-start',
      act: { do: 'sandbox', sandboxId: sandbox.sandboxId, port: 7000, action: 'restart' },
    }
    const failed = nodes(HEALTHY, { [A]: { health: 'fail' } })
    expect(adviceFor({ ...sceneOf(failed, true, sandbox), labSlot: undefined })[0]?.actions[0]).toEqual(start)
    const replaced = shards(failed, (shard) =>
      shard.letter === 'A' ? { primaryId: A1, replicaIds: [], formerPrimaryIds: [A] } : {},
    )
    expect(
      adviceFor({ ...sceneOf(replaced, true, sandbox), labSlot: undefined }).map(({ name, actions }) => [
        name,
        actions[0],
      ]),
    ).toEqual([['no-replica', start]])
  })

  it('leaves a slot alone that the key-slot lab moves', () => {
    expect(about(nodes(HEALTHY, { [A]: { migrating: [{ slot: 7, toNodeId: B }] } }), { labSlot: 7 })).toEqual([])
  })

  it('names a replica that gets no writes', () => {
    const lost = { kind: 'link-down', at: '', detail: '' } as const
    expect(about(nodes(HEALTHY, { [A1]: { trouble: lost } })).map(([name, subject]) => [name, subject])).toEqual([
      ['replica-behind', '127.0.0.1:7003'],
    ])
  })

  it('finds a replica for a shard that has lost its own', () => {
    const topology = sampleTopology(3, 2)
    const bare = shards(topology, (shard) => (shard.letter === 'A' ? { replicaIds: [] } : {}))
    expect(about(bare)).toEqual([
      ['no-replica', 'A', [{ kind: 'replicate', nodeId: topology.shards[1]!.replicaIds[0], primaryId: A }, undefined]],
    ])
  })

  it('sees primaries that share a machine, but not on this one', () => {
    const spread = nodes(HEALTHY, {
      [A]: { host: '10.0.0.1' },
      [B]: { host: '10.0.0.1' },
      [C]: { host: '10.0.0.2' },
      [A1]: { host: '10.0.0.2' },
      [B1]: { host: '10.0.0.3' },
    })
    expect(about(spread)).toEqual([['one-host', '10.0.0.1', [{ kind: 'failover', nodeId: B1, mode: 'plain' }]]])
  })
})

function about(topology: Topology, changes: Partial<AdviceScene> = {}): unknown[][] {
  const scene = { ...sceneOf(topology, true), labSlot: undefined, ...changes }
  return adviceFor(scene).map(({ name, about: subject, actions }) => [
    name,
    subject,
    actions.map((action) => ('act' in action && action.act.do === 'plan' ? action.act.wanted : undefined)),
  ])
}

function nodes(topology: Topology, changes: Readonly<Record<string, Partial<TopologyNode>>>): Topology {
  return { ...topology, nodes: topology.nodes.map((node) => ({ ...node, ...changes[node.nodeId] })) }
}

function shards(topology: Topology, change: (shard: Shard) => Partial<Shard>): Topology {
  return { ...topology, shards: topology.shards.map((shard) => ({ ...shard, ...change(shard) })) }
}

function slots(topology: Topology, counts: readonly number[]): Topology {
  return { ...topology, shards: topology.shards.map((shard, index) => ({ ...shard, slotCount: counts[index]! })) }
}
