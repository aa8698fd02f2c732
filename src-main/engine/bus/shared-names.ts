import { type Bytes, detached } from '../../shared/bytes.ts'
import { NODE_ID_SIZE_BYTES } from './layout.ts'
import { isNodeId } from './names.ts'

/** Ids are random, so their first characters are enough to tell the nodes of a cluster apart. A collision only costs time. */
const HEAD_LENGTH = 8
/** Far more than any cluster has. If somebody makes us reach it, we forget all names, and nodes then hold copies of their own. */
const MAX_NAMES = 65_536

/** A node that a core of this process knows. Its id and address are valid, and need no second check. */
export interface KnownNode {
  readonly id: Bytes
  /** The address that gossip last gave for it. The next message nearly always gives the same. */
  ip: Bytes
}

const names = new Map<Bytes, Bytes>()
const nodesByHead = new Map<number, KnownNode>()

/**
 * A copy of a node's id or address that all cores of this process share. A hundred nodes in one process, or a thousand in a
 * simulator, each know all others: with shared strings, what a name is compared with stays in the processor's cache.
 */
export function sharedName(name: Bytes): Bytes {
  const known = names.get(name)
  if (known !== undefined) return known
  if (names.size >= MAX_NAMES) forgetNames()
  const kept = detached(name)
  names.set(kept, kept)
  if (isNodeId(kept)) nodesByHead.set(headOf(kept, 0), { id: kept, ip: '' })
  return kept
}

/**
 * The node whose id is at `at` of a message, if that is one of the shared names. A heartbeat in a large cluster names a hundred nodes. They
 * are recognised in place, because cutting out and hashing each id would be most of the cost of reading a heartbeat.
 */
export function sharedNodeAt(bytes: Bytes, at: number): KnownNode | undefined {
  const likely = nodesByHead.get(headOf(bytes, at))
  return likely !== undefined && bytes.slice(at, at + NODE_ID_SIZE_BYTES) === likely.id ? likely : undefined
}

function forgetNames(): void {
  names.clear()
  nodesByHead.clear()
}

function headOf(bytes: Bytes, at: number): number {
  let head = 0
  for (let index = at; index < at + HEAD_LENGTH; index++) head = (Math.imul(head, 33) + bytes.charCodeAt(index)) | 0
  // Thirty bits are a small integer on every platform, which a map looks up fastest.
  return head & 0x3fffffff
}
