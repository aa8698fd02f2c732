import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { CommandTrace, NodeAddress, Topology } from '../../../src-main/contract/model.ts'

/** Everything by which a step can notice that it was done. */
export interface TrialFacts {
  readonly topology: Topology
  /** Commands typed in the page's terminals since the step began. */
  readonly traces: readonly CommandTrace[]
  /** A check of the cluster has reported since the step began. */
  readonly isChecked: boolean
  /** A plan is being carried out. */
  readonly isChanging: boolean
}

/** What the button of a step does where there is no command to type. */
export type StepAction =
  | { readonly kind: 'plan'; readonly wanted: CallArgument<'trib.plan'>['wanted'] }
  | { readonly kind: 'kill' | 'restart'; readonly port: number }
  | { readonly kind: 'grow' | 'check' }

/** What the texts of a step speak of. */
export interface StepNames {
  readonly node: string
  readonly other: string
  readonly slot: string
}

/** One thing to do, or to wait for. */
export interface Step<Id extends string> {
  /** What to do, by its name in the messages. */
  readonly id: Id
  readonly names?: Partial<StepNames>
  /** Where to type the command. */
  readonly at?: NodeAddress | undefined
  readonly command?: string | undefined
  /** The user has to complete the command before Enter. */
  readonly isOpenEnded?: boolean
  readonly action?: StepAction
  /** Servers that have to be started again. */
  readonly stopped?: readonly NodeAddress[]
  readonly isDone: (facts: TrialFacts) => boolean
}
