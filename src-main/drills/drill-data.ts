import type { Fault } from '../sandbox/faults/fault-data.ts'
import type { Message } from '../shared/message.ts'

/* Drills and experiments, as plain data. Each runs on a sandbox of its own. Nodes are named by their client ports. */

export type RunEngine = 'embedded' | 'redis-server' | 'valkey-server'

/** A text of a drill's file. Chinese readers get `en` if there is no `zh`. */
export interface Words {
  readonly en: string
  readonly zh?: string | undefined
}

/* The failover stopwatch */

export const STOPWATCH_MARKS = ['suspected', 'failed', 'asked', 'voted', 'promoted', 'written'] as const
/**
 * suspected: the first node says PFAIL. failed: the first says FAIL. asked: a replica asks for votes. voted: it has those of a majority.
 * promoted: it is the primary. written: it has accepted a write.
 */
export type StopwatchMark = (typeof STOPWATCH_MARKS)[number]

export interface Span {
  readonly leastMs: number
  readonly mostMs: number
}

export interface StopwatchReading {
  readonly nodeTimeoutMs: number
  readonly lostPort: number
  readonly successorPort: number | undefined
  /** Milliseconds after the fault. A mark is missing until it has been seen. */
  readonly marksMs: Readonly<Partial<Record<StopwatchMark, number>>>
  /** When the protocol's rules expect each mark. */
  readonly predictedMs: Readonly<Record<StopwatchMark, Span>>
  readonly votes: number
  readonly votesNeeded: number
  /** From the fault until a write was accepted again. */
  readonly withoutServiceMs: number | undefined
  /** The longest time between two looks at a node. A mark may be that much too late. */
  readonly resolutionMs: number
}

/* The write-loss experiment */

export const LOSS_FAULTS = ['kill', 'minority-cut', 'slow-replica', 'restart-empty'] as const
/** slow-replica: the link to the replica is slow, and then the primary is killed. restart-empty: it is back without keys before anyone notices. */
export type LossFault = (typeof LOSS_FAULTS)[number]

/**
 * not-replicated: the primary failed before the write had reached its replica. minority: the primary was cut off and had not noticed yet.
 * stale-route: it was back and had not heard yet that it was replaced. restarted-empty: its replica copied its empty dataset.
 * unexplained: none of these, which would be a fault of the server.
 */
export type LossWindow = 'not-replicated' | 'minority' | 'stale-route' | 'restarted-empty' | 'unexplained'

/** The writes to the hit shard that were answered or given up within one stretch of time. */
export interface WriteStretch {
  /** Milliseconds after the fault; negative before it. */
  readonly fromMs: number
  readonly acknowledged: number
  /** Acknowledged, and gone in the end. 0 until the keys have been read back. */
  readonly lost: number
  /** Refused, unanswered, or not confirmed by WAIT. The writer knows that it can't count on these. */
  readonly failed: number
}

export interface LostWrite {
  readonly key: string
  readonly value: string
  readonly port: number
  readonly atMs: number
  readonly window: LossWindow
}

export interface WriteLossReport {
  readonly stretchMs: number
  readonly stretches: readonly WriteStretch[]
  /** What happened when, in milliseconds after the fault. */
  readonly moments: readonly {
    readonly what: 'slowed' | 'fault' | 'refusing' | 'promoted' | 'healed'
    readonly atMs: number
  }[]
  /** On all shards. */
  readonly acknowledged: number
  readonly failed: number
  /** Undefined until the keys have been read back. */
  readonly outcome: WriteLossOutcome | undefined
}

export interface WriteLossOutcome {
  readonly lost: number
  /** Failed for the writer, but there in the end. */
  readonly failedButKept: number
  /** The windows that the fault opened, also those without a loss, and `unexplained` if a loss fits none. */
  readonly windows: readonly {
    readonly window: LossWindow
    readonly fromMs: number
    readonly toMs: number
    readonly lost: number
  }[]
  /** The first and the last few of each window. */
  readonly examples: readonly LostWrite[]
}

/* The resharding experiment */

/** How the example client takes MOVED. learns: it corrects that slot in its table. reloads: it fetches the whole table. forgets: it only follows. */
export const CLIENT_HABITS = ['learns', 'reloads', 'forgets'] as const
export type ClientHabit = (typeof CLIENT_HABITS)[number]

export interface ClientFigures {
  readonly operations: number
  readonly errors: number
  readonly moved: number
  readonly ask: number
  readonly p50Ms: number
  readonly p99Ms: number
  readonly mostMs: number
}

export type ReshardingPhase = 'before' | 'moving' | 'after'

export interface ReshardingReport {
  readonly stretchMs: number
  readonly stretches: readonly (ClientFigures & {
    readonly fromMs: number
    readonly phase: ReshardingPhase
    readonly slotsMoved: number
  })[]
  readonly phases: Readonly<Partial<Record<ReshardingPhase, ClientFigures & { readonly durationMs: number }>>>
  readonly slotsMoved: number
  readonly slotCount: number
  /** Each error's first word, with how often it came. */
  readonly errorKinds: Readonly<Record<string, number>>
  /** Keys whose value is not what the client was last told; undefined until they have been read back. */
  readonly wrongKeys: number | undefined
}

/* Drills */

/** What a step does besides faults. */
export type Operation =
  /** Starts to move slots. The drill goes on meanwhile. */
  | { readonly kind: 'reshard'; readonly from: number; readonly to: number; readonly slotCount: number }
  /** Brings the reshard to its end, or repairs what it left if it was stopped. */
  | { readonly kind: 'finish-reshard' }
  /** CLUSTER FAILOVER on this replica. */
  | { readonly kind: 'failover'; readonly port: number }
  | { readonly kind: 'wait'; readonly forMs: number }

export type Expectation =
  /** Each shard accepts a write. */
  | { readonly kind: 'serves'; readonly withinMs: number }
  /** This node refuses writes to its own slots. */
  | { readonly kind: 'refuses'; readonly port: number; readonly withinMs: number }
  | { readonly kind: 'role'; readonly port: number; readonly role: 'primary' | 'replica'; readonly withinMs: number }
  /** All nodes run and agree, no slot is open, and every replica is in sync. */
  | { readonly kind: 'healthy'; readonly withinMs: number }
  /** Of the writes that were acknowledged since the drill began. */
  | { readonly kind: 'lost-writes'; readonly atMost: number }
  /** The longest time for which a shard accepted no write since the drill began. */
  | { readonly kind: 'outage'; readonly atMostMs: number }

export interface Check {
  readonly expectation: Expectation
  readonly status: 'ahead' | 'checking' | 'met' | 'missed'
  /** Milliseconds until it held, or the number of lost writes, or the longest outage. */
  readonly measured: number | undefined
}

export interface DrillStep {
  readonly say: Words | undefined
  readonly action: Fault | Operation | undefined
  /** due: the drill waits for the user to do it, or to ask for it. acting: it is being done, or its checks are running. */
  readonly status: 'ahead' | 'due' | 'acting' | 'done'
  readonly checks: readonly Check[]
}

/** The user's application in a drill. */
export interface ApplicationSettings {
  /** The first of the ports to which it connects; any free ones if it is left out. */
  readonly port?: number | undefined
  /** Answers with 2xx while the application is well. */
  readonly healthUrl?: string | undefined
}

export interface ApplicationCheck {
  readonly status: 'met' | 'missed'
  /** What was expected, and what was found. */
  readonly text: Message
  readonly result: Message
  /** Only if it was missed. */
  readonly advice?: Message | undefined
  /** The same in the code of the application's client library. */
  readonly setting?: string | undefined
}

/** What the application has sent and got since it started. Only commands with keys count. */
export interface ApplicationCounts {
  readonly answered: number
  readonly writesAcknowledged: number
  /** Commands that got an error other than a redirect, or no reply. Its client may have sent them again. */
  readonly failed: number
  readonly redirects: number
  readonly connections: number
  /** Lines of its output with the text that the user has given. */
  readonly errorLines: number | undefined
}

export interface ApplicationReport {
  /** Where it connects. */
  readonly addresses: readonly string[]
  readonly isAwaited: boolean
  /** As they name themselves. */
  readonly libraries: readonly string[]
  readonly counts: ApplicationCounts
  readonly checks: readonly ApplicationCheck[]
}

export interface DrillReport {
  readonly application?: ApplicationReport | undefined
  readonly title: Words
  readonly steps: readonly DrillStep[]
  readonly metCount: number
  readonly checkCount: number
  /** One for each primary that a step took away. */
  readonly stopwatches: readonly StopwatchReading[]
}

export interface DrillListing {
  readonly name: string
  readonly title: Words
  readonly about: Words | undefined
  readonly stepCount: number
  readonly yaml: string
}

/* Runs */

export type RunSettings = { readonly engine: RunEngine } &
  /** A guided drill waits at each fault and operation until the user has done it. Otherwise it does them itself. */
  (
    | {
        readonly kind: 'drill'
        readonly yaml: string
        readonly isGuided: boolean
        readonly application?: ApplicationSettings | undefined
        /** The nodes' first port, without an application. */ readonly port?: number | undefined
      }
    | { readonly kind: 'stopwatch'; readonly fault: 'kill' | 'pause' | 'cut'; readonly nodeTimeoutMs: number }
    /** `waitReplicas`: a write only counts as acknowledged once WAIT has confirmed it for so many replicas. */
    | {
        readonly kind: 'write-loss'
        readonly fault: LossFault
        readonly nodeTimeoutMs: number
        readonly waitReplicas: number
        readonly minReplicasToWrite: number
      }
    | {
        readonly kind: 'resharding'
        readonly slotCount: number
        readonly keyCount: number
        readonly habit: ClientHabit
      }
  )

export type RunReport =
  | ({ readonly kind: 'drill' } & DrillReport)
  | ({ readonly kind: 'stopwatch' } & StopwatchReading)
  | ({ readonly kind: 'write-loss' } & WriteLossReport)
  | ({ readonly kind: 'resharding' } & ReshardingReport)

export interface Run {
  readonly runId: string
  readonly settings: RunSettings
  /** starting: the sandbox is being started and filled. */
  readonly status: 'starting' | 'running' | 'done' | 'cancelled' | 'failed'
  /** Why it failed. */
  readonly reason: Message | undefined
  /** Its sandbox, for as long as that runs. */
  readonly sandboxId: string | undefined
  /** What has been seen so far. */
  readonly report: RunReport | undefined
}
