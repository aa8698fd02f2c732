import type { SandboxInfo, SandboxNodeInfo, Topology } from '../../../../src-main/contract/model.ts'
import { nodeAt, shardOf } from '../../topology/shard-groups.ts'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import { isWhole } from './scene.ts'
import { isServed, type LessonStep, READ, sent, WRITE } from './steps.ts'

const PRIMARIES = 3
/** Each node takes two steps, and more of the same teach nothing. */
const MAX_NODES = 9
/** The first with CLUSTER ADDSLOTSRANGE. */
const MIN_VERSION = 7

/** Whether the lesson can begin on these nodes, or go on where it was left. */
export function canBuild({ mode, nodes }: SandboxInfo, topology: Topology): boolean {
  const isAsTaught = topology.shards.every(
    ({ primaryId, slotRanges }) =>
      slotRanges.length === 0 ||
      slotRanges.join() === rangeOf(nodes.findIndex(({ nodeId }) => nodeId === primaryId)).join(),
  )
  const isOld = topology.nodes.some(({ version }) => version !== undefined && Number.parseInt(version) < MIN_VERSION)
  return (
    mode === 'empty' &&
    nodes.length <= MAX_NODES &&
    nodes.every(({ status }) => status === 'running') &&
    isAsTaught &&
    !isOld
  )
}

/** The first three nodes become primaries, and the others their replicas. */
export function byHandSteps(nodes: readonly SandboxNodeInfo[]): LessonStep[] {
  const first = nodes[0]!
  return [
    sent('readEmpty', first, READ, ({ outcome }) => outcome === 'clusterdown'),
    ...nodes.slice(1).map((node, index) => meet(first, node, index)),
    ...nodes.slice(0, PRIMARIES).map(assign),
    { id: 'awaitOk', isDone: ({ topology }) => isWhole(topology) },
    ...nodes.slice(PRIMARIES).map((node, index) => replicate(node, nodes[index % PRIMARIES]!, index)),
    sent('useBuilt', first, WRITE, isServed),
  ]
}

function meet(first: SandboxNodeInfo, node: SandboxNodeInfo, index: number): LessonStep {
  return {
    id: index === 0 ? 'meetFirst' : 'meetMore',
    names: { node: String(first.port), other: String(node.port) },
    at: first,
    command: `CLUSTER MEET ${node.host} ${node.port}`,
    // During the handshake a node is listed under a made-up id.
    isDone: ({ topology }) => topology.nodes.some(({ nodeId }) => nodeId === node.nodeId),
  }
}

function assign(node: SandboxNodeInfo, index: number): LessonStep {
  const [first, last] = rangeOf(index)
  return {
    id: index === 0 ? 'assignFirst' : 'assignMore',
    names: { node: String(node.port), slot: `${first}–${last}` },
    at: node,
    command: `CLUSTER ADDSLOTSRANGE ${first} ${last}`,
    isDone: ({ topology }) =>
      shardOf(topology, node.nodeId)?.slotRanges.some(([from, to]) => from <= first && last <= to) === true,
  }
}

function replicate(node: SandboxNodeInfo, primary: SandboxNodeInfo, index: number): LessonStep {
  return {
    id: index === 0 ? 'replicateFirst' : 'replicateMore',
    names: { node: String(node.port), other: String(primary.port) },
    at: node,
    command: `CLUSTER REPLICATE ${primary.nodeId}`,
    isDone: ({ topology }) => nodeAt(topology, node)?.primaryId === primary.nodeId,
  }
}

function rangeOf(index: number): readonly [first: number, last: number] {
  return [Math.round((index * SLOT_COUNT) / PRIMARIES), Math.round(((index + 1) * SLOT_COUNT) / PRIMARIES) - 1]
}
