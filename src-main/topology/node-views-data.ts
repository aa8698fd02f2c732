import type { Message } from '../shared/message.ts'
import type { SlotRange } from '../shared/slots.ts'

/* What nodes believe about each other. Plain data: it goes to the renderer as it is. */

/** What one node believes about another node or itself, from its own CLUSTER NODES. */
export interface Belief {
  readonly role: 'primary' | 'replica' | 'unknown'
  readonly primaryId: string | undefined
  readonly health: 'ok' | 'pfail' | 'fail' | 'handshake' | 'noaddr'
  /** The bus link from the believing node to that node. */
  readonly linkState: 'connected' | 'disconnected'
  readonly configEpoch: string
  /** `host:port`; empty if unknown. */
  readonly address: string
  /** Inclusive, in the node's order. */
  readonly slotRanges: readonly SlotRange[]
  readonly slotCount: number
}

/** Nodes that have the same beliefs about all `subjects`. */
export interface ViewGroup {
  readonly viewerIds: readonly string[]
  /** When the oldest of these views was read, Unix ms. */
  readonly oldestAtMs: number
  /** For each subject an index into the snapshot's `beliefs`; -1 if these nodes do not know the subject. */
  readonly beliefs: readonly number[]
}

/** The views of all nodes, for comparing them. */
export interface NodeViewsSnapshot {
  readonly takenAtMs: number
  readonly nodeCount: number
  /** Ids of the nodes that the beliefs are about: all nodes in a small cluster, or else those on which the views differ. */
  readonly subjects: readonly string[]
  /** Number of nodes on which the views differ, whether shown or not. */
  readonly disputedCount: number
  readonly beliefs: readonly Belief[]
  readonly groups: readonly ViewGroup[]
  /** Number of groups beyond those that are shown. */
  readonly hiddenGroupCount: number
  /** Nodes whose view is unknown, with the reason if that is known. */
  readonly silent: readonly { readonly nodeId: string; readonly reason: Message | undefined }[]
}
