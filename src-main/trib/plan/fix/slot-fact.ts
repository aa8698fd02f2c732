import type { Message } from '../../../shared/message.ts'
import type { Step } from '../step.ts'

/** What one primary says about one slot. */
export interface SlotFact {
  readonly nodeId: string
  /** `host:port` */
  readonly name: string
  readonly owns: boolean
  readonly keyCount: number
  readonly migratingTo?: string | undefined
  readonly importingFrom?: string | undefined
}

/** One repair: what was found, what it means, what will be done, and what may go wrong. */
export interface Repair {
  readonly slots: readonly number[]
  /** In redis-cli's own words, if it has any for this. */
  readonly lines: readonly string[]
  readonly why: Message
  readonly risk: Message
  readonly steps: readonly Step[]
}
