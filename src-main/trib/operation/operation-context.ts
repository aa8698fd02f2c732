import type { TribListener, Verified } from '../event.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import type { MoveMeter } from '../mover/move-meter.ts'
import type { SlotRange } from '../../shared/slots.ts'
import type { PlannedNode } from '../plan/operation-plan.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import type { Step } from '../plan/step.ts'
import type { TribRefusal } from '../refusal.ts'
import type { NodeAccess } from '../../client/target.ts'
import type { Message } from '../../shared/message.ts'
import type { TribNode } from '../trib-node.ts'
import type { Expectation } from '../verify/expectation.ts'
import type { CopiedSlots, CopiesMark, JournalState } from './journal-record.ts'
import type { NodePool } from './node-pool.ts'

/** Restarts a node on its data, and resolves once it is started. @returns false if it is not the caller's to restart */
export type RestartNode = (node: PlannedNode) => Promise<boolean>

/** What a mover asks of the verification, which looks at the servers by itself. */
export interface MoveVerification {
  /** A few of these slots, with keys of every type. They go first, and alone, where the server deletes at the source by itself. */
  firstBatch(move: SlotMove): Promise<readonly number[]>
  /** Call it when slots have been handed over. @throws TribRefusal if keys of them are missing */
  afterBatch(move: SlotMove): Promise<void>
  /** @throws TribRefusal if keys were found missing, also by another move */
  refuseAfterLoss(): void
}

export interface OperationVerification extends MoveVerification {
  /** Whether a primary was restarted, flushed or replaced since the operation began. */
  readonly isDisturbed: boolean
  /** Compares everything, before a step that would make a loss worse. @throws TribRefusal KEYS_MISSING */
  refuseMissingKeys(): Promise<void>
  /** Call it before a restore or an import sends keys. @throws TribRefusal, ConnectFailure */
  expectArrivals(expectation: Expectation): Promise<void>
  /** Call it when they have been sent. @returns false if they could not be fully verified @throws TribRefusal KEYS_MISSING */
  checkArrivals(): Promise<boolean>
  /** For keys that had arrived, and are gone. Warns if they may have expired or been deleted. @throws TribRefusal KEYS_MISSING otherwise */
  refuseAbsent(text: Message): void
  /** Call it before and after work with a server outside the cluster. What that evicts meanwhile is reported. */
  watchServer(server: TribNode): Promise<void>
  /** @throws TribRefusal KEYS_MISSING if a node has evicted keys, and may not */
  refuseEvictions(): Promise<void>
  /** Warns, and keeps the operation from ending with `[OK]`. */
  doubt(text: Message): void
  /** The same, and a resume or rollback repeats it. */
  doubtForGood(text: Message): void
  readonly hasLastingDoubts: boolean
  /** Call it after the last step. @throws TribRefusal KEYS_MISSING */
  finish(): Promise<Verified>
}

/** What every step of an operation may use. */
export interface OperationContext {
  readonly nodes: NodePool
  readonly access: NodeAccess
  /** How to log in at the server that keys are imported from. Undefined if it needs no password. */
  readonly sourceAccess?: NodeAccess | undefined
  /** The same for the sentinels that watch it. */
  readonly sentinelAccess?: NodeAccess | undefined
  /** Asks the user whether a live import should switch over. Undefined if there is no way to ask. */
  readonly askSwitchOver?: (() => Promise<boolean | undefined>) | undefined
  readonly settings: MoveSettings
  readonly meter: MoveMeter
  readonly onEvent: TribListener
  readonly signal: AbortSignal | undefined
  /** By this name the operation is resumed or rolled back. Undefined for operations without a journal. */
  readonly operationId?: string | undefined
  /** Undefined if nobody but the user can restart nodes. */
  readonly restartNode?: RestartNode | undefined
  /** The user has said to go on although keys are missing. */
  readonly acceptsMissingKeys?: boolean | undefined
  /** Where values are saved that are deleted at a node and that no other node has. Undefined for operations without a journal. */
  readonly asideFolder?: string | undefined
  /** Undefined for operations that touch no key, or have no journal. */
  readonly verification?: OperationVerification | undefined
  /** By slot: why the preflight does not let it move as a whole. */
  readonly keyByKey?: ReadonlyMap<number, Message> | undefined
  /** For an import that is resumed or rolled back: the imports and restores since then. */
  readonly laterImports?: readonly JournalState[] | undefined
  /** For a new live import: earlier ones from the same server, whose copies it does not know. */
  readonly stoppedImportIds?: readonly string[] | undefined
  /** The replicas that are barred from elections while they move. */
  readonly electableIds?: readonly string[] | undefined
  /** Why no more slots may move at all. */
  readonly moveRefusal?: TribRefusal | undefined
}

export interface StepContext extends OperationContext {
  /** Slots of this step that an earlier process may have touched. */
  readonly touched: readonly SlotRange[]
  /** Copies that an earlier process may have left. */
  readonly copied: CopiedSlots | undefined
  /** Journals slots whose state is about to change, and which node gets copies of them. It is on disk when this returns. */
  readonly touch: (slots: readonly number[], copies?: CopiesMark) => void
  /** Journals that the copies of these slots have become the keys themselves, or are gone. */
  readonly noteOpened: (slots: readonly number[]) => void
}

/** How one kind of step is performed, checked and undone. Performing and undoing may be repeated after a crash at any point. */
export interface StepSpec<S extends Step> {
  perform(step: S, context: StepContext): Promise<void>
  /** What is still missing although the step was performed; undefined if nothing is. */
  lack?(step: S, context: StepContext): Promise<Message | undefined>
  /**
   * Finishes what the step left half done, before it is undone together with its neighbours.
   * @returns false if nothing was half done
   */
  settle?(step: S, context: StepContext): Promise<boolean>
  /** Undoes the step, as far as it was done. */
  undo(step: S, context: StepContext): Promise<void>
  /** Removes what was kept for resume and rollback. Called when the journal says that the whole operation is done. */
  ended?(step: S): void
}
