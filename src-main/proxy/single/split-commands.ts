import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { CommandFacts } from '../command-facts.ts'
import { isRoutingError, arrayReply, integerOf, integerReply, isError, OK } from '../replies.ts'
import { elementsOf } from '../reply-cutter.ts'
import type { Forwarder } from './forwarder.ts'
import { OVERTAKEN_BY_OTHER, OVERTAKEN_IN_PART } from './write-order.ts'

/** Each part that is under way takes memory, and the time of all clients. */
const KEYS_AT_ONCE = 128
const PART_BYTES = 512

interface Splitting {
  readonly wordsPerKey: number
  readonly isWrite: boolean
  /** Takes the results out of a part's reply. There is one for each key, or one in all. */
  split(reply: Bytes): readonly Bytes[]
  /** @param results by the place of their keys, with gaps where a part has only one */
  join(results: readonly Bytes[]): Bytes
}

const SUM: Splitting = {
  wordsPerKey: 1,
  isWrite: false,
  split: (reply) => [reply],
  join: (replies) => integerReply(replies.reduce((sum, reply) => sum + integerOf(reply), 0)),
}

const SPLITTINGS: ReadonlyMap<string, Splitting> = new Map([
  ['del', { ...SUM, isWrite: true }],
  ['unlink', { ...SUM, isWrite: true }],
  ['exists', SUM],
  ['touch', SUM],
  ['mset', { wordsPerKey: 2, isWrite: true, split: () => [], join: () => OK }],
  ['mget', { wordsPerKey: 1, isWrite: false, split: elementsOf, join: arrayReply }],
])

interface Part {
  readonly args: Bytes[]
  /** Which keys of the command it has. */
  readonly positions: number[]
}

/** Whether a command with keys in several slots can be done as one command for each slot. */
export function canBeSplit({ name, args }: CommandFacts): boolean {
  return (args.length - 1) % (SPLITTINGS.get(name)?.wordsPerKey ?? NaN) === 0
}

/** Runs the parts in batches. They are not one step: if one fails, others have run all the same, and the reply is its error. */
export async function runSplit({ name, args }: CommandFacts, forwarder: Forwarder): Promise<Bytes> {
  const { wordsPerKey, isWrite, split, join } = SPLITTINGS.get(name)!
  // A server refuses the whole command if one key is forbidden. A node checks that before it sees that they are in several slots.
  const check = isWrite ? await forwarder.probe(args, keySlot(args[1]!)) : undefined
  if (check !== undefined && !isRoutingError(check)) return check
  const results: Bytes[] = []
  for (let first = 0; 1 + first * wordsPerKey < args.length; first += KEYS_AT_ONCE) {
    const parts = partsOf(args, wordsPerKey, first)
    forwarder.replyBytes += parts.length * PART_BYTES
    const replies = await Promise.all(parts.map((part) => forwarder.ask(forwarder.factsOf(name, part.args))))
    forwarder.replyBytes -= parts.length * PART_BYTES
    const error = replies.find(isError)
    if (error !== undefined) return error === OVERTAKEN_BY_OTHER ? OVERTAKEN_IN_PART : error
    replies.forEach((reply, part) =>
      split(reply).forEach((result, at) => (results[parts[part]!.positions[at]!] = result)),
    )
  }
  return join(results)
}

/** One command for each slot of the batch that begins with this key. */
function partsOf(args: readonly Bytes[], wordsPerKey: number, first: number): Part[] {
  const bySlot = new Map<number, Part>()
  for (
    let position = first, at = 1 + first * wordsPerKey;
    position < first + KEYS_AT_ONCE && at < args.length;
    position++, at += wordsPerKey
  ) {
    const slot = keySlot(args[at]!)
    if (!bySlot.has(slot)) bySlot.set(slot, { args: [args[0]!], positions: [] })
    bySlot.get(slot)!.args.push(...args.slice(at, at + wordsPerKey))
    bySlot.get(slot)!.positions.push(position)
  }
  return [...bySlot.values()]
}
