import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { lookAtKeys } from '../key-sample.ts'
import type { TribNode } from '../trib-node.ts'
import { briefPortions } from './brief-portions.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'
import { typesOf, valueTexts } from './value-texts.ts'

/** DEBUG DIGEST-VALUE of a key that does not exist. */
const NO_KEY = '0'.repeat(40)
const WHOLLY_DIGESTED: readonly Bytes[] = ['string', 'list', 'set', 'zset', 'hash', 'none']

export interface BusyKeys {
  /** At both nodes, with the same value. */
  readonly same: readonly Bytes[]
  /** At both nodes, with different values. */
  readonly different: readonly Bytes[]
}

/**
 * Finds the keys that are at both nodes, and compares their values. DEBUG DIGEST-VALUE gives the same digest whatever the encoding, but
 * newer servers refuse it by default (enable-debug-command). Then the values are read, in a form that doesn't depend on order. Newer types
 * are always read. Their digests leave out consumer groups or the vectors of a vector set, and that of a sparse array blocks the server.
 */
export async function compareBusyKeys(source: TribNode, target: TribNode, keys: readonly Bytes[]): Promise<BusyKeys> {
  const found: BusyKeys[] = []
  for (const some of keys.length === 0 ? [] : await briefPortions(source, keys, (key) => key))
    found.push(await comparePortion(source, target, some))
  return { same: found.flatMap(({ same }) => same), different: found.flatMap(({ different }) => different) }
}

async function comparePortion(source: TribNode, target: TribNode, keys: readonly Bytes[]): Promise<BusyKeys> {
  const types = await typesOf(source, keys)
  const { true: plain = [], false: others = [] } = Object.groupBy(
    keys,
    (_, i) => String(WHOLLY_DIGESTED.includes(types[i]!)) as 'true' | 'false',
  )
  const byDigest = plain.length === 0 ? undefined : await digests(source, target, plain)
  if (byDigest === undefined) return compareValues(source, target, keys)
  const found = compared(plain, ...byDigest)
  const unsure = await expiringAtOne(source, target, found.different)
  const read = await compareValues(source, target, [...unsure, ...others])
  const [same, different] = [
    new Set([...found.same, ...read.same]),
    new Set([...found.different.filter((key) => !unsure.has(key)), ...read.different]),
  ]
  return { same: keys.filter((key) => same.has(key)), different: keys.filter((key) => different.has(key)) }
}

/** The digests of such keys differ even if their values are the same. */
async function expiringAtOne(source: TribNode, target: TribNode, keys: readonly Bytes[]): Promise<Set<Bytes>> {
  const [left, right] = await Promise.all(
    [source, target].map((node) => lookAtKeys(node, keys, new Set(keys.map(keySlot)))),
  )
  return new Set(keys.filter((_, i) => (left![i]?.endsAtMs === undefined) !== (right![i]?.endsAtMs === undefined)))
}

async function compareValues(source: TribNode, target: TribNode, keys: readonly Bytes[]): Promise<BusyKeys> {
  const [left, right] = await Promise.all([valueTexts(source, keys), valueTexts(target, keys)])
  return compared(keys, left, right)
}

function compared(keys: readonly Bytes[], left: Fingerprints, right: Fingerprints): BusyKeys {
  const atBoth = keys.flatMap((key, i) =>
    left[i] === undefined || right[i] === undefined ? [] : [{ key, isSame: left[i] === right[i] }],
  )
  return {
    same: atBoth.filter(({ isSame }) => isSame).map(({ key }) => key),
    different: atBoth.filter(({ isSame }) => !isSame).map(({ key }) => key),
  }
}

type Fingerprints = readonly (Bytes | undefined)[]

async function digests(
  source: TribNode,
  target: TribNode,
  keys: readonly Bytes[],
): Promise<readonly [Fingerprints, Fingerprints] | undefined> {
  const replies = await Promise.all(
    [source, target].map((node) => node.send(['DEBUG', 'DIGEST-VALUE', ...keys], LONG_TIMEOUT_MS)),
  )
  const [left, right] = replies.map((reply) =>
    replyItems(reply)
      ?.map((item) => replyBytes(item))
      .map((digest) => (digest === NO_KEY ? undefined : digest)),
  )
  return left === undefined || right === undefined ? undefined : [left, right]
}
