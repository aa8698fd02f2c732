import type { JobStatus } from '../../shared/job-status.ts'
import type { Message } from '../../shared/message.ts'
import type { Following, NodeBlock, Progress, Verified } from '../event.ts'
import type { SlotRange } from '../../shared/slots.ts'

/* Plain data that describes a change of a cluster. It crosses the bridge to the renderer as it is. */

export type ChangeKind =
  | 'reshard'
  | 'move-slots'
  | 'rebalance'
  | 'add-node'
  | 'del-node'
  | 'grow'
  | 'shrink'
  | 'replicate'
  | 'forget'
  | 'failover'
  | 'restart'
  | 'spread'
  | 'fix'
  | 'create'
  | 'import'
  | 'backup'
  | 'restore'

/** Slots that would change hands. */
export interface PlannedMove {
  readonly sourceId: string
  readonly targetId: string
  readonly ranges: readonly SlotRange[]
  /** Estimated; undefined for repairs. */
  readonly cost: MoveCost | undefined
}

export interface MoveCost {
  readonly keyCount: number
  readonly sizeBytes: number
  readonly estimatedMs: number
}

/** A key that would stop its node for long, because it moves in one piece. */
export interface PlannedBigKey {
  readonly key: string
  readonly slot: number
  readonly node: string
  readonly sizeBytes: number
  readonly stopMs: number
}

/** What a change would do. Nothing has been done yet. */
export interface ChangePreview {
  readonly kind: ChangeKind
  /** Each with the commands that it may send. Empty when there is nothing to do. */
  readonly steps: readonly { readonly do: string; readonly words: Message; readonly commands?: string }[]
  /** How many keys a backup, a restore or an import would take. */
  readonly keyCount?: number | undefined
  /** Of an import whose keys pass through this process. */
  readonly copyCost?: MoveCost | undefined
  /** The nodes of a new cluster as they will be. */
  readonly layout?: readonly NodeBlock[]
  readonly moves: readonly PlannedMove[]
  readonly estimate:
    | {
        readonly slotCount: number
        readonly keyCount: number
        readonly sizeBytes: number
        readonly estimatedMs: number
      }
    | undefined
  /** For each pair of nodes: whether the slots move as a whole (and by which command) or key by key, and why. */
  readonly ways: readonly {
    readonly source: string
    readonly target: string
    readonly slotCount: number
    readonly way: 'keys' | 'atomic'
    readonly command: string | undefined
    readonly why: Message
  }[]
  readonly bigKeys: readonly PlannedBigKey[]
  /** For repairs: why each is needed, and what may go wrong. */
  readonly repairs: readonly { readonly why: Message; readonly risk: Message }[]
  readonly warnings: readonly Message[]
  /** Where the nodes of the plan are, newcomers included. */
  readonly nodes: readonly { readonly nodeId: string; readonly address: string }[]
  /** The whole preview as lines in redis-trib's format. */
  readonly lines: readonly string[]
  /** The command line that does the same. */
  readonly command: string
}

/** A folder that can be restored. */
export interface KnownBackup {
  readonly name: string
  readonly folder: string
  /** It has values that an operation saved before it overwrote or deleted them. */
  readonly isAside: boolean
  /** Unix milliseconds. */
  readonly madeAtMs: number
  readonly sizeBytes: number
}

/** How far a change has come, or how it ended. */
export interface ChangeProgress {
  readonly status: JobStatus
  /** The id that resume and rollback take; undefined until there is a journal. */
  readonly operationId: string | undefined
  readonly stepCount: number
  readonly stepsDone: number
  /** The step that was started last, in words. */
  readonly step: Message | undefined
  /** What the user has to do by hand before it goes on. */
  readonly request?: Message | undefined
  readonly moving: Progress | undefined
  /** The pairs of nodes between which slots move right now. */
  readonly lanes: readonly { readonly sourceId: string; readonly targetId: string }[]
  readonly slotsMoved: number
  /** The throttle; undefined for none. Slots that move as a whole ignore it. */
  readonly mostKeysPerSecond: number | undefined
  /** For slots that move as a whole: the state that the server reports, in its own word. */
  readonly migration: { readonly source: string; readonly target: string; readonly state: string } | undefined
  /** For a live import that has copied everything. */
  readonly following?: Following | undefined
  /** A live import waits for the user's word to switch over. */
  readonly awaitsSwitchOver?: boolean | undefined
  /** The last thing that it reported as done. */
  readonly result?: Message | undefined
  /** The result says that it is not fully verified. */
  readonly isUnverified?: boolean | undefined
  /** What was compared at the end. */
  readonly verified?: Verified | undefined
  /** Why it stopped or failed. */
  readonly message: Message | undefined
  /** It can be resumed or rolled back. */
  readonly isUnfinished: boolean
  readonly recentLines: readonly string[]
}

/** What is known of each change, whether it runs, was interrupted or has ended. */
export interface ChangeOrigin {
  /** The command line that does the same; undefined for operations of earlier releases. */
  readonly command?: string | undefined
  /** The connection that started it, with its user; undefined for a shell. */
  readonly startedBy?: string | undefined
  /** It can be given up but not taken back: the keys that it has written stay. */
  readonly keysStay?: boolean | undefined
  /** The name of the saved connection that an import takes its keys from. */
  readonly sourceConnection?: string | undefined
}

/** How long clients of the nodes concerned wait for an answer, measured by a PING a second. */
export interface ClientsWait {
  readonly usualMs: number
  readonly worstMs: number
  /** `host:port` of the node that took so long. */
  readonly worstAt: string
}

/** An operation whose journal has no final entry. */
export interface UnfinishedOperation extends ChangeOrigin {
  readonly operationId: string
  readonly kind: string
  /** ISO 8601. */
  readonly startedAt: string
  readonly stepCount: number
  readonly stepsDone: number
  readonly isRollingBack: boolean
  /** Whether a process on this machine is at it right now, a shell for example. */
  readonly isUnderWay: boolean
  /** Why it stopped; undefined if its process was killed. */
  readonly failure: Message | undefined
  /** The user asked for the stop. */
  readonly isStopped: boolean
  /** The first of its steps in words, in order. */
  readonly steps: readonly Message[]
}

/** An operation that was carried out or rolled back, by this app or in a shell. */
export interface EndedOperation extends ChangeOrigin {
  readonly operationId: string
  readonly kind: string
  /** ISO 8601. */
  readonly startedAt: string
  /** ISO 8601; undefined for operations of earlier releases. */
  readonly endedAt: string | undefined
  readonly outcome: 'done' | 'rolled-back'
  /** Undefined if it touched no key, and for operations of earlier releases. */
  readonly verified?: Verified | undefined
  /** A live import can be taken back even now. */
  readonly isReversible?: boolean | undefined
  readonly stepCount: number
  /** The first of its steps in words, in order. */
  readonly steps: readonly Message[]
}
