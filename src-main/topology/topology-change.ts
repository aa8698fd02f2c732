import type { NodeTrouble } from '../client/node-trouble.ts'
import type { Message } from '../shared/message.ts'
import type { SlotRange } from '../shared/slots.ts'
import type { Resync } from './replication/replication-data.ts'
import type { SentinelEvent } from './sentinel/sentinel-data.ts'
import type { TopologyNode } from './topology.ts'

/* What changed in a cluster between two topologies. Plain data: it goes to the renderer as it is. */

/** A node's names at the time of the change. The node may be gone by now. */
export interface NodeName {
  readonly nodeId: string
  /** `host:port` */
  readonly address: string
  readonly shard: string | undefined
}

/** An event that a sentinel told. */
export interface SentinelNote {
  readonly kind: 'sentinel'
  /** When it arrived here, in Unix ms. */
  readonly atMs: number
  /** The sentinel's `host:port`. */
  readonly sentinel: string
  readonly event: SentinelEvent
}

export type TopologyChange =
  | SentinelNote
  | { readonly kind: 'joined' | 'left'; readonly node: NodeName; readonly role: TopologyNode['role'] }
  | { readonly kind: 'promoted'; readonly node: NodeName; readonly configEpoch: string }
  | { readonly kind: 'demoted'; readonly node: NodeName; readonly primary: NodeName | undefined }
  /** A replica has a new primary. */
  | { readonly kind: 'follows'; readonly node: NodeName; readonly primary: NodeName | undefined }
  /** A replica lost its link to its primary, or has it again. */
  | { readonly kind: 'unlinked' | 'linked'; readonly node: NodeName; readonly primary: NodeName | undefined }
  /** Replicas got what they missed. `replica` is undefined if it can't be told which; `why` if nobody could see it. */
  | {
      readonly kind: 'resynced'
      readonly how: Resync['how']
      readonly why: Resync['why'] | undefined
      readonly missedBytes: number | undefined
      readonly replica: NodeName | undefined
      readonly primary: NodeName
    }
  | {
      readonly kind: 'health'
      readonly node: NodeName
      readonly before: TopologyNode['health']
      readonly after: TopologyNode['health']
      readonly reason: Message | undefined
      readonly trouble?: NodeTrouble | undefined
    }
  | { readonly kind: 'epoch'; readonly node: NodeName; readonly before: string; readonly after: string }
  | { readonly kind: 'address'; readonly node: NodeName; readonly before: string }
  | { readonly kind: 'version'; readonly node: NodeName; readonly before: string; readonly after: string }
  /** Slots moved to another shard; undefined means no owner. */
  | {
      readonly kind: 'slots'
      readonly ranges: readonly SlotRange[]
      readonly count: number
      readonly from: string | undefined
      readonly to: string | undefined
    }
  /** Slots were opened (at the source, the target or both), or closed again. */
  | {
      readonly kind: 'opened' | 'closed'
      readonly slots: readonly SlotRange[]
      readonly count: number
      readonly from: NodeName
      readonly to: NodeName
    }
  | { readonly kind: 'state'; readonly before: string; readonly after: string }
  /** The topology now comes from another node, because the previous one did not answer. */
  | { readonly kind: 'viewer'; readonly before: string; readonly after: string }

/** One moment at which the cluster changed. */
export interface HistoryEntry {
  /** Counts up within a connection. The first entry is the topology at the start. */
  readonly id: number
  /** When we saw it, in Unix ms. */
  readonly atMs: number
  readonly changes: readonly TopologyChange[]
  /** Number of changes left out of `changes`. */
  readonly moreChanges: number
}

export interface HistorySnapshot {
  readonly openedAtMs: number
  /** Oldest first, and only those after the entry that the caller already has. */
  readonly entries: readonly HistoryEntry[]
  /** Id of the oldest entry that is still kept. */
  readonly firstId: number
}
