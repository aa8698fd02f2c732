import type { Bytes } from '../../engine/bytes.ts'
import { keySlot } from '../../engine/key-slot.ts'
import type { CommandFacts } from '../command-facts.ts'
import { elementsOf } from '../reply-cutter.ts'
import { arrayReply, integerOf, integerReply, isError, OK } from '../replies.ts'
import type { Courier } from './courier.ts'

interface Splitting {
  readonly wordsPerKey: number
  readonly isWrite: boolean
  /** @param positions for each reply, which keys of the command it is about */
  join(replies: readonly Bytes[], positions: readonly (readonly number[])[]): Bytes
}

const SUM: Splitting = { wordsPerKey: 1, isWrite: false, join: (replies) => integerReply(replies.reduce((sum, reply) => sum + integerOf(reply), 0)) }

const SPLITTINGS: ReadonlyMap<string, Splitting> = new Map([
  ['del', { ...SUM, isWrite: true }], ['unlink', { ...SUM, isWrite: true }], ['exists', SUM], ['touch', SUM],
  ['mset', { wordsPerKey: 2, isWrite: true, join: () => OK }],
  ['mget', { wordsPerKey: 1, isWrite: false, join: inOrderOfKeys }],
])

/** Whether a command with keys in several slots can be done as one command for each slot. */
export function canBeSplit({ name, args }: CommandFacts): boolean {
  return (args.length - 1) % (SPLITTINGS.get(name)?.wordsPerKey ?? NaN) === 0
}

/** Runs the parts side by side. They are not one step: if one fails, the others have run all the same, and the reply is its error. */
export async function runSplit({ name, args }: CommandFacts, courier: Courier): Promise<Bytes> {
  const { wordsPerKey, isWrite, join } = SPLITTINGS.get(name)!
  // A server refuses the whole command if one key is forbidden. A node checks that before it sees that they are in several slots.
  const check = isWrite ? await courier.probe(args, keySlot(args[1]!)) : undefined
  if (check !== undefined && !/^-(CROSSSLOT|MOVED|ASK|TRYAGAIN|CLUSTERDOWN|LOADING) /.test(check)) return check
  const bySlot = new Map<number, { readonly args: Bytes[]; readonly positions: number[] }>()
  for (let at = 1; at < args.length; at += wordsPerKey) {
    const slot = keySlot(args[at]!)
    if (!bySlot.has(slot)) bySlot.set(slot, { args: [args[0]!], positions: [] })
    bySlot.get(slot)!.args.push(...args.slice(at, at + wordsPerKey))
    bySlot.get(slot)!.positions.push((at - 1) / wordsPerKey)
  }
  const parts = [...bySlot.values()]
  const replies = await Promise.all(parts.map((part) => courier.ask(courier.factsOf(name, part.args))))
  return replies.find(isError) ?? join(replies, parts.map(({ positions }) => positions))
}

function inOrderOfKeys(replies: readonly Bytes[], positions: readonly (readonly number[])[]): Bytes {
  const values = new Array<Bytes>(positions.reduce((sum, { length }) => sum + length, 0))
  replies.forEach((reply, part) => elementsOf(reply).forEach((value, at) => (values[positions[part]![at]!] = value)))
  return arrayReply(values)
}
