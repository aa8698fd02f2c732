import type { Bytes } from '../../shared/bytes.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { changesFieldExpiry, expiriesAfter } from '../replication/expiries-after-exec.ts'

const MULTI: readonly Bytes[] = ['MULTI']
const EXEC: readonly Bytes[] = ['EXEC']
/** In place of a database's index: the command needs no SELECT before it. */
const ANY_DATABASE = -1

/** Where a change goes. A script can choose (redis.set_repl); all other changes go everywhere. */
export interface Destinations {
  readonly replicas: boolean
  readonly appendOnlyFile: boolean
}

export const EVERYWHERE: Destinations = { replicas: true, appendOnlyFile: true }
const TO_REPLICAS: Destinations = { replicas: true, appendOnlyFile: false }
const TO_FILE: Destinations = { replicas: false, appendOnlyFile: true }

interface Change {
  readonly dbIndex: number
  readonly args: readonly Bytes[]
  readonly to: Destinations
}

type Send = (dbIndex: number, args: readonly Bytes[], to: Destinations) => void

/**
 * Collects the changes of one request and sends them when the outermost command is done. Several changes are sent as one transaction, so
 * that replicas never show a state in between (propagatePendingCommands in server.c).
 */
export class Propagation {
  /** Counts changes to any database. The dispatcher compares it before and after a command (server.dirty). */
  dirty = 0
  /** Rises whenever changes are sent. */
  sentCount = 0
  private depth = 0
  private isScattered = false
  private pending: Change[] = []
  private readonly send: Send
  private readonly databases: () => readonly Keyspace[]

  /** `send` puts one command into the replication stream and the append-only file, or into one of them. */
  constructor(send: Send, databases: () => readonly Keyspace[]) {
    this.databases = databases
    this.send = send
  }

  /** True inside a command: changes are collected and sent with it. */
  get isGathering(): boolean {
    return this.depth > 0
  }

  /** True inside a command of a transaction or script. Changes of its earlier commands may not have been sent yet. */
  get isNested(): boolean {
    return this.depth > 1
  }

  /** Starts a command. `isScattered`: it changes keys that nobody named, so its changes are not sent as a transaction (propagate_no_multi). */
  enter(isScattered = false): void {
    if (this.depth === 0) this.isScattered = isScattered
    this.depth++
  }

  /** Ends a command. `commands` is what replicas should get for it. */
  leave(dbIndex: number, commands: readonly (readonly Bytes[])[], to = EVERYWHERE): void {
    if (to.replicas || to.appendOnlyFile) for (const args of commands) this.pending.push({ dbIndex, args, to })
    this.depth--
    if (this.depth === 0) this.flush()
  }

  /** Ends a command that is sent to replicas unchanged. Most writes are their request's only change, and are sent directly. */
  leaveWith(dbIndex: number, args: readonly Bytes[], to = EVERYWHERE): void {
    if (this.depth > 1 || this.pending.length > 0) return this.leave(dbIndex, [args], to)
    this.depth--
    this.sentCount++
    this.send(dbIndex, args, to)
  }

  /** Adds a change that is not the command's own, such as the DEL of an expired key. It is sent before the command that found the key. */
  add(dbIndex: number, args: readonly Bytes[]): void {
    this.pending.push({ dbIndex, args, to: EVERYWHERE })
    if (this.depth === 0) this.flush()
  }

  private flush(): void {
    if (this.pending.length === 0) return
    const commands = this.pending
    this.pending = []
    this.sentCount++
    if (commands.length === 1 || this.isScattered || !commands.some(changesFieldExpiry))
      return this.sendTogether(commands, EVERYWHERE)
    const [forFile, forReplicas] = [
      commands.filter(({ to }) => to.appendOnlyFile),
      commands.filter(({ to }) => to.replicas),
    ]
    this.sendTogether(forFile, TO_FILE)
    this.sendTogether(
      forReplicas.filter((change) => !changesFieldExpiry(change)),
      TO_REPLICAS,
    )
    for (const { dbIndex, args } of expiriesAfter(forReplicas, this.databases())) this.send(dbIndex, args, TO_REPLICAS)
  }

  private sendTogether(commands: readonly Change[], only: Destinations): void {
    const isTransaction = commands.length > 1 && !this.isScattered
    if (isTransaction) this.send(ANY_DATABASE, MULTI, only)
    for (const { dbIndex, args, to } of commands) this.send(dbIndex, args, only === EVERYWHERE ? to : only)
    if (isTransaction) this.send(ANY_DATABASE, EXEC, only)
  }
}
