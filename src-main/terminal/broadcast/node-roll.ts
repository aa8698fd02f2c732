import { parseClusterNodes, type ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { NodeAddress } from '../../shared/address.ts'

/** Where a command goes: to the prompt's node, or to several nodes at once. */
export type Target = 'node' | 'masters' | 'replicas' | 'all'

/** A node that can be asked. */
export interface TargetNode {
  readonly nodeId: string
  readonly host: string
  readonly port: number
  readonly role: 'primary' | 'replica' | 'unknown'
}

export const TARGETS: readonly Target[] = ['node', 'masters', 'replicas', 'all']

export function isTarget(word: string): word is Target {
  return (TARGETS as readonly string[]).includes(word)
}

/**
 * Lists the nodes in CLUSTER NODES that a target means. Primaries are sorted by first slot, each followed by its replicas. Skips nodes
 * without an address and those in a handshake, which cannot be asked. If the asked node does not know its own address, it gets `asked`.
 * @param placed replaces listed addresses with those to connect to, if they differ
 */
export function targetNodesIn(
  clusterNodes: string,
  asked: NodeAddress,
  target: Target,
  placed = (lines: ClusterNodeLine[]): ClusterNodeLine[] => lines,
): TargetNode[] {
  const lines = placed(parseClusterNodes(clusterNodes)).filter(
    ({ flags }) => !flags.has('noaddr') && !flags.has('handshake'),
  )
  const primaries = lines.filter((line) => line.role !== 'replica').toSorted((a, b) => firstSlot(a) - firstSlot(b))
  const known = new Set(primaries.map(({ nodeId }) => nodeId))
  const ordered = [
    ...primaries.flatMap((primary) => [
      primary,
      ...lines.filter((line) => line.role === 'replica' && line.primaryId === primary.nodeId),
    ]),
    ...lines.filter((line) => line.role === 'replica' && !known.has(line.primaryId ?? '')),
  ]
  return ordered.filter(({ role }) => isMeant(role, target)).map((line) => targetNodeOf(line, asked))
}

function isMeant(role: TargetNode['role'], target: Target): boolean {
  return target === 'all' || (target === 'replicas' ? role === 'replica' : role !== 'replica')
}

function targetNodeOf({ nodeId, address, role, flags }: ClusterNodeLine, asked: NodeAddress): TargetNode {
  const { host, port } = address
  return flags.has('myself') && host === ''
    ? { nodeId, host: asked.host, port: asked.port, role }
    : { nodeId, host, port, role }
}

function firstSlot({ slotRanges }: ClusterNodeLine): number {
  return slotRanges[0]?.[0] ?? Number.MAX_SAFE_INTEGER
}
