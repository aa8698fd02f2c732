import type { Bytes } from '../shared/bytes.ts'
import type { Message } from '../shared/message.ts'
import { databaseSizes, keyCountOf } from './databases.ts'
import { librariesIfListed, notIn, type Libraries } from './function-libraries.ts'
import { EXPIRY_SLACK_MS, haveSameFieldExpiries } from './import/later-expiries.ts'
import { readCopies } from './import/live/read-copies.ts'
import { keyLook } from './key-look.ts'
import { listedKeys } from './key-scan.ts'
import { repairMessages } from './messages/repair.ts'
import { valueTexts } from './mover/value-texts.ts'
import { readNodeKeys } from './node-keys.ts'
import { settingOf } from './node-settings.ts'
import { clockAhead, MAX_SKEW_MS } from './preflight/clocks.ts'
import { hasKeyPatterns } from './preflight/key-rights.ts'
import { roomAt } from './preflight/room.ts'
import { readPortions } from './read-portions.ts'
import { refuseStopped, TribRefusal } from './refusal.ts'
import { whatIsThere } from './safe-deletion.ts'
import { keyText } from './transcript/key-text.ts'
import type { TribNode } from './trib-node.ts'

export type Pair = readonly [replica: TribNode, primary: TribNode]

/**
 * Compares all keys, expiries and functions of a cluster's replica with its primary's. Both must answer reads, and get no writes.
 * @returns the first difference, if there is one
 * @throws TribRefusal if something cannot be read; ConnectFailure
 */
export async function replicaDifference(pair: Pair, signal: AbortSignal | undefined): Promise<Message | undefined> {
  for (const node of pair) await refuseEvicting(node)
  const [own, theirs] = await librariesOfBoth(pair)
  const [library] = [...notIn(own, theirs), ...notIn(theirs, own)]
  if (library !== undefined) return repairMessages.libraryDiffers(keyText(library))
  for await (const selected of readableDatabases(pair)) {
    const key = await firstDifferentKey(selected, signal)
    if (key === undefined) continue
    // The journal stores this text.
    const looks = await Promise.all(
      selected.map((node) => keyLook(node, key, { ifAbsent: 'no such key', showsValue: false })),
    )
    return repairMessages.keyDiffers(
      keyText(key),
      selected[0].database,
      pair[0].name,
      looks[0]!,
      pair[1].name,
      looks[1]!,
    )
  }
  return undefined
}

/** Replies count as memory, so one large value can make such a node evict other keys. @throws ConnectFailure */
export async function evictsForReplies(node: TribNode): Promise<boolean> {
  if ((await roomAt(node))?.evicts !== true) return false
  return (await node.view()).myself.role !== 'replica' || (await settingOf(node, 'replica-ignore-maxmemory')) === 'no'
}

/** @throws TribRefusal, ConnectFailure */
export async function refuseEvicting(node: TribNode): Promise<void> {
  if (await evictsForReplies(node)) throw new TribRefusal('TARGET_REFUSES', [repairMessages.readsMayEvict(node.name)])
}

/** @throws TribRefusal, ConnectFailure */
export async function librariesOfBoth(pair: Pair): Promise<[Libraries, Libraries]> {
  const [own, theirs] = await Promise.all(pair.map(librariesIfListed))
  if (own === undefined || theirs === undefined) throw unreadable(repairMessages.functionsNotListed)
  return [own, theirs]
}

/** The two nodes in each database in which either has keys. @throws TribRefusal, ConnectFailure */
export async function* readableDatabases(pair: Pair): AsyncGenerator<Pair> {
  for (const node of pair) if (await hasKeyPatterns(node)) throw unreadable(repairMessages.keysNotAllowed(node.name))
  await refuseHiddenKeys(pair[0])
  // A replica also hides the keys that have expired by its own clock.
  const skew = await clockAhead(...pair, MAX_SKEW_MS)
  if (skew) throw skew
  const sizes = (await Promise.all(pair.map(databaseSizes))).flat()
  for (const database of new Set(sizes.map((size) => size.database))) {
    const selected: Pair = [await pair[0].inDatabase(database), await pair[1].inDatabase(database)]
    await selected[0].run(['READONLY'])
    yield selected
  }
}

/** Since Redis 8.4, only INFO counts a replica's keys outside its shard's slots. It is read last, since keys can expire meanwhile. */
async function refuseHiddenKeys(replica: TribNode): Promise<void> {
  const { bySlot } = await readNodeKeys(replica, (await replica.view()).myself)
  const hiddenCount = [...bySlot.values()].reduce((left, count) => left - count, await keyCountOf(replica))
  if (hiddenCount > 0) throw unreadable(repairMessages.keysHidden(replica.name, hiddenCount))
}

async function firstDifferentKey(pair: Pair, signal: AbortSignal | undefined): Promise<Bytes | undefined> {
  for await (const keys of keysOfEither(pair)) {
    refuseStopped(signal)
    for await (const some of portionsForBoth(pair, keys)) {
      // A key can expire between the two reads, so only a difference that stays counts.
      const [key] = await differentKeys(pair, await differentKeys(pair, some))
      if (key !== undefined) return key
    }
  }
  return undefined
}

export async function* portionsForBoth(
  [replica, primary]: Pair,
  keys: readonly Bytes[],
): AsyncGenerator<readonly Bytes[]> {
  for (const some of await readPortions(primary, keys)) yield* await readPortions(replica, some)
}

async function* keysOfEither([replica, primary]: Pair): AsyncGenerator<readonly Bytes[]> {
  yield* listedKeys(replica)
  for await (const keys of listedKeys(primary)) {
    const shared = new Set(await whatIsThere(replica, keys))
    yield keys.filter((key) => !shared.has(key))
  }
}

export async function differentKeys(pair: Pair, keys: readonly Bytes[]): Promise<Bytes[]> {
  if (keys.length === 0) return []
  const [own, theirs] = await Promise.all([readCopies(pair[0], keys), readCopies(pair[1], keys)])
  const different = keys.filter((_, i) => Math.abs(own[i]!.endsAtMs - theirs[i]!.endsAtMs) > EXPIRY_SLACK_MS)
  // The dumps of equal values can differ in order, encoding and version.
  const unsure = keys.filter((_, i) => own[i]!.dump !== theirs[i]!.dump)
  if (unsure.length === 0) return different
  const [left, right] = await Promise.all([valueTexts(pair[0], unsure), valueTexts(pair[1], unsure)])
  for (const [i, key] of unsure.entries()) {
    const isHash = left[i]?.startsWith('hash ') === true
    if (left[i] !== right[i] || (isHash && !(await haveSameFieldExpiries(...pair, key)))) different.push(key)
  }
  return [...new Set(different)]
}

function unreadable(reason: Message): TribRefusal {
  return new TribRefusal('NO_AUTH', [reason])
}
