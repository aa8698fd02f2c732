import { describe, expect, it } from 'vitest'
import type { Shard, Topology, TopologyNode } from '../../../../src-main/contract/model.ts'
import { adviceFor } from '../../../../src-renderer/features/topology/inspector/advice.ts'
import { sceneOf } from '../../../../src-renderer/features/actions/action.ts'
import { sampleDiagnosis, type SampleFacts } from '../sample-diagnosis.ts'
import { nodeId, sampleTopology, sandboxOf } from '../topology-samples.ts'

const [A, B, C, A1, B1] = [0, 1, 2, 3, 4].map((number) => nodeId(number)) as [string, string, string, string, string]
const HEALTHY = sampleTopology(3)

describe('advice', () => {
  it('is not given for what is well, nor for a sandbox as it was started', () => {
    expect(about(HEALTHY)).toEqual([])
    expect(about(sampleTopology(100))).toEqual([])
    expect(about(sampleTopology(3, 0), { sandbox: sandboxOf(3) })).toEqual([])
    expect(about(sampleTopology(3, 0)).map(([name, subject]) => [name, subject])).toEqual([
      ['no-replica', '7000 7001 7002'],
    ])
  })

  it('is not given through a read-only connection, which could not follow it', () => {
    expect(about(nodes(HEALTHY, { [A]: { health: 'fail' } }), { mayChange: false })).toEqual([])
  })

  it('comes with the plan that mends it', () => {
    expect(about(nodes(HEALTHY, { [A]: { health: 'fail' } }))).toEqual([
      ['primary-down', '7000', [{ kind: 'failover', nodeId: A1, mode: 'force', onlyIfDown: true }]],
    ])
    expect(about(nodes(HEALTHY, { [A]: { migrating: [{ slot: 7, toNodeId: B }] } }))).toEqual([
      ['slots-open', '7000', [{ kind: 'fix' }]],
    ])
    expect(about(slots(HEALTHY, [9000, 3692, 3692]))).toEqual([['slots-uneven', '7000', [{ kind: 'rebalance' }]]])
    expect(about(slots(HEALTHY, [8192, 8192, 0]))[0]).toEqual([
      'no-slots',
      '7002',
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
    expect(adviceFor(sampleDiagnosis(failed), sceneOf(failed, true, sandbox))[0]?.actions[0]).toEqual(start)
    const replaced = shards(nodes(failed, { [A1]: { role: 'primary', primaryId: undefined } }), (shard) =>
      shard.letter === 'A' ? { primaryId: A1, replicaIds: [], formerPrimaryIds: [A] } : {},
    )
    expect(
      adviceFor(sampleDiagnosis(replaced), sceneOf(replaced, true, sandbox)).map(({ finding, actions }) => [
        finding.rule,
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
      ['replica-link-down', '7003'],
    ])
  })

  it('finds a replica for a shard that has lost its own', () => {
    const topology = sampleTopology(3, 2)
    const bare = { ...topology, nodes: topology.nodes.filter(({ primaryId }) => primaryId !== A) }
    expect(about(bare)).toEqual([
      [
        'no-replica',
        '7000',
        [{ kind: 'replicate', nodeId: topology.shards[1]!.replicaIds[0], primaryId: A }, undefined],
      ],
    ])
  })

  it('sees primaries that share a machine, but not on this one', () => {
    const spread = nodes(HEALTHY, {
      [A]: { host: '10.0.0.1' },
      [B]: { host: '10.0.0.1' },
      [C]: { host: '10.0.0.2' },
      [A1]: { host: '10.0.0.2' },
      [B1]: { host: '10.0.0.3' },
      [nodeId(5)]: { host: '10.0.0.4' },
    })
    expect(about(spread)).toEqual([['failure-domain', '7000 7001', [{ kind: 'spread' }]]])
  })
})

function about(
  topology: Topology,
  { mayChange = true, ...facts }: SampleFacts & { mayChange?: boolean } = {},
): unknown[][] {
  return adviceFor(sampleDiagnosis(topology, facts), sceneOf(topology, mayChange, facts.sandbox)).map(
    ({ finding, actions }) => [
      finding.rule,
      finding.nodes.map((address) => address.slice(-4)).join(' '),
      actions.map((action) => ('act' in action && action.act.do === 'plan' ? action.act.wanted : undefined)),
    ],
  )
}

function nodes(topology: Topology, changes: Readonly<Record<string, Partial<TopologyNode>>>): Topology {
  return { ...topology, nodes: topology.nodes.map((node) => ({ ...node, ...changes[node.nodeId] })) }
}

function shards(topology: Topology, change: (shard: Shard) => Partial<Shard>): Topology {
  return { ...topology, shards: topology.shards.map((shard) => ({ ...shard, ...change(shard) })) }
}

function slots(topology: Topology, counts: readonly number[]): Topology {
  let next = 0
  return shards(topology, ({ colorIndex }) => {
    const [first, slotCount] = [next, counts[colorIndex]!]
    next += slotCount
    return { slotCount, slotRanges: slotCount === 0 ? [] : [[first, next - 1]] }
  })
}
