/** How long one MIGRATE may block its source and target. Clients of both wait meanwhile. */
const TARGET_MS = 15
const FIRST_KEYS = 128
const MAX_KEYS = 1000
/** Smaller batches of ordinary keys gain nothing: what they cost is the round trip. */
const MIN_KEYS = 100
/** If so few keys take longer than this, their values must be large. */
const LARGE_VALUES_MS = 150
/** The lowest cost seen is raised by this factor with every batch, in case the keys get larger. */
const FORGETTING = 1.1

/**
 * Chooses how many keys go into the next MIGRATE: as many as should take TARGET_MS, but at most twice as many as before. What counts is the
 * lowest cost per key seen lately. A busy machine adds waiting time to every batch; if that counted as the keys' own cost, batches would
 * shrink until they were nothing but waiting.
 */
export class BatchSize {
  private keys: number
  private keyMs = Infinity
  private readonly fixed: boolean

  constructor(fixedKeys: number | undefined) {
    this.fixed = fixedKeys !== undefined
    this.keys = fixedKeys ?? FIRST_KEYS
  }

  get current(): number {
    return this.keys
  }

  /** @param tookMs from sending to the reply */
  learn(keyCount: number, tookMs: number): void {
    if (this.fixed || keyCount === 0) return
    this.keyMs = Math.min(this.keyMs * FORGETTING, Math.max(tookMs, 0.1) / keyCount)
    const fitting = Math.floor(TARGET_MS / this.keyMs)
    const least = tookMs > LARGE_VALUES_MS ? 1 : MIN_KEYS
    this.keys = Math.max(least, Math.min(fitting, this.keys * 2, MAX_KEYS))
  }
}
