import type { Bytes } from '../../shared/bytes.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { keyFootprintBytes } from '../keyspace/footprint.ts'
import { DelayedEntries } from './delayed-entries.ts'
import { EntryOnItsWay } from './rdb/entry-on-its-way.ts'
import type { RdbEntry } from './rdb/rdb-entry.ts'
import { type RdbFormat, RdbWriter } from './rdb/rdb-writer.ts'

const BYTES_PER_UNIT = 128
const SLOTS_PER_UNIT = 16
const ELEMENTS_PER_UNIT = 4
const FOOTPRINT_SAMPLES = 5

/** What goes into a snapshot, and where. */
export interface SnapshotRequest {
  readonly databases: readonly Keyspace[]
  readonly auxiliary: Iterable<readonly [Bytes, Bytes]>
  /** Sources of function libraries. */
  readonly functions?: Iterable<Bytes>
  /** Undefined means compressed and with a checksum. */
  readonly format?: RdbFormat | undefined
  /** Takes the next bytes of the file. */
  readonly onChunk: (chunk: Buffer) => void
}

/** Makes a whole snapshot in one go. Nobody is served meanwhile. */
export function snapshotNow(request: Omit<SnapshotRequest, 'onChunk'>): Bytes {
  let file: Bytes = ''
  const snapshot = new Snapshot({ ...request, onChunk: (chunk) => void (file += chunk.latin1Slice()) })
  while (!snapshot.step(Infinity));
  return file
}

/**
 * Writes the dataset as it is at one moment to an RDB file, while the node keeps serving and without a fork. It goes
 * slot by slot, and a slot that is about to change is written just before (Keyspace observer, beforeWrite). Large
 * values are written part by part. If one of them is about to change, what is left of it is kept aside.
 */
export class Snapshot {
  private readonly databases: readonly Keyspace[]
  private readonly writer: RdbWriter
  private readonly onChunk: (chunk: Buffer) => void
  /** Slots that were written ahead of their turn, for each database. */
  private readonly ahead: Set<number>[]
  private dbIndex = 0
  private slot = 0
  /** The keys of the current slot that are still to be written. */
  private entries: Iterator<RdbEntry> | undefined
  /** A large value that has been written in part. In the current slot, it is read as it is until it is about to change. */
  private open: EntryOnItsWay | undefined
  /** Keys that were written ahead of their turn and must wait until that value is complete. */
  private readonly delayed: DelayedEntries
  private finished = false
  /** Keys written so far. */
  keyCount = 0
  /** How many keys there were at the start. */
  readonly keyTotal: number
  /**
   * Roughly how many bytes those keys take that were written ahead of their turn because they were about to change. A
   * fork would have had to copy them.
   */
  copiedBytes = 0
  /** Units of work done in the current step. */
  private work = 0

  constructor(request: SnapshotRequest) {
    this.databases = [...request.databases]
    this.onChunk = request.onChunk
    this.writer = new RdbWriter(request.format)
    this.delayed = new DelayedEntries(request.format)
    this.keyTotal = this.databases.reduce((sum, { size }) => sum + size, 0)
    this.ahead = this.databases.map(() => new Set())
    this.writer.writeHeader(request.auxiliary)
    for (const source of request.functions ?? []) this.writer.writeFunction(source)
    this.announceSizes()
  }

  get isFinished(): boolean {
    return this.finished
  }

  /**
   * Writes until about `budget` units of work are done. Returns true at the end of the snapshot. One unit is a key,
   * four elements of a large value, sixteen slots or 128 bytes written. If only bytes counted, a million small keys,
   * which compress well, would hold up everything else.
   */
  step(budget: number): boolean {
    this.work = 0
    while (!this.isWritten && this.work + this.writer.pendingBytes / BYTES_PER_UNIT < budget) this.writeSome()
    if (this.isWritten && !this.finished) this.finish()
    this.handOver()
    return this.finished
  }

  /** A slot is about to change: writes it now, unless it has already been written. */
  beforeWrite(dbIndex: number, slot: number): void {
    if (this.finished || dbIndex < this.dbIndex || (dbIndex === this.dbIndex && slot < this.slot)) return
    if (this.entries !== undefined && dbIndex === this.dbIndex && slot === this.slot)
      return this.writeRestAhead(this.entries)
    const ahead = this.ahead[dbIndex]
    if (ahead === undefined || ahead.has(slot)) return
    ahead.add(slot)
    for (const entry of this.databases[dbIndex]!.slots.entriesIn(slot)) this.writeAhead(dbIndex, entry)
  }

  /** The current slot is about to change: writes the rest of it now. */
  private writeRestAhead(entries: Iterator<RdbEntry>): void {
    this.open?.freeze()
    for (let next = entries.next(); next.done !== true; next = entries.next()) this.writeAhead(this.dbIndex, next.value)
  }

  private writeAhead(dbIndex: number, entry: RdbEntry): void {
    this.copiedBytes += keyFootprintBytes(entry.key, entry.value, FOOTPRINT_SAMPLES)
    this.work++
    this.keyCount++
    this.delayed.add(dbIndex, entry)
  }

  private get isWritten(): boolean {
    return this.dbIndex === this.databases.length && this.open === undefined && this.delayed.isEmpty
  }

  private writeSome(): void {
    if (this.open !== undefined) return this.writeElements(this.open)
    const delayed = this.delayed.next()
    if (delayed instanceof EntryOnItsWay) this.begin(delayed)
    else if (delayed !== undefined) this.writer.append(delayed)
    else if (this.entries !== undefined) this.writeNextKey(this.entries)
    else this.enterSlot()
  }

  private begin(entry: EntryOnItsWay): void {
    this.open = entry
    this.writer.begin(entry)
  }

  private writeElements(entry: EntryOnItsWay): void {
    this.work++
    for (let left = ELEMENTS_PER_UNIT; left > 0; left--) {
      if (this.writer.writeNext(entry)) continue
      this.open = undefined
      return
    }
  }

  private writeNextKey(entries: Iterator<RdbEntry>): void {
    const next = entries.next()
    if (next.done === true) return this.leaveSlot()
    this.work++
    this.keyCount++
    const large = EntryOnItsWay.of(this.dbIndex, next.value)
    if (large === undefined) this.writer.writeEntry(this.dbIndex, next.value)
    else this.begin(large)
  }

  private enterSlot(): void {
    if (this.ahead[this.dbIndex]!.delete(this.slot)) return this.leaveSlot()
    this.entries = this.databases[this.dbIndex]!.slots.entriesIn(this.slot)[Symbol.iterator]()
  }

  private leaveSlot(): void {
    this.entries = undefined
    this.slot++
    this.work += 1 / SLOTS_PER_UNIT
    if (this.slot < SLOT_COUNT && this.databases[this.dbIndex]!.size > 0) return
    this.moveToNextDatabase()
  }

  /** An empty database is skipped at once: everything that it held when the snapshot started has already been written. */
  private moveToNextDatabase(): void {
    this.ahead[this.dbIndex]!.clear()
    this.dbIndex++
    this.slot = 0
    this.announceSizes()
  }

  private announceSizes(): void {
    const database = this.databases[this.dbIndex]
    if (database !== undefined && database.size > 0)
      this.writer.writeSizes(this.dbIndex, database.size, database.expiries.count)
  }

  private finish(): void {
    this.writer.writeEnd()
    this.finished = true
  }

  private handOver(): void {
    if (this.writer.pendingBytes > 0) this.onChunk(this.writer.take())
  }
}
