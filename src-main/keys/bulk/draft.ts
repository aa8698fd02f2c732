import { randomUUID } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { english, type Message } from '../../shared/message.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { LENGTH_COMMANDS } from '../values/key-head.ts'
import type { Command, Delivery, KeyRequest } from './retrying-sender.ts'
import { fillCommands, lossesWithout, type StreamFeature } from './fill-commands.ts'
import { type Loss, unreadParts } from './findings.ts'
import type { TimedCommand } from './node-clocks.ts'
import { fieldExpiriesOf, type Piece, type Value } from './piece.ts'
import { isUnknownCommand } from './replies.ts'

/** How long a value should be. */
export interface Extent {
  /** Undefined for a dump, whose checksum the node has checked. */
  readonly length: number | undefined
  /** Each makes a hash shorter by one. */
  readonly fieldExpiries: readonly number[]
}

/** A draft that nobody finishes goes away by itself. */
export const DRAFT_TTL_MS = String(60 * 60 * 1000)
/** To find an ending that keeps the slot, some 16,000 names are hashed. */
const MAX_TRIED_NAME_BYTES = 1000

export function leastLength({ length = 0, fieldExpiries }: Extent, atMs: number): number {
  return Math.max(0, length - fieldExpiries.filter((expiresAtMs) => expiresAtMs <= atMs).length)
}

export function expiryCommand(key: Bytes, expiresAtMs: number | undefined): TimedCommand {
  return expiresAtMs === undefined ? ['PERSIST', key] : ['PEXPIRE', key, { untilMs: expiresAtMs }]
}

/** Deletes a draft with the one command that each draft needs anyway. */
export function clearCommand(name: Bytes): Command {
  return ['PEXPIRE', name, '0']
}

/** A key that is being built under another name. */
export class Draft implements Extent {
  readonly name: Bytes
  readonly fieldExpiries: number[] = []
  readonly losses: Loss[] = []
  length: number | undefined = 0
  #sent: { readonly value: Value; readonly commands: readonly TimedCommand[] } | undefined

  constructor(name: Bytes) {
    this.name = name
  }

  /** Whether it is a hash that has no fields left. */
  get hasExpired(): boolean {
    return this.#sent?.value.form === 'hash' && leastLength(this, Date.now()) === 0
  }

  /** The first piece clears the draft, so it can be sent again. The last reply is the draft's length. */
  requestFor(piece: Piece, lacking: ReadonlySet<StreamFeature>): KeyRequest {
    const value = this.#withoutExpiredFields(piece.value)
    const measure = [LENGTH_COMMANDS.get(value.form) ?? 'EXISTS', this.name]
    const commands = [
      ...(piece.part === 1 ? [clearCommand(this.name)] : []),
      ...fillCommands(this.name, value, lacking),
      ...this.#trialFor(piece),
      ['PEXPIRE', this.name, DRAFT_TTL_MS],
      measure,
    ]
    this.#sent = { value, commands }
    this.losses.push(...unreadParts(value), ...lossesWithout(lacking, value))
    return { key: this.name, commands, isOnce: piece.part > 1 }
  }

  /** Takes the answer to the last request. A full node may have evicted the draft, and a replica that took over may lack parts. @returns what is wrong */
  confirm({ failure, replies, answeredAtMs }: Delivery): Message | undefined {
    const { value, commands } = this.#sent!
    const repliesTo = (...names: readonly unknown[]): Delivery['replies'] =>
      replies.filter((_, index) => names.includes(commands[index]![0]))
    if (isUnknownCommand(failure) && /hpexpire/i.test(english(failure!))) return bulkMessages.fieldExpiryUnsupported
    if (failure !== undefined) return failure
    const length = Number(replyBytes(replies.at(-1)))
    if (value.form === 'dump') {
      this.length = undefined
      return length === 1 ? undefined : bulkMessages.partLost
    }
    // A scan may give a member twice, so for those types the server says how many were new.
    this.length = this.length! + (countOf(value) ?? Number(replyBytes(repliesTo('HSET', 'SADD', 'ZADD')[0]) ?? 0))
    for (const expiresAtMs of fieldExpiriesOf(value)) this.fieldExpiries.push(expiresAtMs)
    this.losses.push([
      'deletedPending',
      repliesTo('XCLAIM', 'XNACK').filter((reply) => replyItems(reply)?.length === 0 || replyBytes(reply) === '0')
        .length,
    ])
    return length === this.length || (length < this.length && length >= leastLength(this, answeredAtMs))
      ? undefined
      : bulkMessages.partLost
  }

  /** The rename follows the last change of the expiry in one pipeline, so a refusal of that change has to show before. */
  #trialFor({ hasMore, expiresAtMs }: Piece): TimedCommand[] {
    const isLikeDraftTtl = expiresAtMs !== undefined && expiresAtMs < Date.now() + Number(DRAFT_TTL_MS)
    return hasMore || isLikeDraftTtl ? [] : [expiryCommand(this.name, expiresAtMs)]
  }

  #withoutExpiredFields(value: Value): Value {
    if (value.form !== 'hash') return value
    const nowMs = Date.now()
    const fields = value.fields.filter(([, , expiresAtMs = Infinity]) => expiresAtMs > nowMs)
    this.losses.push(['expiredFields', value.fields.length - fields.length])
    return { form: 'hash', fields }
  }
}

function countOf(value: Value): number | undefined {
  if (value.form === 'string') return value.bytes.length
  if (value.form === 'list') return value.members.length
  return value.form === 'stream' ? value.entries.length : undefined
}

/** Of any job. */
export function isDraft(key: Bytes): boolean {
  return /slotscope:draft:[0-9a-f-]{36}:\d/.test(key)
}

/** Names for the drafts of one job, each in the slot of its key. */
export class DraftNames {
  readonly #mark: Bytes
  #count = 0

  /** @param uuid a job that goes on in another process finds its drafts by it */
  constructor(uuid: string = randomUUID()) {
    this.#mark = `slotscope:draft:${uuid}:`
  }

  includes(key: Bytes): boolean {
    return key.includes(this.#mark)
  }

  /** Apart from the keys of applications. */
  apartFrom(key: Bytes): Bytes {
    return `${this.#mark}${++this.#count}{${tagOfSlot(keySlot(key))}}`
  }

  /** Begins with the key's name, so that an ACL pattern like `app:*` covers it. */
  beside(key: Bytes): Bytes {
    const [stem, slot] = [`${key}:${this.#mark}${++this.#count}`, keySlot(key)]
    let name = `${stem}{${tagOfSlot(slot)}}`
    // After a brace that makes no tag, no other does.
    for (let tried = 0; keySlot(name) !== slot; tried++) {
      if (key.length > MAX_TRIED_NAME_BYTES) return this.apartFrom(key)
      name = `${stem}:${tried.toString(36)}`
    }
    return name
  }
}

const tags = new Map<number, string>()
let triedCount = 0

function tagOfSlot(slot: number): string {
  while (!tags.has(slot)) {
    const tag = (triedCount++).toString(36)
    if (!tags.has(keySlot(tag))) tags.set(keySlot(tag), tag)
  }
  return tags.get(slot)!
}
