import type { NodeAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'

/** The way of one command through the cluster. Plain data: it goes to the renderer as it is. */
export interface CommandTrace {
  /** Counts up within a connection. */
  readonly id: number
  readonly startedAtMs: number
  /** The command as typed, escaped for display, at most 200 characters, passwords hidden. */
  readonly command: string
  /** The slot of the keys, or else of the first redirect; undefined for commands without keys and for keys in several slots. */
  readonly slot: number | undefined
  /** As one would type them: in quotes if a key is not plain text. */
  readonly keys: readonly string[]
  readonly hops: readonly Hop[]
  readonly outcome: HopReply['kind']
  /** Why a redirect was not followed; absent if all were. */
  readonly stopped?: 'too-many-hops' | 'redirect-loop' | 'foreign-host' | undefined
  readonly durationMs: number
  /** Number of hops after which the client read the whole slot table again because a node did not answer; absent if it did not. */
  readonly tableReadAfterHop?: number | undefined
  /** What the command changed in the client's slot table; undefined if nothing. */
  readonly slotTableChange:
    { readonly slot: number; readonly before: NodeAddress | undefined; readonly after: NodeAddress } | undefined
}

/** One node that was asked, and its reply. */
export interface Hop {
  readonly node: NodeAddress
  readonly nodeId: string | undefined
  /** Shard letter of the node, if known. */
  readonly shard: string | undefined
  /** Why this node was asked. `broadcast`: the command went to several nodes at once, wherever its keys are. */
  readonly reason: 'connected' | 'slot-table' | 'moved' | 'ask' | 'tryagain' | 'random' | 'broadcast'
  /** ASKING was sent first on the same connection. */
  readonly asking: boolean
  readonly sentAtMs: number
  readonly durationMs: number
  readonly reply: HopReply
}

export type HopReply =
  | { readonly kind: 'reply'; readonly summary: string }
  | { readonly kind: 'error'; readonly code: string; readonly message: string }
  | { readonly kind: 'moved'; readonly slot: number; readonly to: NodeAddress }
  | { readonly kind: 'ask'; readonly slot: number; readonly to: NodeAddress }
  | { readonly kind: 'tryagain' | 'clusterdown' | 'crossslot' | 'unreachable'; readonly message: Message }
