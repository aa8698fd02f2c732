import { replyBytes } from '../../resp/reply-value.ts'
import { greatest } from '../../shared/extremes.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { settingsOf } from '../node-settings.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { roomAt } from '../preflight/room.ts'
import { replyLimitBytes } from '../read-portions.ts'
import { mayDeleteKeys } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { countKeys, LONG_TIMEOUT_MS } from './slot-commands.ts'
import { SlotCopy, type CopyEnds } from './slot-copy.ts'
import { SlotTextReader } from './slot-texts.ts'
import { isLastingRefusal, refuseTarget } from './target-probe.ts'
import { isCrowded, MAX_COPIED_BYTES, type SlotWithKeys, worthCopying } from './worth-copying.ts'

/** While the keys of one slot are read, those of another are written, and a third is handed over. */
const MIN_LANES = 3
/** Slots with few keys share writes and reads, which cost more than the keys do. */
const MAX_LANES = 24
const KEYS_UNDER_WAY = 6000

/**
 * Whether slots of this source can be copied. Numbered databases go by MIGRATE, because a script sees only one of them.
 * @throws ConnectFailure
 */
export async function canCopySlots(source: TribNode): Promise<boolean> {
  return (await serverFacts(source)).opensSlotsInScripts && !(await source.hasManyDatabases())
}

/**
 * Copies slots from one primary to another, several at a time. This is faster than MIGRATE, which reads the target's answers byte by byte
 * and blocks its node while it waits for them.
 */
export class SlotCopier {
  private readonly ends: CopyEnds
  private readonly context: StepContext
  private readonly reader: SlotTextReader
  /** The move has failed. Or scripts, DUMP or RESTORE are forbidden here or not understood, so only MIGRATE is left. */
  private isOver = false
  /** A try costs much, and the next crowded slot will have the same kind of keys and clients. */
  private hasCrowdedFailed = false
  private areEndsFit: Promise<boolean> | undefined

  constructor(ends: CopyEnds, context: StepContext) {
    this.ends = ends
    this.reader = new SlotTextReader(ends.source)
    this.context = context
  }

  /**
   * Moves those of the slots that can be copied, until the operation is stopped. The target must be importing them, and the source must not have opened them.
   * @param opened collects the slots for which the source now redirects clients, even if this ends with a failure
   * @param mostSlotBytes no slot is larger
   * @throws TribRefusal, ConnectFailure
   */
  async copy(slots: readonly SlotWithKeys[], opened: Set<number>, mostSlotBytes = MAX_COPIED_BYTES): Promise<void> {
    // A slot passes the throttle in one burst.
    const mostKeys = this.context.meter.mostKeysPerSecond ?? Infinity
    const fitting = slots.filter(({ keyCount }) => keyCount > 0 && keyCount <= mostKeys)
    // A node that evicts needs small batches, and a copy takes whole slots.
    if (
      fitting.length === 0 ||
      this.isOver ||
      this.context.meter.memoryGuard?.hasEvictingNode === true ||
      !(await canCopySlots(this.ends.source))
    )
      return
    if (!(await (this.areEndsFit ??= areFitForCopies(this.ends)))) return
    // Keys that the target already has must be compared, and only the way by MIGRATE does that.
    const [there, hasRoom, isAwaited] = await Promise.all([
      countKeys(
        this.ends.target,
        fitting.map(({ slot }) => slot),
      ),
      hasRoomForReplies(this.ends.source, MAX_LANES * mostSlotBytes),
      mayHaveBlockedClients(this.ends.target),
    ])
    if (!hasRoom || isAwaited) return
    const waiting = await worthCopying(
      this.ends.source,
      fitting.filter((_, i) => there[i] === 0),
      mostSlotBytes,
    )
    const laneCount = Math.max(
      MIN_LANES,
      Math.min(MAX_LANES, Math.floor(KEYS_UNDER_WAY / greatest(waiting.map(({ keyCount }) => keyCount)))),
    )
    const settled = await Promise.allSettled(Array.from({ length: laneCount }, () => this.work(waiting, opened)))
    const failed = settled.find((one) => one.status === 'rejected')
    if (failed !== undefined) throw failed.reason
  }

  /** Begins no further slot. */
  stop(): void {
    this.isOver = true
  }

  private async work(waiting: SlotWithKeys[], opened: Set<number>): Promise<void> {
    try {
      for (let next = waiting.shift(); next !== undefined && !this.isOver; next = waiting.shift())
        await this.copySlot(next, opened)
    } catch (error) {
      waiting.length = 0
      throw error
    }
  }

  /** A source that has been set to evict would do so for the values that wait to be read. */
  private async evictsAtSource(): Promise<boolean> {
    return (await this.context.meter.memoryGuard?.newEviction(this.ends.source.name)) !== undefined
  }

  private async copySlot({ slot, keyCount }: SlotWithKeys, opened: Set<number>): Promise<void> {
    if ((isCrowded({ keyCount }) && this.hasCrowdedFailed) || (await this.evictsAtSource())) return
    await this.context.meter.admit(keyCount, this.context.signal, undefined, this.ends.target.name)
    if (this.context.signal?.aborted === true || this.context.meter.memoryGuard?.hasEvictingNode === true) return
    const outcome = await new SlotCopy(this.ends, slot).run(keyCount, this.reader)
    if (outcome.isOpen) {
      opened.add(slot)
      this.context.noteOpened([slot])
      this.context.meter.keysMoved(outcome.movedCount)
    } else if (outcome.why === 'not-taken' && isLastingRefusal(outcome.refusal))
      throw refuseTarget(this.ends.target, outcome.refusal)
    else if (outcome.why === 'refused' || outcome.why === 'not-taken') this.isOver = true
    else if (isCrowded({ keyCount })) this.hasCrowdedFailed = true
  }
}

/**
 * Values that wait to be read count against the source's `maxmemory`, so it would evict keys or refuse writes for them. A second round of
 * the hand-over sends them back to it. MIGRATE frees its buffer before the next command. A source may also close a connection with too
 * many of them.
 */
async function hasRoomForReplies(source: TribNode, mostBytes: number): Promise<boolean> {
  const [room, limitBytes] = await Promise.all([roomAt(source), replyLimitBytes(source)])
  if (limitBytes < mostBytes) return false
  return room === undefined || room.freeBytes >= 2 * Math.min(mostBytes, room.limitBytes - room.freeBytes)
}

/**
 * A client that still waits in BLPOP or XREADGROUP from a time when the node served the slot would be served from a copy. No new one can
 * come, because the source redirects nobody.
 */
async function mayHaveBlockedClients(target: TribNode): Promise<boolean> {
  const info = replyBytes(await target.send(['INFO', 'clients'], LONG_TIMEOUT_MS))
  return info === undefined || /^blocked_clients:[1-9]/m.test(info)
}

async function areFitForCopies(ends: CopyEnds): Promise<boolean> {
  const answers = await Promise.all([mayDropCopies(ends), takesCopies(ends.source), takesCopies(ends.target)])
  return !answers.includes(false)
}

/** A node closes a connection whose request is too large. Strings are copied as they are, while MIGRATE compresses them. */
async function takesCopies(node: TribNode): Promise<boolean> {
  const limits = await settingsOf(node, ['proto-max-bulk-len', 'client-query-buffer-limit'])
  return limits.values().every((text) => Number(text) >= 2 * MAX_COPIED_BYTES)
}

/** A copy is deleted after ASKING, and only when the source has said whether it has the key. */
async function mayDropCopies({ source, target }: CopyEnds): Promise<boolean> {
  const [reply, asking, mayDelete] = await Promise.all([
    source.send(['EXISTS', 'slotscope:probe']),
    target.send(['ASKING']),
    mayDeleteKeys(target),
  ])
  return mayDelete && asking.type !== 'error' && (reply.type !== 'error' || !/'exists'/i.test(reply.message))
}
