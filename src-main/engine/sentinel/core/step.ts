import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { LogLevel } from '../../log.ts'
import type { Random } from '../../ports/random.ts'
import type { ConnectionEffect, ObserverEffect, ScriptEffect, SentinelEffect } from './effects.ts'
import { savedSettings } from './saved-settings.ts'
import type { SentinelState } from './state.ts'

/** One step of the core in progress: the state it changes, the moment it runs at, and the effects gathered so far. */
export class Step {
  readonly state: SentinelState
  readonly nowMs: number
  readonly random: Random
  readonly #connections: ConnectionEffect[] = []
  readonly #scripts: ScriptEffect[] = []
  readonly #observers: ObserverEffect[] = []
  readonly #asked = new Set<Bytes>()
  #mustSave = false
  #hasCrashed = false

  constructor(state: SentinelState, nowMs: number, random: Random) {
    this.state = state
    this.nowMs = nowMs
    this.random = random
  }

  /** Saves the state as it is at the end of the step (sentinelFlushConfig). */
  save(): void {
    this.#mustSave ||= !this.#hasCrashed
  }

  connection(effect: ConnectionEffect): void {
    if (!this.#hasCrashed) this.#connections.push(effect)
  }

  resolve(hostname: Bytes): void {
    if (this.#asked.has(asciiLower(hostname))) return
    this.#asked.add(asciiLower(hostname))
    this.connection({ kind: 'resolve', hostname })
  }

  script(effect: ScriptEffect): void {
    if (!this.#hasCrashed) this.#scripts.push(effect)
  }

  log(level: LogLevel, message: Bytes, atMs?: number): void {
    if (!this.#hasCrashed) this.#observers.push({ kind: 'log', level, message, atMs })
  }

  event(level: LogLevel, type: Bytes, text: Bytes): void {
    if (!this.#hasCrashed) this.#observers.push({ kind: 'event', level, type, text })
  }

  /** Ends the sentinel here, as a crash would: what the rest of the step does has no effect. */
  crash(): void {
    this.log('warning', 'Sentinel CRASH because of SENTINEL simulate-failure')
    if (!this.#hasCrashed) this.#observers.push({ kind: 'crash' })
    this.#hasCrashed = true
  }

  /** In the order they must be carried out: persist, then send, then run scripts, then tell observers. */
  effects(): SentinelEffect[] {
    const persist = this.#mustSave ? [{ kind: 'persist' as const, settings: savedSettings(this.state) }] : []
    return [...persist, ...this.#connections, ...this.#scripts, ...this.#observers]
  }
}
