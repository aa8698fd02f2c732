import { createHash } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import type { Value } from './piece.ts'

const MAX_EXPIRING_FIELDS = 1_000_000
/** An expiry is worked out when its reply has arrived, so it is a little late. */
const EXPIRY_SLACK_MS = 1000

/** Tells whether two readings of a value found the same, however each was cut into pieces, and in whatever order a scan gave the members. */
export class Digest {
  /** Of members and fields. */
  count = 0
  #sum = 0n
  /** Counts the parts of a string and the items of a list, whose order matters. */
  #position = 0
  /** When each field that can expire does so, by its hash. */
  readonly #expiring = new Map<bigint, number>()

  get hasExpiringFields(): boolean {
    return this.#expiring.size > 0
  }

  /** How many of its fields have expired by now. */
  get expiredCount(): number {
    const nowMs = Date.now()
    return [...this.#expiring.values()].filter((expiresAtMs) => expiresAtMs <= nowMs + EXPIRY_SLACK_MS).length
  }

  add(value: Value): void {
    if ('bytes' in value) this.#addElement(String(this.#position++), value.bytes)
    else if ('members' in value)
      for (const member of value.members)
        this.#addElement(value.form === 'list' ? String(this.#position++) : '', member)
    else if (value.form === 'zset') for (const [member, score] of value.scored) this.#addElement(score, member)
    else if (value.form === 'hash')
      for (const [name, content, expiresAtMs] of value.fields) this.#addElement(name, content, expiresAtMs)
  }

  /** A field that has expired since this reading is no change. */
  equals(later: Digest): boolean {
    const dueMs = Date.now() + EXPIRY_SLACK_MS
    const isKept = ([hash, expiresAtMs]: [bigint, number]): boolean => later.#expiring.has(hash) || expiresAtMs <= dueMs
    if (this.#expiring.size >= MAX_EXPIRING_FIELDS) return this.#total === later.#total
    return (
      this.#sum === later.#sum &&
      [...this.#expiring].every(isKept) &&
      [...later.#expiring.keys()].every((hash) => this.#expiring.has(hash))
    )
  }

  get #total(): bigint {
    return [...this.#expiring.keys()].reduce((sum, hash) => sum + hash, this.#sum)
  }

  #addElement(label: Bytes, content: Bytes, expiresAtMs?: number): void {
    this.count++
    const hash = createHash('sha256')
      .update(`${label.length}:${label}`, 'latin1')
      .update(content, 'latin1')
      .digest()
      .readBigUInt64BE()
    if (expiresAtMs === undefined || this.#expiring.size >= MAX_EXPIRING_FIELDS) this.#sum += hash
    else this.#expiring.set(hash, expiresAtMs)
  }
}
