import { shortDouble } from '../../../../../resp/double.ts'
import type { HashValue } from '../../../../keyspace/types/hash-value.ts'
import { createHash } from 'node:crypto'
import type { Bytes } from '../../../../../shared/bytes.ts'
import type { Keyspace } from '../../../../keyspace/keyspace.ts'
import { GREATEST_ID, MIN_ID } from '../../../../keyspace/types/stream/stream-id.ts'
import type { StreamValue } from '../../../../keyspace/types/stream-value.ts'
import type { Value } from '../../../../keyspace/value.ts'

const DIGEST_BYTES = 20
/** The numbers of the types in the digest (OBJ_STRING…). */
const TYPE_NUMBERS = { list: 1, set: 2, zset: 3, hash: 4, stream: 6 } as const

/**
 * The digest that DEBUG DIGEST shows. Real Redis gives the same one for the same dataset. Parts without an order are combined by XOR, parts with an
 * order by hashing again (computeDatasetDigest).
 */
export function datasetDigest(databases: readonly Keyspace[]): string {
  const whole = new Digest()
  databases.forEach((db, index) => {
    if (db.size === 0) return
    whole.mix(bigEndian(index))
    for (const { key, value, expiresAtMs } of db.slots.entries()) {
      const entry = new Digest()
      entry.mix(key)
      mixValue(entry, value, expiresAtMs !== undefined)
      whole.join(entry.bytes)
    }
  })
  return whole.hex()
}

/** The digest of a value, as DEBUG DIGEST-VALUE shows it; forty zeros if the key doesn't exist. */
export function valueDigest(db: Keyspace, key: Bytes): string {
  const digest = new Digest()
  const value = db.peek(key)
  if (value !== undefined) mixValue(digest, value, db.expiresAtMs(key) !== undefined)
  return digest.hex()
}

function mixValue(digest: Digest, value: Value, hasExpiry: boolean): void {
  digest.mix(bigEndian(typeof value === 'string' ? 0 : TYPE_NUMBERS[value.type]))
  if (typeof value === 'string') digest.mix(value)
  else if (value.type === 'list') for (const item of value.values()) digest.mix(item)
  else if (value.type === 'set') for (const member of value.members) digest.join(member)
  else if (value.type === 'hash') mixHash(digest, value)
  else if (value.type === 'stream') mixStream(digest, value)
  else for (const [member, score] of value.scores) digest.join(pairDigest(member, shortDouble(score)))
  if (hasExpiry) digest.join('!!expire!!')
}

/** Adds the entries in their order. Consumer groups don't count. */
function mixStream(digest: Digest, stream: StreamValue): void {
  stream.visit(MIN_ID, GREATEST_ID, (entry) => {
    digest.mix(`${entry.ms}.${entry.seq}`)
    for (const text of entry.pairs()) digest.mix(text)
  })
}

function mixHash(digest: Digest, hash: HashValue): void {
  for (const [field, text] of hash.fields)
    digest.join(pairDigest(field, text, hash.expiresAtMs(field) === undefined ? undefined : '!!hexpire!!'))
}

function pairDigest(one: Bytes, other: Bytes, mark?: Bytes): Uint8Array {
  const digest = new Digest()
  digest.mix(one)
  digest.mix(other)
  if (mark !== undefined) digest.join(mark)
  return digest.bytes
}

class Digest {
  bytes: Uint8Array = new Uint8Array(DIGEST_BYTES)

  /** Adds a part whose position doesn't matter (xorDigest). */
  join(part: Bytes | Uint8Array): void {
    const hash = sha1(part)
    for (let i = 0; i < DIGEST_BYTES; i++) this.bytes[i]! ^= hash[i]!
  }

  /** Adds a part whose position matters (mixDigest). */
  mix(part: Bytes | Uint8Array): void {
    this.join(part)
    this.bytes = Uint8Array.from(sha1(this.bytes))
  }

  hex(): string {
    return Buffer.from(this.bytes).toString('hex')
  }
}

function sha1(part: Bytes | Uint8Array): Uint8Array {
  const hash = createHash('sha1')
  return (typeof part === 'string' ? hash.update(part, 'latin1') : hash.update(part)).digest()
}

function bigEndian(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255)
}
