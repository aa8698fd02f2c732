import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { Message } from '../../shared/message.ts'
import { keepAside } from '../backup/keep-aside.ts'
import { infoOf } from '../import/live/info-of.ts'
import { moveMessages } from '../messages/move.ts'
import { closeEarlierConnections } from '../operation/connection-marks.ts'
import type { CopiedSlots } from '../operation/journal-record.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { type Ends, presentPrimary } from '../operation/present-primary.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { sortedRanges, rangesText, slotsOf } from '../../shared/slots.ts'
import { answeredBy, dropCopies, dropKept } from '../safe-deletion.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { TribNode } from '../trib-node.ts'
import { compareBusyKeys } from './busy-keys.ts'
import { sendDoubledOn } from './doubled-keys.ts'
import { followSources } from './follow-source.ts'
import { outwaitHandOvers } from './late-hand-overs.ts'
import { countKeys, countSelected, setEverySlot } from './slot-commands.ts'
import { splitDetails, splitHeadline, type SplitKeys } from './split-keys.ts'
import { keysInSlots } from '../slot-keys.ts'

/** Room for keys that were created since they were counted. */
const MORE_KEYS = 16

/**
 * Deletes the copies that a killed process left at a node that is importing their slots. The journal only says where to look: a copy is
 * deleted only after its key was seen at the slot's owner, or after its value was saved to disk.
 * @param ends the present primaries. Either may have the copies, since a rollback moves the other way.
 * @returns the keys that turned out to be no copies
 * @throws TribRefusal, ConnectFailure
 */
export async function dropLeftCopies(ends: Ends, context: StepContext): Promise<SplitKeys[]> {
  const { copied } = context
  if (copied === undefined) return []
  const splits: SplitKeys[] = []
  const holderId = await presentPrimary(copied.nodeId, context)
  const holder = await context.nodes.get(holderId)
  const ownerId = await presentPrimary(holderId === ends.sourceId ? ends.targetId : ends.sourceId, context)
  const named = new Set(slotsOf(copied.ranges))
  await closeEarlierConnections(holder, context.operationId)
  await followSources(holderId, context)
  if (holderId !== ownerId && (holderId !== copied.nodeId || (await hasBeenReplica(holder, copied)))) {
    await importAgain(holder, ownerId, await stillAt(await context.nodes.get(ownerId), [...named]))
  }
  const { myself } = await holder.view()
  const byOwner = Map.groupBy(
    myself.importing.filter(({ slot }) => named.has(slot)),
    ({ fromNodeId }) => fromNodeId,
  )
  for (const [ownerId, importing] of byOwner) {
    const owner = await context.nodes.get(await presentPrimary(ownerId, context))
    const slots = await stillAt(
      owner,
      importing.map(({ slot }) => slot),
    )
    const counts = await countSelected(holder, slots)
    const left = slots.filter((_, i) => counts[i]! > 0)
    const keys = await keysInSlots(
      holder,
      left,
      left.map((slot) => counts[slots.indexOf(slot)]! + MORE_KEYS),
    )
    if (left.length > 0) await ruleOutHandOvers(owner, context)
    const opened = new Set((await owner.view()).myself.migrating.map(({ slot }) => slot))
    const { true: ofOpened = [], false: others = [] } = Object.groupBy(
      keys.flat(),
      (key) => String(opened.has(keySlot(key))) as 'true' | 'false',
    )
    const copies = new LeftCopies(holder, owner, context)
    await copies.settleOpened(ofOpened, holderId)
    const handedOver = await copies.clear(others)
    // If another node has taken the place of the owner that handed these keys over, it doesn't redirect clients to them until it is told
    // to. Without this, the next run would also take them for copies of keys that clients have deleted.
    await setEverySlot(owner, handedOver, ['MIGRATING', holderId])
    doubtDeletions(handedOver, owner, context)
    splits.push(...copies.splits)
  }
  // From now on the holder may get keys in other ways, and no later attempt must take those for copies.
  context.touch([])
  return splits
}

/** No hand-over that was sent earlier may run once its copies are gone. None reaches another process than the one it was sent to. */
async function ruleOutHandOvers(owner: TribNode, { copied, operationId }: StepContext): Promise<void> {
  const { runId } = await serverFacts(owner)
  const isOtherProcess = runId !== undefined && runId !== (copied?.ownerRun ?? runId)
  if (!isOtherProcess && !(await closeEarlierConnections(owner, operationId))) await outwaitHandOvers(owner)
}

/**
 * Call this after `dropLeftCopies` when a replica has taken the source's place. What the target still has of the step's open slots are the
 * keys themselves. Makes the new source send clients there, and finds the keys that it has served with another value meanwhile.
 * @throws TribRefusal, ConnectFailure
 */
export async function reopenAtSuccessor({ sourceId, targetId }: Ends, context: StepContext): Promise<SplitKeys[]> {
  const [owner, holder] = (await context.nodes.all([sourceId, targetId])) as [TribNode, TribNode]
  const { slotRanges, migrating } = (await owner.view()).myself
  const [touched, owned] = [new Set(slotsOf(context.touched)), new Set(slotsOf(slotRanges))]
  const slots = (await holder.view()).myself.importing
    .map(({ slot }) => slot)
    .filter((slot) => touched.has(slot) && owned.has(slot))
  const counts = await countSelected(holder, slots)
  const begun = slots.filter((_, i) => counts[i]! > 0)
  await setEverySlot(owner, begun, ['MIGRATING', targetId])
  doubtDeletions(
    begun.filter((slot) => !migrating.some((open) => open.slot === slot)),
    owner,
    context,
  )
  const keys = await keysInSlots(
    holder,
    begun,
    counts.filter((count) => count > 0).map((count) => count + MORE_KEYS),
  )
  const copies = new LeftCopies(holder, owner, context)
  await copies.settleOpened(keys.flat(), targetId)
  return copies.splits
}

/**
 * Opens slots again that the source has forgotten to be moving, as Redis does when it fails over and back.
 * @returns whether there were any. Clients may have created keys of them at the source.
 * @throws TribRefusal, ConnectFailure
 */
export async function reopenForgotten(
  source: TribNode,
  { slots, targetId }: Pick<SlotMove, 'slots' | 'targetId'>,
  context: StepContext,
): Promise<boolean> {
  const { slotRanges, migrating } = (await source.view()).myself
  const [owned, open] = [new Set(slotsOf(slotRanges)), new Set(migrating.map(({ slot }) => slot))]
  const closed = slots.filter((slot) => owned.has(slot) && !open.has(slot))
  await setEverySlot(source, closed, ['MIGRATING', targetId])
  doubtDeletions(closed, source, context)
  return closed.length > 0
}

/** For slots that their owner has served without knowing that some keys were elsewhere. Nothing shows which of those clients have deleted. */
export function doubtDeletions(slots: readonly number[], owner: TribNode, context: StepContext): void {
  if (slots.length > 0) doubt(moveMessages.deletedMayBeBack(owner.name, rangesText(sortedRanges(slots))), context)
}

function doubt(text: Message, { verification, onEvent }: StepContext): void {
  if (verification === undefined) onEvent({ kind: 'warning', text })
  else verification.doubtForGood(text)
}

/** Others may have given a slot to a third node since. Nothing tells copies of its keys then, and a repair brings them to that node. */
async function stillAt(owner: TribNode, slots: readonly number[]): Promise<number[]> {
  const { myself } = await owner.view()
  const own = new Set([...slotsOf(myself.slotRanges), ...myself.importing.map(({ slot }) => slot)])
  return slots.filter((slot) => own.has(slot))
}

/** For `CopiesMark.holderHistory`. @throws ConnectFailure */
export async function formerHistoryOf(node: TribNode): Promise<string | undefined> {
  return (await infoOf(node, 'replication')).get('master_replid2')
}

/** Whether the holder has failed over and back since it got the copies. @throws ConnectFailure */
export async function hasBeenReplica(holder: TribNode, { holderHistory }: CopiedSlots): Promise<boolean> {
  return holderHistory !== undefined && holderHistory !== ((await formerHistoryOf(holder)) ?? holderHistory)
}

/**
 * Makes a replica that has taken the holder's place import the slots again. It has the copies, but doesn't know that their slots were open,
 * so nobody would find them. They are counted afterwards, because Redis 8.4 and later hide them until then.
 */
async function importAgain(holder: TribNode, ownerId: string, slots: readonly number[]): Promise<void> {
  const { myself } = await holder.view()
  const known = new Set([...slotsOf(myself.slotRanges), ...myself.importing.map(({ slot }) => slot)])
  const others = slots.filter((slot) => !known.has(slot))
  await setEverySlot(holder, others, ['IMPORTING', ownerId])
  const counts = await countKeys(holder, others)
  await setEverySlot(
    holder,
    others.filter((_, i) => counts[i] === 0),
    ['STABLE'],
  )
}

/** Handing over deletes all keys of a slot at once. Clients seldom delete most of them. */
function mostlyGone(keys: readonly Bytes[], gone: readonly Bytes[]): Set<number> {
  const [keysBySlot, goneBySlot] = [Map.groupBy(keys, keySlot), Map.groupBy(gone, keySlot)]
  return new Set(goneBySlot.keys().filter((slot) => goneBySlot.get(slot)!.length * 2 > keysBySlot.get(slot)!.length))
}

class LeftCopies {
  readonly splits: SplitKeys[] = []
  private readonly holder: TribNode
  private readonly owner: TribNode
  private readonly context: StepContext

  constructor(holder: TribNode, owner: TribNode, context: StepContext) {
    this.holder = holder
    this.owner = owner
    this.context = context
  }

  /**
   * For slots that the owner has opened. A key that only the holder has is the holder's own and stays. For the others, the owner's value is
   * moved to the holder; if the holder's value differs, it is saved to disk first.
   */
  async settleOpened(keys: readonly Bytes[], holderId: string): Promise<void> {
    const { holder, owner, context } = this
    const { same, different } = await compareBusyKeys(owner, holder, keys)
    // A replica, or an owner that has loaded older data, may have missed that a key had gone, while clients went on changing it at the holder.
    const kept =
      different.length > 0 && (await this.ownerNow()) !== 'same'
        ? await this.keepSplit(different)
        : await this.keepCopies(different)
    await sendDoubledOn([...same, ...kept], { source: owner, target: holder, targetId: holderId }, context)
  }

  /** @returns the slots of which the holder has the keys themselves, not copies */
  async clear(keys: readonly Bytes[]): Promise<number[]> {
    const { holder, owner, context } = this
    const { same, different } = await compareBusyKeys(owner, holder, keys)
    const compared = new Set([...same, ...different])
    // A key that the owner lacked at the comparison counts as gone even if it has one now: a client has just created that.
    const lacking = await answeredBy(
      owner,
      keys.filter((key) => !compared.has(key)),
    )
    const gone = [...lacking, ...(await dropCopies({ holder, owner, keys: same, onEvent: context.onEvent })).gone]
    const mayHaveGone = gone.length === 0 ? undefined : await this.slotsThatMayHaveGone(keys, gone)
    const opened = new Set(slotsOf(context.copied?.opened ?? []))
    const handedOver = new Set(gone.map(keySlot).filter((slot) => opened.has(slot) || mayHaveGone?.has(slot)))
    const split = new Set(await this.splitOf(different, same, opened.union(handedOver)))
    this.doubtEmptied(mostlyGone(keys, gone).difference(handedOver))
    const stale = [
      ...different.filter((key) => !split.has(key)),
      ...gone.filter((key) => !handedOver.has(keySlot(key))),
    ]
    const kept = [...(await this.keepSplit([...split])), ...(await this.keepCopies(stale))]
    await dropKept({ holder, keys: kept, onEvent: context.onEvent }, context.asideFolder ?? '')
    return [...handedOver]
  }

  /**
   * Finds the keys that had moved, and that clients have created anew at an owner who didn't know that. A slot was only copied if the owner
   * lacks none of its keys and has some of them unchanged. Where nothing shows that, a successor's keys count as split.
   */
  private async splitOf(
    different: readonly Bytes[],
    same: readonly Bytes[],
    handedOver: ReadonlySet<number>,
  ): Promise<Bytes[]> {
    if (different.length === 0) return []
    const isSuccessor = (await this.ownerNow()) === 'successor'
    const onlyCopied = new Set(same.map(keySlot))
    return different.filter((key) => handedOver.has(keySlot(key)) || (isSuccessor && !onlyCopied.has(keySlot(key))))
  }

  /**
   * Whether the owner is the process that the keys came from, the same node after a restart, or a replica that took its place. A node that
   * has failed over and back is its own successor: as a replica, Redis forgets which slots it had opened.
   */
  private async ownerNow(): Promise<'same' | 'restarted' | 'successor'> {
    const { ownerRun, ownerEpoch } = this.context.copied ?? {}
    const [{ runId }, { myself }] = await Promise.all([serverFacts(this.owner), this.owner.view()])
    if (ownerEpoch !== undefined && ownerEpoch !== String(myself.configEpoch)) return 'successor'
    if (runId !== undefined && runId === ownerRun) return 'same'
    return this.context.nodes.planOf(myself.nodeId).role === 'replica' ? 'successor' : 'restarted'
  }

  /**
   * Finds slots that the owner may have handed over. Usually a key that the owner lacks was deleted by a client after it was copied,
   * because the owner alone serves the slot. But if the owner opened the slot and handed over its keys, the copy is the key itself and goes
   * on with its slot. Two kinds of owner can't tell: a replica that took the owner's place doesn't know which slots were open, and a
   * restarted owner doesn't know those it opened just before it stopped.
   */
  private async slotsThatMayHaveGone(
    keys: readonly Bytes[],
    gone: readonly Bytes[],
  ): Promise<{ has(slot: number): boolean }> {
    const ownerNow = await this.ownerNow()
    if (ownerNow !== 'restarted') return { has: () => ownerNow === 'successor' }
    return mostlyGone(keys, gone).intersection(new Set(slotsOf(this.context.copied?.unanswered ?? [])))
  }

  /** It looks the same if the owner had handed them over when the process was killed, and somebody has closed the slots there by hand. */
  private doubtEmptied(slots: ReadonlySet<number>): void {
    const { holder, owner, context } = this
    if (slots.size > 0)
      doubt(moveMessages.emptiedOrClosed(owner.name, rangesText(sortedRanges(slots)), holder.name), context)
  }

  private async keepSplit(keys: readonly Bytes[]): Promise<Bytes[]> {
    const { asideFolder = '', onEvent } = this.context
    const kept = await this.keep(keys)
    if (kept.length === 0) return kept
    const split = { keys: kept, holder: this.holder.name, owner: this.owner.name, folder: asideFolder }
    this.splits.push(split)
    // Said at once, because this process may not live to the end of the step.
    onEvent({ kind: 'warning', text: splitHeadline(split) })
    for (const text of splitDetails(split)) onEvent({ kind: 'note', text })
    return kept
  }

  private async keepCopies(keys: readonly Bytes[]): Promise<Bytes[]> {
    const { asideFolder = '', onEvent } = this.context
    const kept = await this.keep(keys)
    if (kept.length > 0)
      onEvent({
        kind: 'note',
        text: `${this.holder.name} had copies of ${kept.length} key(s) that clients have changed or deleted since. They are kept on disk; to bring them back: slotscope trib restore HOST:PORT ${asideFolder}`,
      })
    return kept
  }

  /** @returns the keys whose values are on disk now */
  private async keep(keys: readonly Bytes[]): Promise<Bytes[]> {
    const { asideFolder } = this.context
    return keys.length === 0 || asideFolder === undefined ? [] : keepAside(this.holder, keys, asideFolder)
  }
}
