import type { Bytes } from '../../../shared/bytes.ts'
import type { ByteSink } from './byte-sink.ts'
import { writeLength } from './length.ts'
import { encodeListpack, listpackElementBytes } from './listpack.ts'
import { writeBlob } from './string-encoding.ts'

const MAX_NODE_BYTES = 8192
const PACKED_NODE = 2
const LISTPACK_OVERHEAD_BYTES = 7

/** Splits a list into nodes of at most 8 KB (list-max-listpack-size -2). A larger element gets a node of its own. */
export function* listNodes(elements: Iterable<Bytes>): Generator<Bytes[], void> {
  let node: Bytes[] = []
  let nodeBytes = LISTPACK_OVERHEAD_BYTES
  for (const element of elements) {
    const elementBytes = listpackElementBytes(element)
    if (node.length > 0 && nodeBytes + elementBytes > MAX_NODE_BYTES) {
      yield node
      node = []
      nodeBytes = LISTPACK_OVERHEAD_BYTES
    }
    node.push(element)
    nodeBytes += elementBytes
  }
  if (node.length > 0) yield node
}

/** How many nodes {@link listNodes} will return. A file gives that number before the first node. Only lengths are looked at, so this is fast. */
export function countListNodes(elements: Iterable<Bytes>): number {
  let count = 0
  let nodeBytes = Infinity
  for (const element of elements) {
    const elementBytes = listpackElementBytes(element)
    if (nodeBytes + elementBytes > MAX_NODE_BYTES) {
      count++
      nodeBytes = LISTPACK_OVERHEAD_BYTES
    }
    nodeBytes += elementBytes
  }
  return count
}

export function writeListNode(sink: ByteSink, node: readonly Bytes[]): void {
  writeLength(sink, PACKED_NODE)
  writeBlob(sink, encodeListpack(node))
}
