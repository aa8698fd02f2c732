import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { Value } from '../keyspace/value.ts'
import { type Cancel, type Clock, LONGEST_TIMER_MS } from '../ports/clock.ts'
import { ReplyError } from '../reply-error.ts'
import { type BlockingWait, awaitedTypeOf } from './blocking-wait.ts'
import { ReadyKeys } from './ready-keys.ts'
import { WaitingLines } from './waiting-lines.ts'

/** What blocked clients are told when their node becomes a replica. Then their connections are closed. */
const ROLE_CHANGED = 'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)'

export interface BlockedClientsDeps {
  readonly clock: Clock
  readonly databases: readonly Keyspace[]
  /** Runs `serve` as a separate command of this client: its changes go to replicas, and an error it throws becomes the reply. */
  asCommand(client: Client, serve: () => void): void
  /** Runs the client's blocking command again. */
  retry(client: Client, args: readonly Bytes[]): void
  /** Runs a function after pending input and output were handled (setImmediate). */
  soon(run: () => void): void
}

interface BlockedClient {
  readonly client: Client
  readonly dbIndex: number
  readonly wait: BlockingWait
  readonly resume: () => void
  /** On the monotonic clock. */
  readonly endsAtMs: number
  cancelTimer: Cancel | undefined
}

/**
 * The clients that wait in a blocking command. Those that wait for a key to get an element are served in order of arrival, after the whole
 * command or transaction that made the key ready (blocked.c, handleClientsBlockedOnKeys).
 */
export class BlockedClients {
  private readonly deps: BlockedClientsDeps
  private readonly blocked = new Map<Client, BlockedClient>()
  private readonly lines = new WaitingLines<BlockedClient>()
  private readonly ready = new ReadyKeys()
  /** Clients that were served or refused, and whose next requests are about to be read. */
  private leaving: BlockedClient[] = []
  private isServing = false
  /** The client whose command runs again. If it blocks again, its timeout goes on. */
  private retried: BlockedClient | undefined

  constructor(deps: BlockedClientsDeps) {
    this.deps = deps
  }

  /** True while no client is blocked. Then changes of keys need no further check. */
  get isEmpty(): boolean {
    return this.blocked.size === 0
  }

  /** Clients that have their answer and no longer count as blocked, but whose next requests are not read yet. */
  get leavingCount(): number {
    return this.leaving.length
  }

  /** Blocked clients that have a timeout. */
  get timedCount(): number {
    return [...this.blocked.values()].filter(({ wait }) => wait.timeoutMs > 0).length
  }

  /** How many different keys clients wait for, of the waits that `counts` accepts. */
  keyCount(counts: (wait: BlockingWait) => boolean): number {
    const entries = [...this.blocked.values()].filter(({ wait }) => counts(wait))
    return new Set(entries.flatMap(({ dbIndex, wait }) => wait.keys.map((key) => `${dbIndex} ${key}`))).size
  }

  /** True if a client waits for a key that got a value. `serveReady` must then be called after the current command. */
  get hasReadyKeys(): boolean {
    return !this.ready.isEmpty
  }

  /** Blocks a client. Its requests stay unread until it is served, it times out, or `unblock` is called (blockForKeys). */
  block(client: Client, wait: BlockingWait): void {
    const entry: BlockedClient = {
      client,
      dbIndex: client.dbIndex,
      wait,
      resume: this.retried?.resume ?? client.suspend(),
      endsAtMs: this.retried?.endsAtMs ?? this.deps.clock.monotonicMs() + wait.timeoutMs,
      cancelTimer: undefined,
    }
    this.blocked.set(client, entry)
    this.lines.join(entry, entry.dbIndex, wait.keys)
    client.unblock = (how) => this.endWait(entry, how)
    if (wait.timeoutMs > 0) this.startTimer(entry)
  }

  /**
   * A key's value changed. Notes the key if a client waits for it, and the value is of a type clients can wait for, or a client must be told
   * that what it waited for is gone (signalKeyAsReady).
   */
  touched(dbIndex: number, key: Bytes): void {
    const line = this.lines.of(dbIndex, key)
    if (line === undefined) return
    // An expired key still counts: its DEL must come after the command that touched it.
    const value = this.deps.databases[dbIndex]!.slots.get(keySlot(key), key)
    if (awaitedTypeOf(value) !== undefined || [...line].some(({ wait }) => wait.endsWhenGone === true))
      this.ready.add(dbIndex, key)
  }

  /** A database got other keys. Clients may be waiting for some of them (scanDatabaseForReadyKeys). */
  databaseReplaced(dbIndex: number): void {
    for (const key of this.lines.keys(dbIndex)) this.touched(dbIndex, key)
  }

  /** Serves the clients whose keys became ready, then those whose keys became ready through that. */
  serveReady(): void {
    if (this.isServing) return
    this.isServing = true
    for (const { dbIndex, key } of this.ready.drain()) this.serveLine(dbIndex, key)
    this.isServing = false
  }

  /** Refuses all clients for which `refusalOf` returns an error: their slot is now served elsewhere (clusterRedirectBlockedClientIfNeeded). */
  refuseWhere(refusalOf: (client: Client, firstKey: Bytes) => Bytes | undefined): void {
    for (const entry of [...this.blocked.values()]) {
      const [firstKey] = entry.wait.keys
      const refusal = firstKey === undefined ? undefined : refusalOf(entry.client, firstKey)
      if (refusal !== undefined) this.refuse(entry, refusal)
    }
  }

  /** This node became a replica and can't serve anybody any more: closes the connections of all blocked clients (disconnectAllBlockedClients). */
  disconnectAll(): void {
    for (const entry of [...this.blocked.values()]) {
      this.refuse(entry, ROLE_CHANGED)
      entry.client.closeAfterReply = true
    }
  }

  /** The client has left. */
  forget(client: Client): void {
    const entry = this.blocked.get(client)
    if (entry !== undefined) this.remove(entry)
  }

  /** The node stops. Cancels all timers, which would keep the process alive. */
  close(): void {
    for (const entry of [...this.blocked.values()]) this.remove(entry)
  }

  private serveLine(dbIndex: number, key: Bytes): void {
    // A copy, because a client that blocks again joins the line at its end.
    for (const entry of [...(this.lines.of(dbIndex, key) ?? [])]) {
      if (this.blocked.get(entry.client) !== entry) continue
      const type = awaitedTypeOf(this.liveValue(dbIndex, key))
      if (type === entry.wait.type || entry.wait.endsWhenGone === true) this.retry(entry)
    }
  }

  /** An expired key counts as missing, but is not removed: no command is running whose change that would be (LOOKUP_NOEFFECTS). */
  private liveValue(dbIndex: number, key: Bytes): Value | undefined {
    const db = this.deps.databases[dbIndex]!
    return (db.expiresAtMs(key) ?? Infinity) > this.deps.clock.nowMs() ? db.slots.get(keySlot(key), key) : undefined
  }

  private retry(entry: BlockedClient): void {
    const { client, wait } = entry
    this.retried = entry
    this.answer(entry, () => this.deps.retry(client, wait.retryWith ?? client.blockedRequest!.args))
    this.retried = undefined
  }

  /** Ends a wait early (replyToBlockedClientTimedOut). */
  private endWait(entry: BlockedClient, how: 'timeout' | 'error'): void {
    if (how === 'error') return this.refuse(entry, 'UNBLOCKED client unblocked via CLIENT UNBLOCK')
    const { client, wait } = entry
    this.answer(entry, () => this.deps.asCommand(client, wait.answerTimeout ?? (() => client.reply.nilArray())))
  }

  private refuse(entry: BlockedClient, message: Bytes): void {
    this.answer(entry, () =>
      this.deps.asCommand(entry.client, () => {
        throw new ReplyError(message)
      }),
    )
  }

  /** Ends the wait and writes a reply, unless CLIENT REPLY OFF silences it (unblockClient). `write` may block the client again instead. */
  private answer(entry: BlockedClient, write: () => void): void {
    const { reply, replyMode } = entry.client
    const written = reply.length
    // Removed first, because a pop changes the key.
    this.remove(entry)
    write()
    if (this.blocked.has(entry.client)) return
    if (replyMode === 'off') reply.truncate(written)
    // The client's next requests are read after everything this turn still has to do (server.unblocked_clients).
    if (this.leaving.length === 0) this.deps.soon(() => this.letGo())
    this.leaving.push(entry)
  }

  private letGo(): void {
    const { leaving } = this
    this.leaving = []
    for (const { resume, client } of leaving) {
      resume()
      client.scheduleFlush()
    }
  }

  private remove(entry: BlockedClient): void {
    entry.cancelTimer?.()
    entry.wait.onEnd?.()
    this.blocked.delete(entry.client)
    this.lines.leave(entry, entry.dbIndex, entry.wait.keys)
    entry.client.unblock = undefined
  }

  private startTimer(entry: BlockedClient): void {
    const { clock } = this.deps
    const leftMs = Math.ceil(entry.endsAtMs - clock.monotonicMs())
    entry.cancelTimer = clock.setTimeout(
      () => (clock.monotonicMs() < entry.endsAtMs ? this.startTimer(entry) : this.endWait(entry, 'timeout')),
      Math.min(Math.max(leftMs, 0), LONGEST_TIMER_MS),
    )
  }
}
