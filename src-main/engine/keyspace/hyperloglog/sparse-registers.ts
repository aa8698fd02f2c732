import {
  isVal,
  LARGEST_VAL,
  LONGEST_VAL,
  type Opcode,
  opcodeAt,
  opcodeBytes,
  runBytes,
  spanAt,
  valByte,
} from './sparse-opcodes.ts'

/** The result of raising a register in the sparse encoding. */
export type SparseChange =
  | { readonly outcome: 'unchanged' | 'corrupt' | 'too-big' }
  | { readonly outcome: 'changed'; readonly bytes: Uint8Array<ArrayBuffer> }

const UNCHANGED: SparseChange = { outcome: 'unchanged' }
/** How many opcodes are checked for neighbours to merge, starting with the one before the change. */
const MERGE_SCAN_OPCODES = 5

/** An opcode with its position, the first register it covers, and the position of the opcode before it. */
interface Place {
  readonly opcode: Opcode
  readonly at: number
  readonly first: number
  readonly previousAt: number
}

/**
 * Where to start the search for the next register when registers are raised in ascending order, as a merge does. It stays two opcodes behind
 * the last one found, because changes don't move anything that far back. Without it, every register would cost a search from the start.
 */
export interface SparseCursor {
  at: number
  /** The first register that the opcode at `at` covers. */
  first: number
}

/**
 * Raises a register of the sparse encoding whose opcodes begin at `start`. The result has the same bytes as hllSparseSet's: the opcode is
 * split into up to three, and neighbours with the same value are merged. `too-big` means that the dense encoding is needed.
 */
export function raiseSparseRegister(
  bytes: Uint8Array<ArrayBuffer>,
  start: number,
  index: number,
  value: number,
  limitBytes: number,
  cursor: SparseCursor = { at: start, first: 0 },
): SparseChange {
  if (value > LARGEST_VAL) return { outcome: 'too-big' }
  const place = placeOf(bytes, start, index, cursor)
  if (place === undefined) return { outcome: 'corrupt' }
  const { opcode, at } = place
  if (opcode.value >= value) return UNCHANGED
  const replacement = splitOpcode(place, index, value)
  const growth = replacement.length - opcode.sizeBytes
  if (growth > 0 && bytes.length + growth > limitBytes) return { outcome: 'too-big' }
  const changed = new Uint8Array(bytes.length + growth)
  changed.set(bytes.subarray(0, at))
  changed.set(replacement, at)
  changed.set(bytes.subarray(at + opcode.sizeBytes), at + replacement.length)
  return { outcome: 'changed', bytes: mergeNeighbours(changed, place.previousAt) }
}

function placeOf(bytes: Uint8Array, start: number, index: number, cursor: SparseCursor): Place | undefined {
  let { at, first } = index >= cursor.first ? cursor : { at: start, first: 0 }
  let previousAt = at
  let previousFirst = first
  while (at < bytes.length) {
    const span = spanAt(bytes, at)
    if (index < first + span) {
      // The opcode before the cursor's is unknown, but merging needs it, so search again from the start.
      if (at === cursor.at && at !== start)
        return placeOf(bytes, start, index, Object.assign(cursor, { at: start, first: 0 }))
      return { opcode: opcodeAt(bytes, at), at, first, previousAt }
    }
    cursor.at = previousAt
    cursor.first = previousFirst
    previousAt = at
    previousFirst = first
    at += opcodeBytes(bytes[at]!)
    first += span
  }
  return undefined
}

function splitOpcode({ opcode, first }: Place, index: number, value: number): readonly number[] {
  const after = first + opcode.span - 1 - index
  return [...runBytes(opcode.value, index - first), valByte(value, 1), ...runBytes(opcode.value, after)]
}

/** Merges neighbouring VAL opcodes that have the same value, if one opcode can hold their total length. */
function mergeNeighbours(bytes: Uint8Array<ArrayBuffer>, from: number): Uint8Array<ArrayBuffer> {
  let end = bytes.length
  let at = from
  for (let left = MERGE_SCAN_OPCODES; at < end && left > 0; left--) {
    const opcode = opcodeAt(bytes, at)
    const span = opcode.kind === 'VAL' && at + 1 < end ? mergedSpan(opcode, bytes[at + 1]!, bytes, at + 1) : undefined
    if (span === undefined) {
      at += opcode.sizeBytes
      continue
    }
    bytes.copyWithin(at, at + 1, end)
    bytes[at] = valByte(opcode.value, span)
    end--
  }
  return end === bytes.length ? bytes : bytes.slice(0, end)
}

function mergedSpan(opcode: Opcode, nextByte: number, bytes: Uint8Array, nextAt: number): number | undefined {
  if (!isVal(nextByte)) return undefined
  const next = opcodeAt(bytes, nextAt)
  const span = opcode.span + next.span
  return next.value === opcode.value && span <= LONGEST_VAL ? span : undefined
}
