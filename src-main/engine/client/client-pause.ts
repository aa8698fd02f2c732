import type { AnyCommand } from '../commands/any-command.ts'
import { type Cancel, type Clock, LONGEST_TIMER_MS } from '../ports/clock.ts'
import type { Client } from './client.ts'
import { least } from '../../shared/extremes.ts'

/** What a pause holds back: commands that may write, or all. */
export type PauseMode = 'write' | 'all'

/** Who asked for a pause. Each one can only end its own (pause_purpose). */
export type PausePurpose = 'command' | 'failover' | 'shutdown' | 'start' | 'slot-migration' | 'migrate'

interface Pause {
  readonly mode: PauseMode
  readonly endsAtMs: number
}

/** CLIENT PAUSE and the node's own pauses. Commands that arrive during a pause wait in order and run when all pauses are over. */
export class ClientPause {
  private mode: PauseMode | undefined
  private readonly pauses = new Map<PausePurpose, Pause>()
  private cancelTimer: Cancel | undefined
  private held: { readonly client: Client; readonly run: () => void; readonly resume: () => void }[] = []
  private readonly waiting: (() => void)[] = []
  private readonly clock: Clock
  private readonly onChange: (isActive: boolean) => void

  /** `onChange` is told whether a pause is active, before any held command runs. */
  constructor(clock: Clock, onChange: (isActive: boolean) => void = () => undefined) {
    this.clock = clock
    this.onChange = onChange
  }

  get isActive(): boolean {
    return this.mode !== undefined
  }

  hasOtherThan(purpose: PausePurpose): boolean {
    return this.pauses.size > Number(this.pauses.has(purpose))
  }

  /** Resolves when a pause next starts or ends. */
  changed(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve))
  }

  /** Starts a pause, or extends the one of the same purpose: it never gets weaker or shorter (pauseClients). */
  start(mode: PauseMode, durationMs: number, purpose: PausePurpose = 'command'): void {
    const before = this.pauses.get(purpose)
    const endsAtMs = Math.max(before?.endsAtMs ?? 0, this.clock.nowMs() + durationMs)
    this.pauses.set(purpose, { mode: before?.mode === 'all' ? 'all' : mode, endsAtMs })
    this.review()
  }

  /** Whether a command must wait. Replicas and the primary are never paused. */
  mustHold(client: Client, spec: AnyCommand): boolean {
    if (this.mode === undefined || client.replica !== undefined) return false
    if (this.mode === 'all') return true
    // Even a script that only reads could run for longer than the transfer may wait, or see its key go.
    if (this.pauses.has('migrate') && runsScript(client, spec)) return true
    return (
      spec.flags.includes('write') ||
      spec.flags.includes('may_replicate') ||
      (spec.name === 'exec' && hasQueuedWrite(client))
    )
  }

  /** Holds a command, and leaves its client's further requests unread. `run` runs the command later. */
  hold(client: Client, run: () => void): void {
    const isAtomic = [...this.pauses.keys()].every((purpose) => purpose === 'migrate' || purpose === 'start')
    this.held.push({ client, run, resume: client.suspend({ isAtomic }) })
  }

  /** Ends the pause of one purpose. If it was the last one, runs the held commands. */
  end(purpose: PausePurpose = 'command'): void {
    if (this.pauses.delete(purpose)) this.review()
  }

  /** The client has left: drops its held command. */
  forget(client: Client): void {
    if (this.held.length > 0) this.held = this.held.filter((waiting) => waiting.client !== client)
  }

  /** The node stops: drops all held commands. */
  close(): void {
    this.cancelTimer?.()
    this.held = []
  }

  /** Removes expired pauses, then applies the remaining ones or, if there are none, runs the held commands. */
  private review(): void {
    const nowMs = this.clock.nowMs()
    for (const [purpose, { endsAtMs }] of this.pauses) if (endsAtMs <= nowMs) this.pauses.delete(purpose)
    const left = [...this.pauses.values()]
    this.mode = left.some(({ mode }) => mode === 'all') ? 'all' : left[0]?.mode
    this.onChange(this.isActive)
    for (const wake of this.waiting.splice(0)) wake()
    this.cancelTimer?.()
    this.cancelTimer = undefined
    // Not inside the command that ends the pause: what they write would be passed on only after it, too late for a WAIT behind them.
    if (left.length === 0) return queueMicrotask(() => this.release())
    // Timers only take 31 bits of milliseconds. If a pause is longer, the timer just calls this again.
    const nextMs = least(left.map(({ endsAtMs }) => endsAtMs)) - nowMs
    this.cancelTimer = this.clock.setTimeout(() => this.review(), Math.min(nextMs, LONGEST_TIMER_MS))
  }

  private release(): void {
    const { held } = this
    this.held = []
    for (const { client, run, resume } of held) {
      // An earlier one may have closed it, with CLIENT KILL or ACL DELUSER.
      if (!client.isGone) run()
      resume()
      client.scheduleFlush()
    }
  }
}

function runsScript(client: Client, spec: AnyCommand): boolean {
  const specs = spec.name === 'exec' ? (client.transaction?.queue.map((queued) => queued.spec) ?? []) : [spec]
  return specs.some(({ name }) => name.startsWith('eval') || name.startsWith('fcall'))
}

function hasQueuedWrite(client: Client): boolean {
  return (
    client.transaction?.queue.some(({ flags }) => flags.includes('write') || flags.includes('may_replicate')) ?? false
  )
}
