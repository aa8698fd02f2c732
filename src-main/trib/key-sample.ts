import type { Bytes } from '../shared/bytes.ts'
import { keySlot } from '../shared/key-slot.ts'
import { replyBytes } from '../resp/reply-value.ts'
import { inEachDatabase } from './databases.ts'
import { countSelected, sendInPortions } from './mover/slot-commands.ts'
import type { TribNode } from './trib-node.ts'
import { namesInSlots } from './slot-keys.ts'

const NAMES_AT_ONCE = 2000

/** A key as a node showed it. */
export interface SampledKey {
  readonly database: number
  readonly key: Bytes
  /** The reply to TYPE; `none` if the node has no such key, or one that has expired. */
  readonly type: Bytes
  /** When it expires, in Unix milliseconds by this machine's clock; undefined for never. */
  readonly endsAtMs?: number | undefined
}

/**
 * Keys that are spread evenly over those which a node has of some slots; all of them, if there are no more than `most` in a database.
 * Keys that this user may not read are left out.
 * @param counts how many keys the node has of each slot
 * @throws TribRefusal, ConnectFailure
 */
export async function sampleKeys(
  node: TribNode,
  counts: ReadonlyMap<number, number>,
  most: number,
): Promise<SampledKey[]> {
  const sample: SampledKey[] = []
  for await (const { database, names } of sampleNames(node, counts, most))
    for (const one of await lookAtKeys(database, names)) if (one !== undefined) sample.push(one)
  return sample
}

/** Only the names, some at a time, with the connection that has their database selected. @throws TribRefusal, ConnectFailure */
export async function* sampleNames(
  node: TribNode,
  counts: ReadonlyMap<number, number>,
  most: number,
): AsyncGenerator<{ readonly database: TribNode; readonly names: readonly Bytes[] }> {
  const databases = counts.size === 0 ? [] : await inEachDatabase(node)
  const slots = [...counts.keys()]
  for (const database of databases) {
    const shares = sharesOf(databases.length === 1 ? [...counts.values()] : await countSelected(database, slots), most)
    for await (const portion of namesInSlots(database, countsBySlot(slots, shares))) {
      const names = [...portion.values()].flat()
      for (let at = 0; at < names.length; at += NAMES_AT_ONCE)
        yield { database, names: names.slice(at, at + NAMES_AT_ONCE) }
    }
  }
}

/** Divides `most` in proportion to the counts. What rounding leaves of one is added to the next. */
function sharesOf(counts: readonly number[], most: number): number[] {
  const total = counts.reduce((sum, count) => sum + count, 0)
  if (total <= most) return [...counts]
  let passed = 0
  return counts.map((count) => {
    const before = Math.ceil((passed * most) / total)
    passed += count
    return Math.ceil((passed * most) / total) - before
  })
}

/**
 * Type and expiry of keys in the node's selected database. Undefined for a key for which the node redirects clients or refuses to answer.
 * @param importedSlots slots in which the node shows a key only after ASKING
 * @throws ConnectFailure
 */
export async function lookAtKeys(
  node: TribNode,
  keys: readonly Bytes[],
  importedSlots: ReadonlySet<number> = new Set(),
): Promise<(SampledKey | undefined)[]> {
  if (keys.length === 0) return []
  const questions = keys.flatMap((key) =>
    [
      ['TYPE', key],
      ['PTTL', key],
    ].flatMap((question) => (importedSlots.has(keySlot(key)) ? [['ASKING'], question] : [question])),
  )
  const replies = (await sendInPortions(node, questions)).filter((_, i) => questions[i]![0] !== 'ASKING')
  const nowMs = Date.now()
  return keys.map((key, i) => {
    const [type, ttl] = [replies[2 * i]!, replies[2 * i + 1]!]
    if (type.type === 'error' || ttl.type !== 'integer') return undefined
    const ttlMs = Number(ttl.value)
    return {
      database: node.database,
      key,
      type: ttlMs === -2 ? 'none' : (replyBytes(type) ?? 'none'),
      endsAtMs: ttlMs >= 0 ? nowMs + ttlMs : undefined,
    }
  })
}

/** How many keys a node has of each of these slots; only slots with keys. */
export function countsBySlot(slots: readonly number[], counts: readonly number[]): Map<number, number> {
  return new Map(slots.flatMap((slot, i) => (counts[i]! > 0 ? [[slot, counts[i]!] as const] : [])))
}
