import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { formatAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { type RetryingSender, type Delivery, type KeyRequest, tookMs, undone } from './retrying-sender.ts'
import { clearCommand, Draft, DRAFT_TTL_MS, DraftNames, expiryCommand, type Extent } from './draft.ts'
import { emptyHashesAmong } from './empty-hashes.ts'
import { featuresOf, probeOf, type StreamFeature } from './fill-commands.ts'
import type { Loss } from './findings.ts'
import { hasExpired, type Piece, type Value } from './piece.ts'
import { isServerError, isUnavailable } from './replies.ts'
import type { Result } from './trouble.ts'

export const FOREIGN_DUMP = /^ERR (DUMP payload version|Bad data format)/
/** By how much a key may expire later at the target than was meant. */
export const WRITE_TOLERANCE_MS = 3000
const FORBIDDEN_KEY = /^NOPERM.* access .*key/
const HELD_UP_MS = 1000
const MAX_EXPIRY_ROUNDS = 2

/** What the target should have now. */
export interface Written extends Extent {
  readonly key: Bytes
  readonly type: string
  readonly expiresAtMs: number | undefined
  /** Whether it is known to have replaced no key. */
  readonly isNew: boolean
}

/** Only a key that is done has `written` and `losses`. */
export interface WriteResult extends Result {
  readonly written?: Written
  readonly losses?: readonly Loss[]
  /** The name at the target of a key that was skipped since it is there. */
  readonly kept?: Bytes
}

/** A key that arrives in several pieces. */
export interface Arrival {
  /** @returns undefined while it waits for more */
  add(piece: Piece): Promise<WriteResult | undefined>
  abandon(): Promise<void>
}

/** A key on its way. It has its result as soon as it can go no further. */
interface Write {
  piece: Piece
  draft?: Draft
  /** RENAME needs one ACL pattern that lets the draft be both read and written. COPY doesn't, but leaves the draft behind. */
  isCopied?: boolean
  result?: WriteResult | undefined
}

/**
 * Writes keys so that each appears whole or not at all. What takes more than one command is built under another name in the same slot, as a draft,
 * and then renamed. So a key that is replaced stays until its successor is complete.
 */
export class KeyWriter {
  readonly #sender: RetryingSender
  readonly #replaces: boolean
  readonly #tellsNew: boolean
  readonly #names: DraftNames
  /** By node and feature. */
  readonly #isLacking = new Map<string, boolean>()
  /** By node: why it lets no draft expire. */
  readonly #expiryRefusals = new Map<string | undefined, Message | undefined>()
  #draftsBeside = false

  /** @param tellsNew whether to ask if a key exists before it is replaced */
  constructor(sender: RetryingSender, replaces: boolean, tellsNew = false, names = new DraftNames()) {
    this.#names = names
    this.#sender = sender
    this.#replaces = replaces
    this.#tellsNew = tellsNew
  }

  /** @returns what became of each piece */
  async writeWhole(pieces: readonly Piece[]): Promise<WriteResult[]> {
    const writes = pieces.map((piece): Write => ({ piece }))
    const atOnce = this.#sender.cluster.service?.hasOwnDumps ? ['string'] : ['string', 'dump']
    await this.#fill(writes.filter(({ piece }) => !atOnce.includes(piece.value.form) && !hasExpired(piece)))
    await this.#publish(writes)
    await this.#publishOverEmptyHashes(writes)
    await this.#discard(writes)
    return writes.map(({ result }) => result!)
  }

  begin(): Arrival {
    let write: Write | undefined
    return {
      add: async (piece) => {
        write = { ...write, piece }
        await this.#fill([write])
        if (!piece.hasMore) await this.#publish([write])
        await this.#publishOverEmptyHashes([write])
        if (write.result !== undefined) await this.#discard([write])
        return write.result
      },
      abandon: () => this.#discard(write === undefined ? [] : [write]),
    }
  }

  /** A draft that went unanswered is a plain failure, for the key itself was not touched. */
  async #fill(all: readonly Write[]): Promise<void> {
    const writes = await this.#thoseThatCanExpire(all)
    const isBeside = this.#draftsBeside
    const requests: KeyRequest[] = []
    for (const write of writes) {
      const { key, part, value } = write.piece
      if (part === 1) write.draft = new Draft(isBeside ? this.#names.beside(key) : this.#names.apartFrom(key))
      requests.push(write.draft!.requestFor(write.piece, await this.#lackingFor(write.draft!.name, value)))
    }
    const deliveries = await this.#sender.deliver(requests)
    const forbidden = writes.filter((write, index) => {
      const reason = write.draft!.confirm(deliveries[index]!)
      const isForbidden = isServerError(reason, FORBIDDEN_KEY) && write.piece.part === 1
      write.result =
        reason === undefined
          ? undefined
          : {
              outcome: 'failed',
              reason: isForbidden ? bulkMessages.draftForbidden : explained(reason),
              at: deliveries[index]!.at,
            }
      return isForbidden
    })
    await this.#correctFieldExpiries(
      writes.flatMap((write, index) =>
        write.result === undefined ? [{ write, request: requests[index]!, delivery: deliveries[index]! }] : [],
      ),
    )
    if (isBeside || forbidden.length === 0) return
    this.#draftsBeside = true
    await this.#fill(forbidden)
  }

  /** A draft that can't expire would stay for ever, so it is not begun. */
  async #thoseThatCanExpire(writes: readonly Write[]): Promise<Write[]> {
    for (const write of writes.filter(({ piece }) => piece.part === 1)) {
      const owner = this.#sender.cluster.ownerOf(write.piece.key)
      if (!this.#expiryRefusals.has(owner?.nodeId)) {
        const name = this.#names.apartFrom(write.piece.key)
        const { failure } = (await this.#sender.deliver([{ key: name, commands: [clearCommand(name)] }]))[0]!
        this.#expiryRefusals.set(owner?.nodeId, isUnavailable(failure) ? failure : undefined)
      }
      const reason = this.#expiryRefusals.get(owner?.nodeId)
      write.result = reason === undefined ? undefined : { outcome: 'failed', reason, at: owner }
    }
    return writes.filter(({ result }) => result === undefined)
  }

  /** Asks each node once, as a cluster may have several versions. */
  async #lackingFor(key: Bytes, value: Value): Promise<Set<StreamFeature>> {
    const lacking = new Set<StreamFeature>()
    for (const feature of featuresOf(value)) {
      const owner = this.#sender.cluster.ownerOf(key)
      const id = `${owner && formatAddress(owner)} ${feature}`
      if (!this.#isLacking.has(id)) {
        const { failure = '', loss } = (await this.#sender.deliver([{ key, commands: [probeOf(feature, key)] }]))[0]!
        const isLacking = isUnavailable(failure) || isServerError(failure, /^ERR wrong number of arguments/)
        if (isLacking || (loss === undefined && isServerError(failure, /^(ERR|NOGROUP)/)))
          this.#isLacking.set(id, isLacking)
      }
      if (this.#isLacking.get(id) === true) lacking.add(feature)
    }
    return lacking
  }

  async #publish(writes: readonly Write[]): Promise<void> {
    for (const write of writes) if (isGone(write)) write.result ??= { outcome: 'gone' }
    // A server that was silent at the job's start is known only now.
    const { service } = this.#sender.cluster
    if (service?.hasUnsafeRename)
      for (const write of writes)
        write.result ??= { outcome: 'failed', reason: bulkMessages.unsafeTarget(service.name) }
    const due = writes.filter(({ result }) => result === undefined)
    const existing =
      this.#replaces && this.#tellsNew
        ? await this.#sender.deliver(due.map(({ piece: { key } }) => ({ key, commands: [['EXISTS', key]] })))
        : []
    const deliveries = await this.#sender.deliver(due.map((write) => this.#publishRequest(write)))
    due.forEach(
      (write, index) =>
        (write.result = resultOf(
          write,
          deliveries[index]!,
          !this.#replaces || replyBytes(existing[index]?.replies[0]) === '0',
        )),
    )
    await this.#publishByCopy(
      due.filter(
        ({ draft, isCopied, result }) =>
          draft !== undefined &&
          isCopied !== true &&
          result!.outcome === 'failed' &&
          (isServerError(result!.reason, FORBIDDEN_KEY) || isUnavailable(result!.reason)),
      ),
    )
  }

  /** Such a hash only seems to have the name, and the server may have removed it since. The second try overwrites nothing either. */
  async #publishOverEmptyHashes(writes: readonly Write[]): Promise<void> {
    const kept = writes.flatMap(({ result }) => result?.kept ?? [])
    if (kept.length === 0) return
    const types = await this.#sender.readEach([['TYPE']], kept)
    const ofType = (type: string): Bytes[] => kept.filter((_, index) => replyBytes(types[index]!.replies[0]) === type)
    const empty = await emptyHashesAmong(this.#sender, ofType('hash'))
    const free = new Set<Bytes | undefined>([...ofType('none'), ...empty])
    const again = writes.filter(({ result }) => free.has(result?.kept))
    for (const write of again) write.result = undefined
    if (again.length > 0) await this.#publish(again)
  }

  async #publishByCopy(writes: readonly Write[]): Promise<void> {
    for (const write of writes) Object.assign(write, { isCopied: true, result: undefined })
    if (writes.length > 0) await this.#publish(writes)
  }

  /** A field's TTL counts from when the node runs the command, so one that waited there ends too late. No client writes to a draft, so it can be set again. */
  async #correctFieldExpiries(
    sent: readonly { readonly write: Write; readonly request: KeyRequest; readonly delivery: Delivery }[],
  ): Promise<void> {
    let due = sent
      .map(({ request: { key, commands }, ...rest }) => ({
        ...rest,
        key,
        commands: commands.filter(([name]) => name === 'HPEXPIRE'),
      }))
      .filter(({ commands }) => commands.length > 0)
    for (let round = 0; round < MAX_EXPIRY_ROUNDS; round++) {
      const late = due.filter(({ delivery }) => tookMs(delivery) > HELD_UP_MS || delivery.failure !== undefined)
      due = (await this.#sender.deliver(late)).map((delivery, index) => ({ ...late[index]!, delivery }))
    }
    for (const { write, delivery } of due) {
      const reason =
        delivery.failure ?? (tookMs(delivery) > WRITE_TOLERANCE_MS ? bulkMessages.fieldsTooLate : undefined)
      if (reason !== undefined) write.result = { outcome: 'failed', reason, at: delivery.at }
    }
  }

  #publishRequest({ piece: { key, value, expiresAtMs }, draft, isCopied }: Write): KeyRequest {
    const ttlMs = expiresAtMs === undefined ? undefined : { untilMs: expiresAtMs }
    if (draft !== undefined) {
      const placing =
        isCopied === true
          ? [
              ['EXISTS', draft.name],
              ['COPY', draft.name, key, ...(this.#replaces ? ['REPLACE'] : [])],
            ]
          : [[this.#replaces ? 'RENAME' : 'RENAMENX', draft.name, key]]
      // A draft that stays has just lost its expiry.
      return {
        key,
        commands: [expiryCommand(draft.name, expiresAtMs), ...placing, ['PEXPIRE', draft.name, DRAFT_TTL_MS]],
      }
    }
    const { bytes } = value as Extract<Value, { bytes: Bytes }>
    if (value.form === 'dump')
      return { key, commands: [['RESTORE', key, ttlMs ?? '0', bytes, ...(this.#replaces ? ['REPLACE'] : [])]] }
    return {
      key,
      commands: [['SET', key, bytes, ...(ttlMs === undefined ? [] : ['PX', ttlMs]), ...(this.#replaces ? [] : ['NX'])]],
    }
  }

  /** The short expiry is for a user who may not send UNLINK. */
  async #discard(writes: readonly Write[]): Promise<void> {
    const names = writes.flatMap(({ draft, isCopied, result }) =>
      draft === undefined || (result?.outcome === 'done' && isCopied !== true) ? [] : [draft.name],
    )
    await this.#sender.deliver(
      names.map((name) => ({
        key: name,
        commands: [
          ['PEXPIRE', name, '1000'],
          ['UNLINK', name],
        ],
        isOnce: true,
      })),
    )
  }
}

function explained(failure: Message): Message {
  return isServerError(failure, FOREIGN_DUMP) ? bulkMessages.dumpRefused : failure
}

function isGone({ piece, draft }: Write): boolean {
  return hasExpired(piece) || draft?.hasExpired === true
}

function keptResult({ piece }: Write, delivery: Delivery): WriteResult {
  const result = undone(delivery, bulkMessages.exists)
  return result.outcome === 'skipped' ? { ...result, kept: piece.key } : result
}

function resultOf(write: Write, delivery: Delivery, isNew: boolean): WriteResult {
  const { replies, at } = delivery
  const placed = replies.at(write.draft === undefined ? -1 : -2)
  // A key that was renamed is written, whatever became of its expiry. That shows when it is read back.
  const failure = placed?.type === 'error' ? delivery.failure : undefined
  // The draft got its expiry first, and may not have lived until it was renamed.
  if (failure === 'ERR no such key' || (write.isCopied === true && replyBytes(replies[1]) === '0'))
    return isGone(write) ? { outcome: 'gone', at } : undone({ ...delivery, failure: bulkMessages.partLost })
  if (isServerError(failure, /^BUSYKEY/)) return keptResult(write, { ...delivery, failure: undefined })
  if (failure !== undefined) return undone({ ...delivery, failure: explained(failure) })
  if (!['OK', '1'].includes(replyBytes(placed) ?? '')) return keptResult(write, delivery)
  const {
    piece: { key, type, value, expiresAtMs },
    draft,
  } = write
  const length = draft === undefined && value.form === 'string' ? value.bytes.length : draft?.length
  return {
    outcome: 'done',
    at,
    losses: draft?.losses ?? [],
    written: {
      key,
      type: value.form === 'dump' ? type : value.form,
      expiresAtMs,
      length,
      fieldExpiries: draft?.fieldExpiries ?? [],
      isNew,
    },
  }
}
