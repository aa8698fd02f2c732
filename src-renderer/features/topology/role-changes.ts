import type { Topology, TopologyNode } from '../../../src-main/contract/model.ts'

export interface RoleChange {
  readonly nodeId: string
  readonly role: TopologyNode['role']
}

/** The nodes whose role has changed between two topologies. Changes from or to an unknown role do not count. */
export function roleChanges(before: Topology, after: Topology): RoleChange[] {
  const roles = new Map(before.nodes.map((node) => [node.nodeId, node.role]))
  return after.nodes.flatMap(({ nodeId, role }) => {
    const old = roles.get(nodeId)
    const changed = old !== undefined && old !== role && old !== 'unknown' && role !== 'unknown'
    return changed ? [{ nodeId, role }] : []
  })
}
