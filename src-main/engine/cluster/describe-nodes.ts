import { type Bytes, plain } from '../../shared/bytes.ts'
import { FLAG_HANDSHAKE, FLAG_MYSELF } from './flags.ts'
import { type ClusterNode, isReplica } from './node.ts'
import { lineParts } from './node-line.ts'
import { prefetch } from './prefetch.ts'
import { ownedRanges, type SlotRange } from './slot-ranges.ts'
import type { ClusterState } from './state.ts'

/** Which of a node's client ports its line names. */
type PortOf = (node: ClusterNode) => number

const firstPort: PortOf = ({ port }) => port

/** The text of CLUSTER NODES: one line per node. Our own line also lists our open slots (clusterGenNodesDescription). */
export function describeNodes(state: ClusterState, portOf = firstPort): Bytes {
  return describeAll(state, 0, portOf)
}

/** The line of one node without the line end, as CLUSTER REPLICAS prints it (clusterGenNodeDescription). */
export function describeNode(state: ClusterState, node: ClusterNode, portOf = firstPort): Bytes {
  return appendLine('', state, node, rangeFinder(state)(node), portOf)
}

/** `nodes.conf`: the same lines without nodes in handshake, then the two epochs that must survive a restart. */
export function renderNodesConf(state: ClusterState): Bytes {
  const vars = `vars currentEpoch ${state.currentEpoch} lastVoteEpoch ${state.lastVoteEpoch}\n`
  return plain(describeAll(state, FLAG_HANDSHAKE, firstPort) + vars)
}

function describeAll(state: ClusterState, leaveOut: number, portOf: PortOf): Bytes {
  const rangesOf = rangeFinder(state)
  prefetch(state.nodes)
  let text = ''
  for (const node of state.nodes)
    if (!(node.flags & leaveOut)) text = `${appendLine(text, state, node, rangesOf(node), portOf)}\n`
  return text
}

/** Goes through the slot map at most once, and not at all while the slots of each node are one range. */
function rangeFinder(state: ClusterState): (node: ClusterNode) => readonly SlotRange[] {
  let byOwner: Map<ClusterNode, SlotRange[]> | undefined
  return (node) => {
    if (node.slotCount === 0) return []
    if (node.slotCount === node.highestSlot - node.lowestSlot + 1)
      return [{ start: node.lowestSlot, end: node.highestSlot }]
    return (byOwner ??= rangesByOwner(state)).get(node) ?? []
  }
}

function rangesByOwner(state: ClusterState): Map<ClusterNode, SlotRange[]> {
  const byOwner = new Map<ClusterNode, SlotRange[]>()
  for (const { owner, start, end } of ownedRanges(state.slotOwners)) {
    const ranges = byOwner.get(owner)
    if (ranges) ranges.push({ start, end })
    else byOwner.set(owner, [{ start, end }])
  }
  return byOwner
}

function appendLine(
  text: Bytes,
  state: ClusterState,
  node: ClusterNode,
  ranges: readonly SlotRange[],
  portOf: PortOf,
): Bytes {
  const { id, ip, busPort, hostname, flags, replicaOf } = node
  const configEpoch = isReplica(node) && replicaOf ? replicaOf.configEpoch : node.configEpoch
  const isConnected = node.link !== undefined || node === state.myself
  const { before, after } = lineParts({
    id,
    ip,
    port: portOf(node),
    busPort,
    hostname,
    flags,
    primaryId: replicaOf?.id,
    configEpoch,
    isConnected,
    ranges,
  })
  const longer = `${text}${before}${`${node.pingSentMs} `}${node.pongReceivedMs}${after}`
  return flags & FLAG_MYSELF ? [longer, ...openSlots(state)].join(' ') : longer
}

function openSlots(state: ClusterState): string[] {
  const slots = [...new Set([...state.migratingTo.keys(), ...state.importingFrom.keys()])].sort((a, b) => a - b)
  return slots.map((slot) => {
    const target = state.migratingTo.get(slot)
    return target ? `[${slot}->-${target.id}]` : `[${slot}-<-${state.importingFrom.get(slot)?.id}]`
  })
}
