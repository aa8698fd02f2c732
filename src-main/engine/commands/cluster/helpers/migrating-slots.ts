import type { Bytes } from '../../../../shared/bytes.ts'
import type { ClusterNode } from '../../../cluster/node.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import { ReplyError } from '../../../reply-error.ts'
import { spansOverlap, spanText } from '../../../slot-migration/slot-spans.ts'
import type { SlotRange } from '../../../../shared/slots.ts'
import type { CommandContext } from '../../context.ts'
import { clusterOf, readSlot } from './in-cluster.ts'

/** The length of a node id and of a migration's name. */
export const NAME_LENGTH = 40

/** Slot ranges that have the same owner, and the index of the next argument. */
export interface OwnedSpans {
  readonly spans: readonly SlotRange[]
  readonly owner: ClusterNode
  readonly next: number
}

/**
 * Reads pairs of first and last slot up to the next word. All slots must have the same owner.
 * @throws ReplyError with Valkey's wording (parseSlotRangesOrReply)
 */
export function readOwnedSpans(ctx: CommandContext, args: readonly Bytes[], from: number): OwnedSpans {
  const spans: SlotRange[] = []
  let owner: ClusterNode | undefined
  let at = from
  for (; at < args.length && integerFromText(args[at]!) !== undefined; at += 2) {
    const first = readSlot(args[at])
    if (at + 1 >= args.length) throw new ReplyError('ERR No end slot for final slot range')
    const last = readSlot(args[at + 1])
    if (first > last) throw new ReplyError(`ERR Start slot number ${first} is greater than end slot number ${last}.`)
    owner = ownerOf(ctx, first, last, owner)
    const overlapped = spans.find((span) => spansOverlap([span], [[first, last]]))
    if (overlapped !== undefined)
      throw new ReplyError(
        `ERR Slot range ${spanText([first, last])} overlaps with previous range ${spanText(overlapped)}.`,
      )
    spans.push([first, last])
  }
  if (owner === undefined) throw new ReplyError('ERR No slot ranges specified')
  return { spans, owner, next: at }
}

function ownerOf(ctx: CommandContext, first: number, last: number, before: ClusterNode | undefined): ClusterNode {
  const { core } = clusterOf(ctx)
  let owner = before
  for (let slot = first; slot <= last; slot++) {
    const here = core.slotOwner(slot)
    if (here === undefined) throw new ReplyError(`ERR Slot ${slot} has no node served.`)
    owner ??= here
    if (here !== owner) throw new ReplyError('ERR Requested slots span multiple shards')
  }
  return owner!
}

/** Whether CLUSTER SETSLOT has opened any slot. Migrations of whole slots can't start until all slots are stable again. */
export function openBySetslot(ctx: CommandContext): 'importing' | 'migrating' | undefined {
  const { view } = clusterOf(ctx).core
  if (view.importingFrom.size > 0) return 'importing'
  return view.migratingTo.size > 0 ? 'migrating' : undefined
}
