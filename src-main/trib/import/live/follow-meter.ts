import type { TribListener } from '../../event.ts'

const SAY_EVERY_MS = 5000

export interface CaughtUp {
  readonly keyCount: number
  /** All changes that were ever told. */
  readonly toldCount: number
  readonly waitingCount: number
  /** When the first of the changes was told that are copied now; undefined if there were none. */
  readonly sinceMs: number | undefined
}

/** Reports how the cluster follows its source: at once, and then every few seconds. */
export class FollowMeter {
  private readonly onEvent: TribListener
  private saidAtMs = -Infinity
  private toldBefore = 0
  private greatestLagMs = 0

  constructor(onEvent: TribListener) {
    this.onEvent = onEvent
  }

  caughtUp({ keyCount, toldCount, waitingCount, sinceMs }: CaughtUp): void {
    const now = performance.now()
    if (sinceMs !== undefined) this.greatestLagMs = Math.max(this.greatestLagMs, now - sinceMs)
    const elapsedMs = now - this.saidAtMs
    if (elapsedMs < SAY_EVERY_MS) return
    const changesPerSecond = elapsedMs === Infinity ? 0 : Math.round(((toldCount - this.toldBefore) * 1000) / elapsedMs)
    this.onEvent({
      kind: 'following',
      keyCount,
      changesPerSecond,
      waitingCount,
      behindMs: Math.round(this.greatestLagMs),
    })
    this.saidAtMs = now
    this.toldBefore = toldCount
    this.greatestLagMs = 0
  }
}
