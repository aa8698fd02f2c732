import { describe, expect, it } from 'vitest'
import type { Topology, TopologyNode } from '../../../../src-main/contract/model.ts'
import { type AlertScene, alertsOf } from '../../../../src-renderer/features/home/connection-alerts.ts'
import { factsOf } from '../../../../src-renderer/features/home/connection-facts.ts'
import { nodeId, sampleTopology, sandboxOf } from '../topology-samples.ts'

const HEALTHY = sampleTopology(3)
const NODE = { nodeId: nodeId(1), host: '127.0.0.1', port: 7001, role: 'primary', shard: 'B', colorIndex: 1 } as const

describe('the alerts of a connection', () => {
  it('are none for what is well, nor for a sandbox that was started without replicas', () => {
    expect(told(HEALTHY)).toEqual([])
    expect(told(sampleTopology(3, 0), { sandbox: sandboxOf(3) })).toEqual([])
    expect(told(sampleTopology(2, 0))).toEqual(['no-replica 7000 1', 'no-replica 7001 1'])
  })

  it('name a failed primary once, with its slots', () => {
    expect(told({ ...withNodes({ 7000: { health: 'fail' } }), state: 'fail' })).toEqual([
      'cluster-down - 1',
      'primary-failed 7000 5461',
    ])
  })

  it('tell a suspected node from one that is out of reach, and from a replica without a link', () => {
    const topology = withNodes({
      7000: { health: 'pfail' },
      7002: { health: 'unreachable' },
      7004: { trouble: { kind: 'link-down', at: '', detail: '' } },
    })
    expect(told(topology)).toEqual(['unreachable 7002 1', 'pfail 7000 1', 'link-down 7004 1'])
  })

  it('count slots that are open or have no owner, and views that differ', () => {
    expect(
      told({
        ...withNodes({ 7001: { migrating: [7, 8].map((slot) => ({ slot, toNodeId: nodeId(2) })) } }),
        disputedCount: 2,
      }),
    ).toEqual(['slots-open 7001 2', 'views-differ - 2'])
    expect(told({ ...HEALTHY, shards: HEALTHY.shards.slice(1) })).toEqual(['slots-uncovered - 5461'])
  })

  it('put the gravest first, also among those of the figures', () => {
    const metricAlerts = [
      { kind: 'memory', node: NODE, value: 0.95 },
      { kind: 'save-failed', node: NODE, value: 1 },
    ] as const
    expect(told(withNodes({ 7000: { health: 'pfail' } }), { metricAlerts })).toEqual([
      'save-failed 7001 1',
      'pfail 7000 1',
      'memory 7001 0.95',
    ])
  })

  it('say nothing of what was known before the connection was lost', () => {
    expect(told(withNodes({ 7000: { health: 'pfail' } }), { connection: { status: 'broken' } })).toEqual([
      'connection-lost - 1',
    ])
  })
})

it('the keys of a connection are those of its primaries, and a sum with a gap says so', () => {
  expect(factsOf(withNodes({ 7000: { keyCount: 5 }, 7001: { keyCount: 2 }, 7003: { keyCount: 5 } }))).toMatchObject({
    keyCount: 7,
    areAllKeysCounted: true,
  })
  expect(factsOf(withNodes({ 7000: { keyCount: 5 }, 7001: { keyCount: undefined, health: 'fail' } }))).toMatchObject({
    keyCount: 5,
    areAllKeysCounted: false,
    primaries: { all: 3, well: 2 },
  })
  expect(
    factsOf({ ...HEALTHY, nodes: HEALTHY.nodes.map((node) => ({ ...node, keyCount: undefined })) }).keyCount,
  ).toBeUndefined()
})

function told(topology: Topology, changes: Partial<AlertScene> = {}): string[] {
  return alertsOf({ connection: { status: 'open' }, topology, sandbox: undefined, metricAlerts: [], ...changes }).map(
    ({ kind, node, value }) => `${kind} ${node?.address.slice(-4) ?? '-'} ${value}`,
  )
}

function withNodes(byPort: Readonly<Record<number, Partial<TopologyNode>>>): Topology {
  return { ...HEALTHY, nodes: HEALTHY.nodes.map((node) => ({ ...node, ...byPort[node.port] })) }
}
