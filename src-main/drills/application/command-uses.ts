import { greatest } from '../../shared/extremes.ts'

/** A client may need another try, as after NOSCRIPT. */
const LEAST_FAILURES = 2
/** Less than this may be the application's start. */
const LEAST_REGULAR = { count: 3, spanMs: 1000 }
/** A regular command is awaited for so many of its turns. */
const REGULAR_RETURNS = 10
const NEVER_USUAL = /^(NOSCRIPT|CLUSTERDOWN|TRYAGAIN|LOADING|READONLY|MASTERDOWN|NOAUTH|NOPERM|ERR Function not found)/
/** What follows may name a key. */
const ERROR_KIND_CHARS = 20
const MAX_TURN_MS = 3000
/** A worker that goes through the shards may have used none of them regularly. */
const ANY_SHARD = {}
/** One that has left out so many turns before the first step has ended by itself. */
const ENDED_TURNS = 3

export interface UsedCommand {
  readonly name: string
  readonly mayBlock: boolean
}

/** One command at one shard. */
interface Use extends UsedCommand {
  readonly firstAtMs: number
  successCount: number
  succeededAtMs: number
  /** Between two successes before the first step, as between the batches of a worker. */
  longestGapMs: number
  /** Since its last success. */
  failureCount: number
  failedAtMs: number
}

/** What has become of each command that has worked at a shard. The application's other commands would hide that one of them no longer does. */
export class CommandUses {
  readonly #byShard = new Map<object, Map<string, Use>>()
  /** Commands with the errors that they got before any fault, as a rate limiter's script may. Such an error is their answer. */
  readonly #usualErrors = new Set<string>()
  #firstStepAtMs: number | undefined

  stepBegins(nowMs: number): void {
    this.#firstStepAtMs ??= nowMs
  }

  succeeded(shard: object, command: UsedCommand, nowMs: number): void {
    for (const use of [this.#useOf(shard, command, nowMs), this.#useOf(ANY_SHARD, command, nowMs)]) {
      if (this.#firstStepAtMs === undefined && use.successCount > 0)
        use.longestGapMs = Math.max(use.longestGapMs, nowMs - use.succeededAtMs)
      use.successCount++
      use.succeededAtMs = nowMs
      use.failureCount = 0
    }
  }

  /** @param error undefined if there was no reply */
  refused(shard: object, command: UsedCommand, error: string | undefined, nowMs: number): void {
    if (error === undefined || NEVER_USUAL.test(error)) return this.failed(shard, command, nowMs)
    const kind = `${command.name} ${error.replaceAll(/\d+/g, '').slice(0, ERROR_KIND_CHARS)}`
    if (this.#firstStepAtMs === undefined && this.#hasWorked(command)) this.#usualErrors.add(kind)
    if (this.#usualErrors.has(kind)) this.succeeded(shard, command, nowMs)
    else this.failed(shard, command, nowMs)
  }

  /** A blocking command may have been at work without an answer yet. */
  failed(shard: object, command: UsedCommand, nowMs: number): void {
    if (!command.mayBlock && !this.#hasWorked(command)) return
    const use = this.#useOf(shard, command, nowMs)
    use.failureCount++
    use.failedAtMs = nowMs
  }

  /** Whether the last try of any has failed. */
  get hasOpenFailure(): boolean {
    return this.#namesOf(({ failureCount }) => failureCount > 0).length > 0
  }

  failingSince(sinceMs: number): string[] {
    return this.#namesOf(({ failureCount, failedAtMs }) => failureCount >= LEAST_FAILURES && failedAtMs > sinceMs)
  }

  /** Those that were sent all the time, or in which a worker waited, and that have not succeeded since. */
  missingSince(sinceMs: number): string[] {
    return this.#namesOf(
      (use) => use.succeededAtMs <= sinceMs && ((use.mayBlock && use.failureCount > 0) || this.#wasRegular(use)),
    )
  }

  /** For how long to wait until the slowest regular command can be called missing. */
  get returnTimeoutMs(): number {
    return REGULAR_RETURNS * greatest([0, ...this.#uses.filter((use) => this.#wasRegular(use)).map(turnMsOf)])
  }

  #hasWorked({ name }: UsedCommand): boolean {
    return this.#byShard.get(ANY_SHARD)?.has(name) === true
  }

  #wasRegular(use: Use): boolean {
    const { firstAtMs, succeededAtMs, successCount } = use
    return (
      successCount >= LEAST_REGULAR.count &&
      succeededAtMs - firstAtMs >= LEAST_REGULAR.spanMs &&
      turnMsOf(use) <= MAX_TURN_MS &&
      succeededAtMs + ENDED_TURNS * turnMsOf(use) >= (this.#firstStepAtMs ?? Infinity)
    )
  }

  #useOf(shard: object, { name, mayBlock }: UsedCommand, nowMs: number): Use {
    if (!this.#byShard.has(shard)) this.#byShard.set(shard, new Map())
    const uses = this.#byShard.get(shard)!
    if (!uses.has(name))
      uses.set(name, {
        name,
        mayBlock,
        firstAtMs: nowMs,
        successCount: 0,
        succeededAtMs: 0,
        longestGapMs: 0,
        failureCount: 0,
        failedAtMs: 0,
      })
    return uses.get(name)!
  }

  get #uses(): Use[] {
    return [...this.#byShard.values()].flatMap((byName) => [...byName.values()])
  }

  #namesOf(test: (use: Use) => boolean): string[] {
    return [...new Set(this.#uses.filter(test).map(({ name }) => name))]
  }
}

function turnMsOf({ firstAtMs, succeededAtMs, successCount, longestGapMs }: Use): number {
  return Math.max((succeededAtMs - firstAtMs) / successCount, Math.min(longestGapMs, MAX_TURN_MS))
}
