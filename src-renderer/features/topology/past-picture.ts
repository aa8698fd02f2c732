import type { Topology } from '../../../src-main/contract/model.ts'

const PASTS = new WeakMap<Topology, Topology>()

/** The last known topology of a cluster that no longer answers. The nodes stay, but their health becomes unknown. */
export function asPast(topology: Topology): Topology {
  const known = PASTS.get(topology)
  if (known !== undefined) return known
  const past: Topology = {
    ...topology,
    state: 'unknown',
    disputedCount: undefined,
    nodes: topology.nodes.map((node) => ({
      ...node,
      health: 'unknown',
      answers: false,
      reason: undefined,
      trouble: undefined,
      replicationLagBytes: undefined,
    })),
  }
  PASTS.set(topology, past)
  return past
}
