import { setTimeout as delay } from 'node:timers/promises'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { slotsOf } from '../shared/slots.ts'
import type { LoadedNode } from './cluster-view.ts'
import { keyCountOf } from './databases.ts'
import { infoOf } from './import/live/info-of.ts'
import { countKeys } from './mover/slot-commands.ts'
import { TribRefusal } from './refusal.ts'
import { readReplicaLink } from './replica-link.ts'
import { tribMessages } from './messages/trib.ts'
import type { TribNode } from './trib-node.ts'

/*
 * A primary may restart empty, or with older data, while its replica can't follow. That replica has the only copies then. It drops them when
 * it is reset or restarted, or gets another primary, which servers give it by themselves after a failover or its primary's last slot.
 */

/** Clients may have deleted this share of a shard's keys since a replica lost its link. */
const STALE_SHARE = 0.5
/** A replica tries to connect once a second. */
const RECONNECT_MS = 1500
const ALL_SLOTS = Array.from({ length: SLOT_COUNT }, (_, slot) => slot)

type Member = Pick<LoadedNode, 'node' | 'myself'>

export interface LastCopiesQuestion {
  /** The nodes whose keys are safe: primaries, and replicas that are about to take over. */
  readonly keepers: readonly Member[]
  /** All, if absent. */
  readonly slots?: readonly number[] | undefined
  /** No replica has just changed its primary. So one with another replication history has data that its primary has lost. */
  readonly isSettled?: boolean
}

/** @throws TribRefusal NOT_EMPTY if the replica may have keys that nobody else has; ConnectFailure */
export async function refuseLastCopies(replica: Member, question: LastCopiesQuestion): Promise<void> {
  const refusal = await findLastCopies(replica, question)
  if (refusal !== undefined) throw refusal
}

/** The same, for a caller that only warns. @throws TribRefusal, ConnectFailure */
export async function findLastCopies(replica: Member, question: LastCopiesQuestion): Promise<TribRefusal | undefined> {
  if ((await countLastCopies(replica, question)) === 0) return undefined
  await delay(RECONNECT_MS)
  const count = await countLastCopies(replica, question)
  if (count === 0) return undefined
  return new TribRefusal('NOT_EMPTY', [tribMessages.replicaHasMore(replica.node.name, count)])
}

/** 0 if the replica only lags. */
async function countLastCopies(
  { node, myself }: Member,
  { keepers, slots = ALL_SLOTS, isSettled }: LastCopiesQuestion,
): Promise<number> {
  const primary = keepers.find((keeper) => keeper.myself.nodeId === myself.primaryId)?.node
  const link = primary && (await readReplicaLink(node, primary))
  if (link?.state === 'synced' || (await keyCountOf(node)) === 0) return 0
  const { heldCount, surplusCount } = await surplusIn(slots, node, keepers)
  const isAnyTooMany = isSettled === true && link?.state === 'down' && (await hasOtherHistory(node, primary!))
  return isAnyTooMany || surplusCount > heldCount * STALE_SHARE ? surplusCount : 0
}

/**
 * To replication, a key that has moved is a deleted one. So a primary has "all writes" of an older replica even if the target has lost
 * such keys since.
 * @returns how many more keys the replica has than all primaries, in slots that are leaving its primary or have left
 * @throws TribRefusal, ConnectFailure
 */
export async function missingMovedKeys(
  replica: Member,
  primary: Member,
  primaries: readonly Member[],
): Promise<number> {
  const open = new Set(
    primaries.flatMap(({ myself }) => [...myself.migrating, ...myself.importing]).map(({ slot }) => slot),
  )
  const settled = new Set(slotsOf(primary.myself.slotRanges).filter((slot) => !open.has(slot)))
  const otherCount = (await keyCountOf(replica.node)) - sum(await countKeys(replica.node, [...settled]))
  if (otherCount <= 0) return 0
  const others = ALL_SLOTS.filter((slot) => !settled.has(slot))
  const { heldCount, surplusCount } = await surplusIn(others, replica.node, primaries)
  // Since Redis 8.4, keys outside a shard's slots show only in the total.
  return surplusCount + otherCount - heldCount
}

async function surplusIn(
  slots: readonly number[],
  node: TribNode,
  keepers: readonly Member[],
): Promise<{ heldCount: number; surplusCount: number }> {
  const counts = await countKeys(node, slots)
  const held = slots.filter((_, i) => counts[i]! > 0)
  const own = counts.filter((count) => count > 0)
  const theirs = await Promise.all(keepers.map((keeper) => countKeys(keeper.node, held)))
  const surplus = own.map((count, i) => Math.max(0, count - sum(theirs.map((ofKeeper) => ofKeeper[i]!))))
  return { heldCount: sum(own), surplusCount: sum(surplus) }
}

/** Whether the replica has run commands that are not part of its primary's replication history. */
async function hasOtherHistory(replica: TribNode, primary: TribNode): Promise<boolean> {
  const [own, theirs] = await Promise.all([infoOf(replica, 'replication'), infoOf(primary, 'replication')])
  const ends = new Map([
    [theirs.get('master_replid2'), theirs.get('second_repl_offset')],
    [theirs.get('master_replid'), theirs.get('master_repl_offset')],
  ])
  return (
    own.has('master_replid') && Number(own.get('master_repl_offset')) > Number(ends.get(own.get('master_replid')) ?? -1)
  )
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0)
}
