import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { expiriesText } from './field-expiries.ts'
import { FreezableIterator, largeValue, type ValueOnItsWay } from './large-value.ts'
import type { RdbEntry } from './rdb-entry.ts'

const FIELDS_PER_TEXT = 100

/**
 * A key with a large value that is being written to a file part by part. The file gets the value as it was at the
 * start, even if it changes meanwhile.
 */
export class EntryOnItsWay {
  readonly dbIndex: number
  readonly entry: RdbEntry
  readonly value: ValueOnItsWay
  private readonly fields: FreezableIterator<Bytes> | undefined
  private readonly expiries: FreezableIterator<number> | undefined

  private constructor(dbIndex: number, entry: RdbEntry, value: ValueOnItsWay) {
    this.dbIndex = dbIndex
    this.entry = entry
    this.value = value
    if (!(entry.value instanceof HashValue) || !entry.value.hasExpiringFields) return
    const expiries = entry.value.expiringFields()
    this.fields = new FreezableIterator(() => expiries.keys())
    this.expiries = new FreezableIterator(() => expiries.values())
  }

  /** Undefined for a value that is written in one go. */
  static of(dbIndex: number, entry: RdbEntry): EntryOnItsWay | undefined {
    const value = largeValue(entry.value)
    return value && new EntryOnItsWay(dbIndex, entry, value)
  }

  /** Call this before the value changes for the first time. More calls do no harm. */
  freeze(): void {
    this.value.freeze()
    this.fields?.freeze()
    this.expiries?.freeze()
  }

  /** The text about the next expiring fields; undefined when there are no more. */
  nextExpiries(): Bytes | undefined {
    const fields: (readonly [Bytes, number])[] = []
    while (fields.length < FIELDS_PER_TEXT) {
      const field = this.fields?.next()
      if (field === undefined) break
      fields.push([field, this.expiries!.next()!])
    }
    return fields.length === 0 ? undefined : expiriesText(this.dbIndex, this.entry.key, fields)
  }
}
