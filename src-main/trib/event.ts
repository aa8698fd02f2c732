import type { Bytes } from '../shared/bytes.ts'
import type { Message } from '../shared/message.ts'
import type { SlotRange } from '../shared/slots.ts'
import type { Step } from './plan/step.ts'

/** Everything that `check` can find wrong with a cluster. */
export type FindingCode =
  | 'CONFIG_DISAGREES'
  | 'OPEN_SLOT'
  | 'UNCOVERED_SLOTS'
  | 'MULTIPLE_OWNERS'
  | 'NODE_UNREACHABLE'
  | 'NODE_FAILED'
  | 'NODE_JOINING'
  | 'REPLICA_LINK_DOWN'

export interface Finding {
  readonly code: FindingCode
  readonly level: 'warning' | 'error'
  /** In redis-trib's own words, if it has any for this. */
  readonly sentence: Message
  /** Who, what, where; one line each. */
  readonly details: readonly Message[]
}

/** One node, as the M: and S: blocks show it. */
export interface NodeBlock {
  readonly role: 'primary' | 'replica'
  readonly nodeId: string
  readonly address: string
  readonly slotRanges: readonly SlotRange[]
  readonly slotCount: number
  readonly primaryId: string | undefined
  readonly replicaCount: number
}

/** A key that stops its node for long when it moves. */
export interface BigKey {
  readonly key: Bytes
  readonly slot: number
  readonly sizeBytes: number
  /** For how long it will block its node, estimated. */
  readonly stopMs: number
}

/** How far the slots of an operation have been moved. */
export interface Progress {
  readonly slotsDone: number
  readonly slotCount: number
  readonly keysDone: number
  readonly keyCount: number
  readonly keysPerSecond: number
  /** Undefined until enough has been moved for an estimate. */
  readonly leftMs: number | undefined
}

/** How the cluster follows the server that a live import copies from. */
export interface Following {
  readonly keyCount: number
  readonly changesPerSecond: number
  readonly waitingCount: number
  /** The longest that a change had to wait lately. */
  readonly behindMs: number
}

/** What a restore or an import was to bring, by a separate reading of its files or its source. */
export interface Arrived {
  /** False if keys are missing of which the servers can't show that they expired or that clients deleted them. */
  readonly isComplete: boolean
  readonly keyCount: number
  /** Keys that were looked up by name. The others were counted by slot. */
  readonly sampleCount: number
  readonly types: readonly string[]
  readonly libraryCount: number
  /** How many of the keys are not there, whatever the cause. */
  readonly absentCount: number
}

/** What the verification of an operation has compared, before and after. */
export interface Verified {
  /** False if keys are gone of which the servers can't show that they expired or that clients deleted them. */
  readonly isComplete: boolean
  readonly keysBefore: number
  readonly keysAfter: number
  /** Slots that had keys. Each was counted. */
  readonly slotCount: number
  readonly nodes: readonly { readonly address: string; readonly keysBefore: number; readonly keysAfter: number }[]
  /** Keys that were looked up by name, for their type and expiry. */
  readonly sampleCount: number
  readonly types: readonly string[]
  /** Function libraries; undefined if this user may not list them. */
  readonly libraryCount?: number | undefined
  /** By how many keys slots have shrunk. Keys that clients have added to other slots don't make up for them. */
  readonly fewerCount: number
  /** What the servers have counted meanwhile; undefined if this user may not ask. */
  readonly meanwhile?:
    { readonly expired: number; readonly evicted: number; readonly deletingCommands: number } | undefined
  /** Keys that an earlier verification of this operation found missing. */
  readonly writtenOffCount: number
  /** Replicas that have failed to run commands of their primary meanwhile. A failover to them may lose keys. */
  readonly divergedReplicas: readonly string[]
  /** For a restore or an import. */
  readonly arrived?: Arrived | undefined
}

/** What happens while a subcommand runs, in order. `linesOf` in transcript/ turns it into redis-trib's lines. */
export type TribEvent =
  | { readonly kind: 'step'; readonly text: Message }
  | { readonly kind: 'note'; readonly text: Message }
  | { readonly kind: 'ok'; readonly text: Message }
  /** `isVerdict`: it says, in place of an `ok`, that the outcome is not fully verified. */
  | { readonly kind: 'warning'; readonly text: Message; readonly isVerdict?: true }
  /** Why something is repaired, and what may go wrong. Notes say the same in lines. */
  | { readonly kind: 'repair'; readonly why: Message; readonly risk: Message }
  /** A node as it will be. */
  | ({ readonly kind: 'planned-node' } & NodeBlock)
  /** A node as it is. */
  | ({ readonly kind: 'node' } & NodeBlock)
  | ({ readonly kind: 'finding' } & Finding)
  | {
      readonly kind: 'primary-info'
      readonly nodeId: string
      readonly address: string
      readonly keyCount: number
      readonly slotCount: number
      readonly replicaCount: number
    }
  /** What one move in a plan costs. Keys that stop their node are only named where they move one by one. */
  | {
      readonly kind: 'move-estimate'
      readonly sourceId: string
      readonly targetId: string
      readonly slotCount: number
      readonly keyCount: number
      readonly sizeBytes: number
      readonly estimatedMs: number
      readonly source: string
      readonly bigKeys: readonly BigKey[]
    }
  /** The total of all moves in a plan. */
  | {
      readonly kind: 'estimate'
      readonly slotCount: number
      readonly keyCount: number
      readonly sizeBytes: number
      readonly estimatedMs: number
    }
  /** How many keys a backup, a restore or an import would take. Only dry runs tell it. */
  | {
      readonly kind: 'key-count'
      readonly keyCount: number
      readonly sizeBytes?: number
      readonly estimatedMs?: number
    }
  /** How the slots of one move will go: key by key, or as a whole by this command. */
  | {
      readonly kind: 'move-way'
      readonly source: string
      readonly target: string
      readonly slotCount: number
      readonly way: 'keys' | 'atomic'
      readonly command: string | undefined
      readonly why: Message
    }
  /** A server's own slot migration has changed its state. State and message are in the server's words. */
  | {
      readonly kind: 'migration'
      readonly source: string
      readonly target: string
      readonly ranges: readonly SlotRange[]
      readonly state: string
      readonly message: string
    }
  /** A slot is at its new primary, or its stray keys are where they belong. */
  | {
      readonly kind: 'slot-moved'
      readonly slot: number
      readonly source: string
      readonly target: string
      readonly keyCount: number
    }
  /**
   * These keys are deleted at one node, because they were just seen at another place, which `seenAt` describes. It
   * takes one DEL each, unless `commandCount` says otherwise. With `isFlush`, an empty node was flushed.
   */
  | {
      readonly kind: 'deletion'
      readonly node: string
      readonly seenAt: string
      readonly keys: readonly Bytes[]
      readonly commandCount?: number
      readonly isFlush?: true
    }
  | ({ readonly kind: 'verified' } & Verified)
  | ({ readonly kind: 'progress' } & Progress)
  | ({ readonly kind: 'following' } & Following)
  /** The journal of the operation that starts now. Resume and rollback take its id. */
  | { readonly kind: 'journal'; readonly operationId: string; readonly path: string }
  | {
      readonly kind: 'step-begun' | 'step-done' | 'step-undone'
      readonly index: number
      readonly stepCount: number
      readonly step: Step
    }
  /** The user has to do this by hand, and the operation waits for it. */
  | { readonly kind: 'request'; readonly text: Message }
  | { readonly kind: 'waiting'; readonly text: Message; readonly elapsedMs: number }
  /** Waiting for gossip, before or after the steps. This is for people who watch and not for the record, because how long it takes is random. */
  | { readonly kind: 'settling'; readonly text: Message; readonly elapsedMs: number }

export type TribListener = (event: TribEvent) => void
