import type { Socket } from 'node:net'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Cancel, Clock } from '../../ports/clock.ts'
import { TargetConnection } from './target-connection.ts'

const MAX_KEPT = 64
const KEPT_IDLE_MS = 10_000
const SWEEP_MS = 1000

/**
 * Connections to servers that keys are migrated to. They are kept for ten seconds after use, because one reshard sends
 * thousands of MIGRATEs to the same few targets (cluster.c, migrateCachedSocket). A connection serves one MIGRATE at a
 * time.
 */
export class MigrationTargets {
  /**
   * Keys that a target may already have, while this node has not yet settled whether they are gone here. Until then
   * this node serves them. That includes clients that ask for a key that was just deleted here, because the target
   * might still have it.
   */
  readonly keysUnderWay = new Set<Bytes>()
  private readonly clock: Clock
  private readonly dial: (host: string, port: number) => Socket
  private readonly kept = new Map<string, TargetConnection>()
  /** For each target, the last in the queue of those that use it or wait for it. */
  private readonly lines = new Map<string, Promise<unknown>>()
  /** For each key, the last in the queue of those that move it or wait to do so. */
  private readonly keyLines = new Map<Bytes, Promise<unknown>>()
  private stopSweeping: Cancel | undefined

  constructor(clock: Clock, dial: (host: string, port: number) => Socket) {
    this.clock = clock
    this.dial = dial
  }

  /**
   * Runs `use` when it is its turn to use a target and to move these keys. Redis runs one MIGRATE after the other; two at once could leave a key at
   * two targets.
   */
  async inTurn<T>(host: string, port: number, keys: readonly Bytes[], use: () => Promise<T>): Promise<T> {
    const name = `${host}:${port}`
    const turn = Promise.all(new Set([this.lines.get(name), ...keys.map((key) => this.keyLines.get(key))])).then(use)
    // The next in the queue waits for our end, whether we succeed or fail.
    const line = turn.then(
      () => undefined,
      () => undefined,
    )
    this.lines.set(name, line)
    for (const key of keys) this.keyLines.set(key, line)
    try {
      return await turn
    } finally {
      if (this.lines.get(name) === line) this.lines.delete(name)
      for (const key of keys) if (this.keyLines.get(key) === line) this.keyLines.delete(key)
    }
  }

  /** An open connection to a target, kept or new. @throws TransferError if none can be opened */
  async connection(host: string, port: number, timeoutMs: number): Promise<TargetConnection> {
    const name = `${host}:${port}`
    const known = this.kept.get(name)
    if (known?.isUsable === true) return known
    const connection = await TargetConnection.open(this.dial(host, port), this.clock, timeoutMs)
    this.makeRoom()
    this.kept.set(name, connection)
    this.stopSweeping ??= this.clock.setInterval(() => this.sweep(), SWEEP_MS)
    return connection
  }

  /** Connections kept open for the next migration. */
  get openCount(): number {
    return this.kept.size
  }

  /** Closes the connection to a target because it is broken or out of step. */
  drop(host: string, port: number): void {
    const name = `${host}:${port}`
    this.kept.get(name)?.close()
    this.kept.delete(name)
  }

  close(): void {
    this.stopSweeping?.()
    this.stopSweeping = undefined
    for (const connection of this.kept.values()) connection.close()
    this.kept.clear()
  }

  private makeRoom(): void {
    if (this.kept.size < MAX_KEPT) return
    const [oldest] = [...this.kept].sort(([, a], [, b]) => a.lastUsedAtMs - b.lastUsedAtMs)[0]!
    this.kept.get(oldest)!.close()
    this.kept.delete(oldest)
  }

  private sweep(): void {
    const nowMs = this.clock.monotonicMs()
    for (const [name, connection] of this.kept) {
      if (this.lines.has(name) || (connection.isUsable && nowMs - connection.lastUsedAtMs <= KEPT_IDLE_MS)) continue
      connection.close()
      this.kept.delete(name)
    }
    if (this.kept.size > 0) return
    this.stopSweeping?.()
    this.stopSweeping = undefined
  }
}
