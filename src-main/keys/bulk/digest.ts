import { createHash } from 'node:crypto'
import type { Bytes } from '../../engine/bytes.ts'
import type { Value } from './piece.ts'

/** Tells whether two readings of a value found the same, however each was cut into pieces, and in whatever order a scan gave the members. */
export class Digest {
  #sum = 0n
  /** Counts the parts of a string and the items of a list, whose order matters. */
  #position = 0

  add(value: Value): void {
    if ('bytes' in value) this.#addElement(String(this.#position++), value.bytes)
    else if ('members' in value) for (const member of value.members) this.#addElement(value.form === 'list' ? String(this.#position++) : '', member)
    else if (value.form === 'zset') for (const [member, score] of value.scored) this.#addElement(score, member)
    else if (value.form === 'hash') for (const [name, content] of value.fields) this.#addElement(name, content)
  }

  equals(other: Digest): boolean {
    return this.#sum === other.#sum
  }

  #addElement(label: Bytes, content: Bytes): void {
    this.#sum += createHash('sha256').update(`${label.length}:${label}`, 'latin1').update(content, 'latin1').digest().readBigUInt64BE()
  }
}
