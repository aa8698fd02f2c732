import type { ObjectSize } from '../../engine/replication/rdb/skip-object.ts'
import type { Bytes } from '../../shared/bytes.ts'

/** The key at which the scan of a file stands. One object serves all keys, since making one for each would take longer than reading them. */
export class ScannedKey implements ObjectSize {
  /** Has the name, from `start` to `end`. */
  bytes: Buffer = Buffer.alloc(0)
  start = 0
  end = 0
  typeByte = 0
  textBytes = 0
  length = 0
  looseCount = 0
  moduleType: string | undefined = undefined
  database = 0
  /** From the time of the snapshot to its expiry. */
  leftMs = Infinity
  /** Its LFU counter. */
  frequency: number | undefined = undefined

  #ownBytes = Buffer.allocUnsafe(256)

  get name(): Bytes {
    return this.bytes.latin1Slice(this.start, this.end)
  }

  setName(name: Bytes): void {
    if (name.length > this.#ownBytes.length) this.#ownBytes = Buffer.allocUnsafe(name.length)
    this.bytes = this.#ownBytes
    this.start = 0
    this.end = name.length
    for (let at = 0; at < name.length; at++) this.bytes[at] = name.charCodeAt(at)
  }
}

export interface KeyListener {
  add(key: ScannedKey): void
}
