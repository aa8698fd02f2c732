import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { RequestDecoder } from '../../resp/request-decoder.ts'

export interface CommandStreamEvents {
  /** A command to run against a database. */
  apply(dbIndex: number, args: readonly Bytes[]): void
  /** Throws if this command of a transaction can't be run at all. Then none of them is. */
  check?(dbIndex: number, args: readonly Bytes[]): void
  /** The primary asks for our offset (REPLCONF GETACK). Everything before that question has already been passed to `applied`. */
  acknowledge(): void
  /** Bytes that have been fully applied. They count towards the offset and may be passed on to our replicas. */
  applied(bytes: Buffer): void
}

/**
 * Applies the replication stream of a primary. A transaction is held back until its EXEC and then applied in one go. So
 * no reader sees half of it, and if the link is lost in between, the stream resumes before the MULTI
 * (replicationCacheMaster, commandProcessed).
 */
export class CommandStream {
  private readonly events: CommandStreamEvents
  private readonly decoder = new RequestDecoder()
  private dbIndex: number
  private transaction: (readonly Bytes[])[] | undefined
  /** Bytes that have been received but not passed to `applied` yet. */
  private raw: Buffer = Buffer.alloc(0)
  /** How many of those bytes belong to commands that are complete. */
  private completeBytes = 0

  constructor(events: CommandStreamEvents, dbIndex: number) {
    this.events = events
    this.dbIndex = dbIndex
  }

  /** The database that the stream has selected. Needed to resume after the link was lost. */
  get selectedDb(): number {
    return this.dbIndex
  }

  /**
   * Applies the next bytes of the stream. If a command can't be applied, everything before it still counts.
   * @throws ProtocolError if the primary sends something that is no command, and whatever `apply` throws
   */
  push(chunk: Buffer): void {
    this.raw = this.raw.length === 0 ? chunk : Buffer.concat([this.raw, chunk])
    this.decoder.push(chunk)
    try {
      this.serveAll()
    } finally {
      this.commit()
    }
  }

  private serveAll(): void {
    for (let args = this.decoder.next(); args !== undefined; args = this.decoder.next()) {
      this.serve(args)
      if (this.transaction === undefined) this.completeBytes = this.raw.length - this.decoder.pendingBytes
    }
  }

  private serve(args: readonly Bytes[]): void {
    const name = asciiLower(args[0]!)
    if (name === 'multi') this.transaction = []
    else if (name === 'exec') this.execute()
    else if (this.transaction !== undefined) this.transaction.push(args)
    else this.run(name, args)
  }

  /** As in Redis, a command that fails only when it runs doesn't keep the others from running. */
  private execute(): void {
    const queued = this.transaction ?? []
    this.transaction = undefined
    let { dbIndex } = this
    for (const args of queued) {
      const name = asciiLower(args[0]!)
      if (name === 'select') dbIndex = Number(args[1] ?? dbIndex)
      else if (name !== 'replconf' && changesData(name, args)) this.events.check?.(dbIndex, args)
    }
    const failures: unknown[] = []
    for (const args of queued) {
      try {
        this.run(asciiLower(args[0]!), args)
      } catch (error) {
        failures.push(error)
      }
    }
    if (failures.length > 0) throw failures[0]
  }

  private run(name: Bytes, args: readonly Bytes[]): void {
    if (name === 'select') this.dbIndex = Number(args[1] ?? this.dbIndex)
    else if (name === 'replconf') {
      if (asciiLower(args[1]) !== 'getack') return
      this.commit()
      this.events.acknowledge()
    } else if (changesData(name, args)) this.events.apply(this.dbIndex, args)
  }

  private commit(): void {
    if (this.completeBytes === 0) return
    const bytes = this.raw.subarray(0, this.completeBytes)
    this.raw = this.raw.subarray(this.completeBytes)
    this.completeBytes = 0
    this.events.applied(bytes)
  }
}

function changesData(name: Bytes, args: readonly Bytes[]): boolean {
  return name !== 'ping' && !isAboutSlots(name, args)
}

/**
 * Whether a command is only about slots. A Valkey primary tells its replicas which slots it opens (SETSLOT), and when
 * it starts and stops taking some over (SYNCSLOTS). We learn slot owners from the cluster bus instead. Keys that are
 * being migrated arrive like all others, and the primary deletes them if the migration fails.
 */
function isAboutSlots(name: Bytes, args: readonly Bytes[]): boolean {
  return name === 'cluster' && ['setslot', 'syncslots'].includes(asciiLower(args[1]) ?? '')
}
