import { randomUUID } from 'node:crypto'
import type { Bytes } from '../../engine/bytes.ts'
import { keySlot } from '../../engine/key-slot.ts'
import { replyBytes } from '../../engine/resp/reply-value.ts'
import { type Command, type Courier, type Delivery, type Errand, undone } from './courier.ts'
import { fillCommands } from './fill-commands.ts'
import type { Piece, Value } from './piece.ts'
import type { Result } from './trouble.ts'

export const FOREIGN_DUMP = /^ERR (DUMP payload version|Bad data format)/
const DRAFT_PREFIX = 'slotscope:draft:'
/** A draft that nobody finishes goes away by itself. */
const DRAFT_TTL_MS = String(60 * 60 * 1000)
const LENGTHS: Readonly<Record<Value['form'], string>> = { string: 'STRLEN', dump: 'EXISTS', list: 'LLEN', set: 'SCARD', hash: 'HLEN', zset: 'ZCARD', stream: 'XLEN' }
const EXISTS = 'a key of that name exists already'

/** A key that arrives in several pieces. */
export interface Arrival {
  /** @returns undefined while it waits for more */
  add(piece: Piece): Promise<Result | undefined>
  abandon(): Promise<void>
}

/**
 * Writes keys so that each appears whole or not at all. What takes more than one command is built under another name in the same slot, as a draft,
 * and then renamed. So a key that is replaced stays until its successor is complete.
 */
export class KeyWriter {
  readonly #courier: Courier
  readonly #replaces: boolean
  readonly #prefix = `${DRAFT_PREFIX}${randomUUID()}:`
  #draftCount = 0

  constructor(courier: Courier, replaces: boolean) {
    this.#courier = courier
    this.#replaces = replaces
  }

  isOwnDraft(key: Bytes): boolean {
    return key.startsWith(this.#prefix)
  }

  /** @returns what became of each piece */
  async writeWhole(pieces: readonly Piece[]): Promise<Result[]> {
    const drafts = pieces.map((piece) => (piece.value.form === 'string' || piece.value.form === 'dump' || hasExpired(piece) ? undefined : this.#draftFor(piece.key)))
    const filled = await this.#deliverSome(pieces.map(({ value }, index) => drafts[index] === undefined ? undefined : fillErrand(drafts[index], value, true)))
    const early = pieces.map((piece, index) => unfit(piece, filled[index]))
    const published = await this.#deliverSome(pieces.map((piece, index) => (early[index] === undefined ? this.#publishErrand(piece, drafts[index]) : undefined)))
    const results = early.map((result, index) => result ?? this.#resultOf(pieces[index]!, published[index]!))
    await this.#discard(drafts.filter((draft, index): draft is Bytes => draft !== undefined && results[index]!.outcome !== 'done'))
    return results
  }

  begin(key: Bytes): Arrival {
    const draft = this.#draftFor(key)
    let length = 0
    const add = async (piece: Piece): Promise<Result | undefined> => {
      const [filled] = await this.#courier.deliver([fillErrand(draft, piece.value, piece.part === 1)])
      if (filled!.failure !== undefined) return unfit(piece, filled)
      length += addedBy(piece, filled!)
      // A replica that has taken over may lack earlier pieces, and a full node may have evicted them.
      if (Number(replyBytes(filled!.replies.at(-1))) !== length) return { outcome: 'failed', reason: 'a part of its value was lost on the node while it was written', at: filled!.at }
      if (piece.hasMore) return undefined
      return unfit(piece, filled) ?? this.#resultOf(piece, (await this.#courier.deliver([this.#publishErrand(piece, draft)]))[0]!)
    }
    return {
      add: async (piece) => {
        const result = await add(piece)
        if (result !== undefined && result.outcome !== 'done') await this.#discard([draft])
        return result
      },
      abandon: () => this.#discard([draft]),
    }
  }

  #draftFor(key: Bytes): Bytes {
    return `${this.#prefix}${++this.#draftCount}{${tagOfSlot(keySlot(key))}}`
  }

  #publishErrand({ key, value, expiresAtMs }: Piece, draft: Bytes | undefined): Errand {
    const ttlMs = expiresAtMs === undefined ? undefined : String(Math.max(1, expiresAtMs - Date.now()))
    if (draft !== undefined) return { key, commands: [ttlMs === undefined ? ['PERSIST', draft] : ['PEXPIRE', draft, ttlMs], [this.#replaces ? 'RENAME' : 'RENAMENX', draft, key]] }
    const { bytes } = value as Extract<Value, { bytes: Bytes }>
    if (value.form === 'dump') return { key, commands: [['RESTORE', key, ttlMs ?? '0', bytes, ...(this.#replaces ? ['REPLACE'] : [])]] }
    return { key, commands: [['SET', key, bytes, ...(ttlMs === undefined ? [] : ['PX', ttlMs]), ...(this.#replaces ? [] : ['NX'])]] }
  }

  #resultOf(piece: Piece, delivery: Delivery): Result {
    const { failure, replies, at } = delivery
    // The draft got its expiry first, and didn't live until it was renamed.
    if (failure === 'ERR no such key' && hasExpired(piece)) return { outcome: 'gone', at }
    if (failure?.startsWith('BUSYKEY') === true) return undone({ ...delivery, failure: undefined }, EXISTS)
    return failure === undefined && ['OK', '1'].includes(replyBytes(replies.at(-1)) ?? '') ? { outcome: 'done', at } : undone(delivery, EXISTS)
  }

  async #deliverSome(errands: readonly (Errand | undefined)[]): Promise<(Delivery | undefined)[]> {
    const deliveries = await this.#courier.deliver(errands.filter((errand) => errand !== undefined))
    let next = 0
    return errands.map((errand) => errand && deliveries[next++])
  }

  /** A draft loses its expiry just before it is renamed. It gets one again, in case the user may not send UNLINK. */
  async #discard(drafts: readonly Bytes[]): Promise<void> {
    await this.#courier.deliver(drafts.map((draft) => ({ key: draft, commands: [['PEXPIRE', draft, '1000'], ['UNLINK', draft]], isOnce: true })))
  }
}

/** The first piece clears the draft, so it can be sent again. The last reply is the draft's length. */
function fillErrand(draft: Bytes, value: Value, isFirst: boolean): Errand {
  const clear: Command[] = isFirst ? [['DEL', draft]] : []
  return { key: draft, commands: [...clear, ...fillCommands(draft, value), ['PEXPIRE', draft, DRAFT_TTL_MS], [LENGTHS[value.form], draft]], isOnce: !isFirst }
}

/** By how much a piece has made its draft longer. A scan may give a member twice, so for those types the server says it. */
function addedBy({ value, part }: Piece, { replies }: Delivery): number {
  if (value.form === 'string') return value.bytes.length
  if (value.form === 'dump') return 1
  if (value.form === 'list') return value.members.length
  if (value.form === 'stream') return value.entries.length
  return Number(replyBytes(replies.slice(part === 1 ? 1 : 0, -2)[0]) ?? 0)
}

function hasExpired({ expiresAtMs = Infinity }: Piece): boolean {
  return expiresAtMs <= Date.now()
}

/** Why a key is not to be published. A draft that went unanswered is a plain failure, for the key itself was not touched. */
function unfit(piece: Piece, filled: Delivery | undefined): Result | undefined {
  if (filled?.failure !== undefined) return { outcome: 'failed', reason: filled.failure, at: filled.at }
  const hasNoDraft = filled !== undefined && replyBytes(filled.replies.at(-2)) === '0'
  return hasExpired(piece) || hasNoDraft ? { outcome: 'gone', at: filled?.at } : undefined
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
