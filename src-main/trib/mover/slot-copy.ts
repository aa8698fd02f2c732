import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import type { TribListener } from '../event.ts'
import { dropCopies, dropOwnCopies, whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import type { FailoverGuard } from './failover-guard.ts'
import { fingerprintOf } from './fingerprint.ts'
import {
  HAND_OVER_SAME_SCRIPT,
  HAND_OVER_SCRIPT,
  KEYS_DELETED,
  KEYS_IN_ONE_DEL,
  TTLS_CAME,
} from './hand-over-script.ts'
import { handOverDeadline } from './late-hand-overs.ts'
import { restoreRequest, type KeyCopy } from './restore-request.ts'
import { countSelected, firstKeysInSlots, LONG_TIMEOUT_MS } from './slot-commands.ts'
import type { SlotTextReader, SlotTexts } from './slot-texts.ts'
import { isCrowded, MAX_COPIED_BYTES } from './worth-copying.ts'

/** How many times to try a slot in which clients keep changing keys. Keys that changed are left out of the next try. */
const ROUNDS = 4
/** Room for keys created since they were counted. Any others follow once the slot is open. */
const MORE_KEYS = 16

/** Both ends of a copied slot. */
export interface CopyEnds {
  readonly source: TribNode
  readonly target: TribNode
  readonly targetId: string
  /** Asked before the source deletes keys. */
  readonly guard: Pick<FailoverGuard, 'confirm' | 'received'>
  /** How many milliseconds the target's clock is ahead of the source's. */
  readonly clockDifferenceMs: number
  readonly onEvent: TribListener
  /** Called if the connection is lost after the source was asked to hand over a slot and before it has answered. */
  readonly onUnanswered: (slot: number) => void
}

interface Written {
  readonly replies: readonly RespValue[]
  /** How many keys of the slot the target has now. */
  readonly count: number
}

/**
 * What became of a slot. If it is open, its keys are at the target and the source redirects clients there. If not, its keys still have to
 * go by MIGRATE; `refusal` is the target's reply if it would not take a key.
 */
export type CopyOutcome =
  | { readonly isOpen: true; readonly movedCount: number }
  | { readonly isOpen: false; readonly why: 'changing' | 'crowded' | 'large' | 'refused' }
  | { readonly isOpen: false; readonly why: 'not-taken'; readonly refusal: Bytes }

/** A sample has missed its large values. The hand-over would block the source too long. */
const TOO_LARGE: CopyOutcome = { isOpen: false, why: 'large' }

/**
 * Moves the keys of one slot. First copies them while nobody can see the copies: the target is importing the slot, and the source owns it
 * and redirects nobody. Then deletes them at the source and opens the slot in one stroke, if they are still what was copied. So at any
 * moment, clients see each key exactly once. Keys that changed meanwhile stay at the source, and their copies are deleted.
 */
export class SlotCopy {
  private readonly ends: CopyEnds
  private readonly slot: number
  /** What this process, and nobody else, has put into the target. */
  private readonly copies = new Map<Bytes, KeyCopy>()
  private hasTtls = false
  /** Of the next hand-over. It is set before the copies are counted, so a process that was suspended can't rely on an old count. */
  private deadline: Bytes = '0'

  constructor(ends: CopyEnds, slot: number) {
    this.ends = ends
    this.slot = slot
  }

  /**
   * Moves the slot's keys if it can. The target must be importing the slot and have no key of it.
   * @throws ConnectFailure, TribRefusal
   */
  async run(keyCount: number, reader: SlotTextReader): Promise<CopyOutcome> {
    const [texts, deadline] = await Promise.all([
      reader.read(this.slot, keyCount + MORE_KEYS),
      handOverDeadline(this.ends.source),
    ])
    this.deadline = deadline
    if (texts !== undefined) return texts.sizeBytes > MAX_COPIED_BYTES ? TOO_LARGE : this.copyTexts(texts)
    // Expiry times and other types cost the hand-over a call for each key, and the node would stand still too long.
    if (isCrowded({ keyCount })) return { isOpen: false, why: 'crowded' }
    const [keys = []] = await firstKeysInSlots(this.ends.source, [this.slot], [keyCount + MORE_KEYS])
    if (!(await this.read(keys))) return { isOpen: false, why: 'refused' }
    if (this.copies.values().reduce((sum, { bytes }) => sum + bytes.length, 0) > MAX_COPIED_BYTES) return TOO_LARGE
    const refusal = await this.learn(await this.write(restoreRequest(this.copies), this.copies.size))
    if (refusal !== undefined) return this.giveBack(refusal)
    const reply = await this.handOverSame(fingerprintOf(this.copies, this.hasTtls), this.copies.size, () =>
      this.copies.keys(),
    )
    return reply.type === 'integer' ? this.opened() : this.compareAndHandOver(reply)
  }

  private async copyTexts(texts: SlotTexts): Promise<CopyOutcome> {
    const written = await this.write(texts.restoreRequest(), texts.count)
    const isTaken = written.count === texts.count && written.replies.every(({ type }) => type === 'simple')
    const reply = isTaken
      ? await this.handOverSame(texts.fingerprint(), texts.count, () => texts.copies().keys())
      : undefined
    if (reply?.type === 'integer') return { isOpen: true, movedCount: texts.count }
    for (const [key, copy] of texts.copies()) this.copies.set(key, copy)
    const refusal = await this.learn(written)
    return refusal === undefined ? this.compareAndHandOver(reply) : this.giveBack(refusal)
  }

  private async giveBack(refusal: Bytes): Promise<CopyOutcome> {
    await this.takeBack()
    return refusal.startsWith('BUSYKEY')
      ? { isOpen: false, why: 'changing' }
      : { isOpen: false, why: 'not-taken', refusal }
  }

  private opened(): CopyOutcome {
    return { isOpen: true, movedCount: this.copies.size }
  }

  /** @param before the source's reply to the hand-over by fingerprint, if that was tried */
  private async compareAndHandOver(before: RespValue | undefined): Promise<CopyOutcome> {
    if (before !== undefined && hasDeleted(before)) return this.giveUp()
    for (let round = 1; ; round++) {
      const reply = await this.handOver()
      if (reply.type === 'integer') return this.opened()
      if (hasDeleted(reply)) return this.giveUp()
      const changed = replyItems(reply)
      if (changed === undefined || round === ROUNDS) {
        await this.takeBack()
        return {
          isOpen: false,
          why: reply.type !== 'error' || reply.message.includes(TTLS_CAME) ? 'changing' : 'refused',
        }
      }
      await this.leaveOut(changed)
    }
  }

  /** @returns false if the source refuses */
  private async read(keys: readonly Bytes[]): Promise<boolean> {
    if (keys.length === 0) return true
    const { source } = this.ends
    // INFO comes after the values. If the node has no key with an expiry now, and none when it hands over, any in between don't matter.
    const [values, keyspace] = await source.exchange(
      requestBytes(['MGET', ...keys]) + requestBytes(['INFO', 'keyspace']),
      2,
      LONG_TIMEOUT_MS,
    )
    const texts = replyItems(values!)
    if (texts === undefined) return false
    const others = keys.filter((_, i) => texts[i]!.type !== 'bulk')
    const dumps = await source.exchange(
      others.map((key) => requestBytes(['DUMP', key])).join(''),
      others.length,
      LONG_TIMEOUT_MS,
    )
    if (dumps.some((reply) => reply.type === 'error')) return false
    this.hasTtls = !(replyBytes(keyspace) ?? '').includes('expires=0')
    const ends = this.hasTtls ? await this.endsOf(keys) : undefined
    if (this.hasTtls && ends === undefined) return false
    let dumped = 0
    // In the node's own order, because the fingerprint depends on it.
    keys.forEach((key, i) => {
      const kind = texts[i]!.type === 'bulk' ? 'text' : 'dump'
      this.takeDown(key, kind, kind === 'text' ? texts[i]! : dumps[dumped++]!, ends?.[i] ?? NEVER)
    })
    return true
  }

  private takeDown(key: Bytes, kind: KeyCopy['kind'], value: RespValue, endsAtMs: number): void {
    if (value.type !== 'bulk' || endsAtMs === GONE) return
    this.copies.set(key, {
      kind,
      bytes: value.bytes,
      endsAtMs,
      endsThereAtMs: endsAtMs === NEVER ? 0 : endsAtMs + this.ends.clockDifferenceMs,
    })
  }

  /** Undefined if the source can't tell (before 7.0). */
  private async endsOf(keys: readonly Bytes[]): Promise<readonly number[] | undefined> {
    let text = ''
    for (const key of keys) text += `*2\r\n$11\r\nPEXPIRETIME\r\n$${key.length}\r\n${key}\r\n`
    const replies = await this.ends.source.exchange(text, keys.length, LONG_TIMEOUT_MS)
    const ends = replies.map((reply) => (reply.type === 'integer' ? Number(reply.value) : undefined))
    return ends.every((end) => end !== undefined) ? ends : undefined
  }

  /** Writes the copies, then counts the target's keys before the source deletes anything: the target may have evicted or expired some. */
  private async write(request: Buffer, keyCount: number): Promise<Written> {
    const { target } = this.ends
    const [replies, [count]] = await Promise.all([
      target.exchange(request, keyCount, LONG_TIMEOUT_MS),
      countSelected(target, [this.slot]),
    ])
    return { replies, count: count! }
  }

  /**
   * Forgets the copies that the target did not take.
   * @returns its first refusal, in its own words
   */
  private async learn({ replies, count }: Written): Promise<Bytes | undefined> {
    const keys = [...this.copies.keys()]
    const refusal = replies.find((reply) => reply.type === 'error')
    keys.forEach((key, i) => {
      if (replies[i]!.type !== 'simple') this.copies.delete(key)
    })
    if (refusal === undefined && count !== keys.length) await this.leaveOutMissing()
    return refusal?.type === 'error' ? refusal.message : undefined
  }

  private async leaveOutMissing(): Promise<void> {
    const there = new Set(await whatIsThere(this.ends.target, [...this.copies.keys()]))
    for (const key of [...this.copies.keys()]) if (!there.has(key)) this.copies.delete(key)
  }

  private handOverSame(fingerprint: Bytes, keyCount: number, keys: () => Iterable<Bytes>): Promise<RespValue> {
    return this.evaluate(
      [
        HAND_OVER_SAME_SCRIPT,
        '0',
        String(this.slot),
        this.ends.targetId,
        String(keyCount),
        fingerprint,
        this.hasTtls ? 'ends' : '',
      ],
      keys,
    )
  }

  private async handOver(): Promise<RespValue> {
    this.deadline = await handOverDeadline(this.ends.source)
    const [count] = await countSelected(this.ends.target, [this.slot])
    if (count !== this.copies.size) await this.leaveOutMissing()
    const entries = [...this.copies].sort(([, a], [, b]) => Number(a.kind === 'dump') - Number(b.kind === 'dump'))
    const copies = entries.map(([, copy]) => copy)
    const textCount = copies.filter(({ kind }) => kind === 'text').length
    const ends = this.hasTtls ? copies.map(({ endsAtMs }) => String(endsAtMs)) : []
    const args = [
      String(this.slot),
      this.ends.targetId,
      String(textCount),
      ...copies.map(({ bytes }) => bytes),
      ...ends,
    ]
    this.copies.clear()
    for (const [key, copy] of entries) this.copies.set(key, copy)
    return this.evaluate([HAND_OVER_SCRIPT, String(copies.length), ...this.copies.keys(), ...args], () =>
      this.copies.keys(),
    )
  }

  /** Runs a hand-over script and reports which keys it has deleted. The target was just seen to have them. */
  private async evaluate(args: readonly Bytes[], keys: () => Iterable<Bytes>): Promise<RespValue> {
    const { source, target, guard, onEvent, onUnanswered } = this.ends
    await guard.confirm()
    const reply = await source.send(['EVAL', ...args, this.deadline], LONG_TIMEOUT_MS).catch((error: unknown) => {
      onUnanswered(this.slot)
      throw error
    })
    if (reply.type !== 'integer') return reply
    guard.received(keys)
    // The list of keys is only made if somebody reads it.
    onEvent({
      kind: 'deletion',
      node: source.name,
      seenAt: target.name,
      commandCount: Math.ceil(Number(reply.value) / KEYS_IN_ONE_DEL),
      get keys() {
        return [...keys()]
      },
    })
    return reply
  }

  /** @param changed positions of these keys among the copies, starting at 1 */
  private async leaveOut(changed: readonly RespValue[]): Promise<void> {
    const keys = [...this.copies.keys()]
    const left = changed.map((number) => keys[Number(number.type === 'integer' ? number.value : 0n) - 1]!)
    await this.takeBack(left)
  }

  /** Deletes copies of keys that the source says it did not hand over. */
  private async takeBack(keys: readonly Bytes[] = [...this.copies.keys()]): Promise<void> {
    const { source, target, onEvent } = this.ends
    for (const key of keys) this.copies.delete(key)
    await dropOwnCopies({ holder: target, owner: source, keys, onEvent })
  }

  /** Deletes only the copies of keys that the source still has. The slot goes on by MIGRATE, which compares. */
  private async giveUp(): Promise<CopyOutcome> {
    const { source, target, onEvent } = this.ends
    await dropCopies({ holder: target, owner: source, keys: [...this.copies.keys()], onEvent })
    return { isOpen: false, why: 'refused' }
  }
}

/** After any other error, a key that the source lacks was removed by a client, and its copy must not stay. */
function hasDeleted(reply: RespValue): boolean {
  return reply.type === 'error' && reply.message.includes(KEYS_DELETED)
}

/** PEXPIRETIME of a key without expiry, and of one that doesn't exist (any more). */
const NEVER = -1
const GONE = -2
