import type { Topology, TopologyNode } from '../../../../src-main/contract/model.ts'
import { displayAddress } from '../../../../src-main/shared/address.ts'
import { shardOfSlot } from '../../topology/shard-groups.ts'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import type { StepNames } from '../trial-step.ts'

/** The only key that lessons write. */
export const KEY = 'slotscope:lesson'
export const KEY_SLOT = 11538

/** The nodes that take part in a lesson. They keep their parts until it is over, whatever role they have by then. */
export interface ClusterScene {
  /** The cluster when the lesson began. */
  readonly before: Topology
  /** The primary that has the slot of the lesson's key. */
  readonly owner: TopologyNode
  /** One of the owner's replicas. */
  readonly replica: TopologyNode | undefined
  /** Another primary that has slots. */
  readonly other: TopologyNode
  readonly names: StepNames
}

/** Undefined unless the cluster works and has two primaries that answer. */
export function clusterSceneIn(topology: Topology): ClusterScene | undefined {
  const primaries = servingPrimaries(topology)
  const owner = primaries.find(({ nodeId }) => nodeId === ownerIdIn(topology))
  const other = primaries.find((node) => node !== owner)
  if (topology.state !== 'ok' || owner === undefined || other === undefined) return undefined
  const replica = topology.nodes.find(({ primaryId, health }) => primaryId === owner.nodeId && health === 'ok')
  return {
    before: topology,
    owner,
    replica,
    other,
    names: { node: nameIn(topology, owner), other: nameIn(topology, other), slot: String(KEY_SLOT) },
  }
}

export function servingPrimaries({ shards, nodes }: Topology): TopologyNode[] {
  const serving = new Set(shards.filter(({ slotCount }) => slotCount > 0).map(({ primaryId }) => primaryId))
  return nodes.filter(({ nodeId, health }) => serving.has(nodeId) && health === 'ok')
}

/** The port is enough where all nodes are on one host. */
export function nameIn({ nodes }: Topology, node: TopologyNode): string {
  return nodes.every(({ host }) => host === node.host) ? String(node.port) : displayAddress(node)
}

export function ownerIdIn(topology: Topology): string | undefined {
  return shardOfSlot(topology, KEY_SLOT)?.primaryId
}

/** Every slot has an owner, and none is on its way. */
export function isWhole({ state, slotsAssigned, nodes }: Topology): boolean {
  return (
    state === 'ok' &&
    slotsAssigned === SLOT_COUNT &&
    nodes.every(({ migrating, importing }) => migrating.length + importing.length === 0)
  )
}
