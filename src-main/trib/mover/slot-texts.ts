import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import type { TribNode } from '../trib-node.ts'
import { fingerprint } from './fingerprint.ts'
import type { KeyCopy } from './restore-request.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'
import { beginString, endString, put, putPart } from './wire-bytes.ts'

/** An array of bulk strings as it came over the wire. */
interface RawBulks {
  readonly raw: Buffer
  /** Where the first string begins, including its length. */
  readonly bodyAt: number
  /** Where each string begins, without its length, and where it ends. */
  readonly bounds: Uint32Array
}

const [ASTERISK, DOLLAR, ZERO, CR] = [42, 36, 48, 13]
const CRLF_BYTES = 2
const COMMAND = '*4\r\n$14\r\nRESTORE-ASKING\r\n'
const FOREVER = '$1\r\n0\r\n'
/** The most that a command adds to its key and value as they were received. */
const FRAME_BYTES = 64

/**
 * Reads slots in which all keys are strings without expiry. Their bytes go from the source's replies straight into the target's commands.
 * Making a JavaScript string of each would be most of the work where there are millions.
 */
export class SlotTextReader {
  private readonly source: TribNode
  /** A slot had keys of another kind. Then later slots will have some, too. */
  private isOver = false

  constructor(source: TribNode) {
    this.source = source
  }

  /**
   * Undefined if the slot has to be read in the general way.
   * @throws ConnectFailure
   */
  async read(slot: number, limit: number): Promise<SlotTexts | undefined> {
    if (this.isOver) return undefined
    const texts = await this.readTexts(slot, limit)
    this.isOver = texts === undefined
    return texts
  }

  private async readTexts(slot: number, limit: number): Promise<SlotTexts | undefined> {
    const { source } = this
    const keys = bulksOf(
      await source.exchangeRaw(
        requestBytes(['CLUSTER', 'GETKEYSINSLOT', String(slot), String(limit)]),
        LONG_TIMEOUT_MS,
      ),
    )
    if (keys === undefined || keys.bounds.length === 0) return undefined
    const request = Buffer.concat([
      Buffer.from(`*${keys.bounds.length / 2 + 1}\r\n$4\r\nMGET\r\n`),
      keys.raw.subarray(keys.bodyAt),
    ])
    // INFO comes after the values. If the node has no key with an expiry now, and none when it hands over, any in between don't matter.
    const [reply, keyspace] = await Promise.all([
      source.exchangeRaw(request, LONG_TIMEOUT_MS),
      source.send(['INFO', 'keyspace'], LONG_TIMEOUT_MS),
    ])
    const values = bulksOf(reply)
    const isTimeless = (replyBytes(keyspace) ?? '').includes('expires=0')
    return isTimeless && values?.bounds.length === keys.bounds.length ? new SlotTexts(keys, values) : undefined
  }
}

/** Undefined for any other reply, and for an array with a missing element. */
export function bulksOf(raw: Buffer): RawBulks | undefined {
  if (raw[0] !== ASTERISK) return undefined
  let at = 1
  let count = 0
  for (; raw[at] !== CR; at++) count = count * 10 + raw[at]! - ZERO
  at += CRLF_BYTES
  const bodyAt = at
  const bounds = new Uint32Array(2 * count)
  for (let i = 0; i < bounds.length; i += 2) {
    if (raw[at] !== DOLLAR) return undefined
    let length = 0
    for (at++; raw[at] !== CR; at++) length = length * 10 + raw[at]! - ZERO
    if (length < 0) return undefined
    at += CRLF_BYTES
    bounds[i] = at
    bounds[i + 1] = at + length
    at += length + CRLF_BYTES
  }
  return { raw, bodyAt, bounds }
}

/** The keys of a slot and their values, in the source's order. */
export class SlotTexts {
  private readonly keys: RawBulks
  private readonly values: RawBulks

  constructor(keys: RawBulks, values: RawBulks) {
    this.keys = keys
    this.values = values
  }

  get count(): number {
    return this.keys.bounds.length / 2
  }

  /** Of the values, as they came over the wire. */
  get sizeBytes(): number {
    return this.values.raw.length
  }

  /** The RESTORE-ASKING commands for all of them, as they go over the wire. */
  restoreRequest(): Buffer {
    const { keys, values } = this
    const out = Buffer.allocUnsafe(keys.raw.length + values.raw.length + this.count * FRAME_BYTES)
    let at = 0
    let headAt = keys.bodyAt
    for (let i = 0; i < keys.bounds.length; i += 2) {
      const next = keys.bounds[i + 1]! + CRLF_BYTES
      at = putPart(out, put(out, at, COMMAND), keys.raw, headAt, next)
      headAt = next
      const [first, end] = [values.bounds[i]!, values.bounds[i + 1]!]
      const valueAt = beginString(out, put(out, at, FOREVER), end - first)
      at = put(out, endString(out, putPart(out, valueAt, values.raw, first, end), end - first), '\r\n')
    }
    return out.subarray(0, at)
  }

  /** The same fingerprint as `fingerprintOf` makes of the copies. */
  fingerprint(): Bytes {
    return fingerprint(this.keys, this.values, [])
  }

  /** Makes a string of each after all, for events that name the keys and for slots in which something has changed. */
  copies(): Map<Bytes, KeyCopy> {
    const { keys, values } = this
    const copies = new Map<Bytes, KeyCopy>()
    for (let i = 0; i < keys.bounds.length; i += 2) {
      copies.set(keys.raw.latin1Slice(keys.bounds[i], keys.bounds[i + 1]), {
        kind: 'text',
        bytes: values.raw.latin1Slice(values.bounds[i], values.bounds[i + 1]),
        endsAtMs: -1,
        endsThereAtMs: 0,
      })
    }
    return copies
  }
}
