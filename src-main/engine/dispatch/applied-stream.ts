import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { Dispatcher } from './dispatcher.ts'
import { trimmedSlots } from './newer-forms.ts'

/** Runs commands that were accepted before, by the primary or for the append-only file. They run as one client, and nobody reads the replies. */
export class AppliedStream {
  private readonly client: Client
  private readonly databases: readonly Keyspace[]
  private readonly dispatcher: () => Dispatcher

  constructor(deps: { client: Client; databases: readonly Keyspace[]; dispatcher: () => Dispatcher }) {
    this.client = deps.client
    this.client.isPrimaryStream = true
    this.databases = deps.databases
    this.dispatcher = deps.dispatcher
  }

  fromDisk(dbIndex: number, args: readonly Bytes[]): void {
    this.select(dbIndex)
    this.dispatcher().applyFromDisk(this.client, args)
  }

  /**
   * Runs a command of the primary. The primary decides when keys expire, so its DEL must find keys that this node's clients no longer see.
   * @returns why the command could not be applied, else undefined.
   */
  fromPrimary(dbIndex: number, args: readonly Bytes[]): string | undefined {
    const trimmed = trimmedSlots(args)
    if (trimmed !== undefined) return this.flushSlots(trimmed)
    const db = this.select(dbIndex)
    db.seesExpired = true
    const problem = this.dispatcher().applyFromPrimary(this.client, args)
    db.seesExpired = false
    return problem
  }

  private flushSlots(slots: readonly number[]): string | undefined {
    for (const slot of slots) {
      const problem = this.fromPrimary(0, ['CLUSTER', 'FLUSHSLOT', String(slot)])
      if (problem !== undefined) return problem
    }
    return undefined
  }

  private select(dbIndex: number): Keyspace {
    const db = this.databases[dbIndex]!
    this.client.dbIndex = dbIndex
    this.client.context.db = db
    return db
  }
}
