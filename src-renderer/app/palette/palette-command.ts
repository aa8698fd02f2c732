import type { IconName } from '../../ui/icons.ts'

export interface PaletteCommand {
  readonly name: string
  readonly icon: IconName
  /** In place of the icon, for what belongs to a shard. */
  readonly shard?: {
    readonly letter: string | undefined
    readonly colorIndex: number | undefined
    readonly hollow: boolean
  }
  /** A few words beside the name. */
  readonly note?: string
  readonly keys?: string
  /** Other words by which it is found. Not shown. */
  readonly words?: readonly string[]
  /** Found after other commands that match. */
  readonly isAside?: boolean
  run(): void
}

/** What the palette asks when a command needs one more thing. */
export interface Question {
  readonly title: string
  readonly placeholder: string
  readonly answers: readonly PaletteCommand[]
  /** Makes an answer of what the user has typed. */
  readonly read?: (typed: string) => PaletteCommand | undefined
  /** Shown while there is no answer. */
  readonly none: string
  readonly hint?: string
}
