/** What is wrong with the way from one node to another, by their client ports. The way back has an entry of its own. */
export interface FaultyLink {
  readonly from: number
  readonly to: number
  readonly isCut: boolean
  readonly delayMs: number
  readonly lossPercent: number
}

/** The faults that last until they are healed. Whether a node runs is part of its own state. */
export interface StandingFaults {
  readonly links: readonly FaultyLink[]
  readonly fullDisks: readonly number[]
  readonly clocks: readonly { readonly port: number; readonly offsetMs: number }[]
}

export const NO_FAULTS: StandingFaults = { links: [], fullDisks: [], clocks: [] }
