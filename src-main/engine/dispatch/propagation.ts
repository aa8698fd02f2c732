import type { Bytes } from '../../shared/bytes.ts'

const MULTI: readonly Bytes[] = ['MULTI']
const EXEC: readonly Bytes[] = ['EXEC']

/** Where a change goes. A script can choose (redis.set_repl); all other changes go everywhere. */
export interface Destinations {
  readonly replicas: boolean
  readonly appendOnlyFile: boolean
}

export const EVERYWHERE: Destinations = { replicas: true, appendOnlyFile: true }

type Send = (dbIndex: number, args: readonly Bytes[], to: Destinations) => void

/**
 * Collects the changes of one request and sends them when the outermost command is done. Several changes are sent as one transaction, so
 * that replicas never show a state in between (propagatePendingCommands in server.c).
 */
export class Propagation {
  /** Counts changes to any database. The dispatcher compares it before and after a command (server.dirty). */
  dirty = 0
  private depth = 0
  private isScattered = false
  private pending: { readonly dbIndex: number; readonly args: readonly Bytes[]; readonly to: Destinations }[] = []
  private readonly send: Send

  /** `send` puts one command into the replication stream and the append-only file, or into one of them. */
  constructor(send: Send) {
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
    const isTransaction = commands.length > 1 && !this.isScattered
    if (isTransaction) this.send(commands[0]!.dbIndex, MULTI, EVERYWHERE)
    for (const { dbIndex, args, to } of commands) this.send(dbIndex, args, to)
    if (isTransaction) this.send(commands.at(-1)!.dbIndex, EXEC, EVERYWHERE)
  }
}
