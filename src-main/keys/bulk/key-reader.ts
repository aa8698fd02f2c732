import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { KEY } from '../../resp/request-bytes.ts'
import { formatAddress } from '../../shared/address.ts'
import { hasCode } from '../../shared/message.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { LENGTH_COMMANDS } from '../values/key-head.ts'
import { type Command, type RetryingSender, type Delivery, reasonOf, tookMs } from './retrying-sender.ts'
import { type Field, type Piece, PIECE_BYTES, type Value } from './piece.ts'
import { piecesOf } from './portions.ts'
import { PieceReader, type Sighting } from './read-in-pieces.ts'
import {
  areSameExpiries,
  bytesIn,
  collectionOf,
  expiryIn,
  fieldExpiryCommand,
  isExpiryVague,
  isUnknownCommand,
  listIn,
  withFieldExpiries,
} from './replies.ts'
import { KeyTrouble, type Result } from './trouble.ts'

/** Gets each key in one of three ways. */
export interface KeySink {
  takeWhole(pieces: readonly Piece[]): Promise<void>
  /** Nothing is read until `pieces` is. @throws KeyTrouble */
  takeLarge(sighting: Sighting, pieces: AsyncIterable<Piece>): Promise<void>
  miss(key: Bytes, result: Result): void
}

const READS: ReadonlyMap<string, Command> = new Map([
  ['string', ['GET']],
  ['list', ['LRANGE', '0', '-1']],
  ['set', ['SMEMBERS']],
  ['hash', ['HGETALL']],
  ['zset', ['ZRANGE', '0', '-1', 'WITHSCORES']],
])
const SAMPLE_COUNT = '64'
/** On the high side, since a small value is read with one command. */
const GUESSED_ELEMENT_BYTES = 4096
/** One command for such a value holds a server up for some milliseconds. */
const MAX_BUSY_BYTES = 4 * 1024 * 1024
const MAX_HASH_READS = 10
/** The first byte of the dump of a hash without fields that expire. */
const PLAIN_HASH_DUMP = /^[\x04\x09\x0d\x10]/

/** Reads keys with their values and expiries, and never much more than one piece at a time. */
export class KeyReader {
  readonly #sender: RetryingSender
  readonly #pieces: PieceReader
  /** The addresses of nodes whose hashes have no fields that expire. */
  readonly #withoutFieldExpiry = new Set<string>()

  constructor(sender: RetryingSender) {
    this.#sender = sender
    this.#pieces = new PieceReader(sender)
  }

  get hasOwnDumps(): boolean {
    return this.#sender.cluster.service?.hasOwnDumps === true
  }

  /** `asDump`: whether small values come as DUMP gives them. `foundAt`: where a scan found the keys. */
  async read(
    keys: readonly Bytes[],
    sink: KeySink,
    { asDump = false, foundAt }: { asDump?: boolean; foundAt?: NodeLabel | undefined } = {},
  ): Promise<void> {
    const sightings = await this.#withGuessedSizes(await this.#look(keys, foundAt, sink))
    const isSmall = (sighting: Sighting): boolean =>
      bytesOf(sighting) <= PIECE_BYTES && (asDump || sighting.type !== 'stream')
    const large = sightings.filter((sighting) => !isSmall(sighting))
    for (const portion of portionsOf(sightings.filter(isSmall))) {
      if (this.#sender.isHalted()) return
      large.push(...(await this.#readWhole(portion, sink, asDump)))
    }
    for (const sighting of large) {
      if (this.#sender.isHalted()) return
      await this.#readLarge(sighting, sink).catch((error: unknown) => sink.miss(sighting.key, resultOf(error)))
    }
  }

  close(): void {
    this.#pieces.close()
  }

  /** A value that is written all the time never stays the same between its pieces, so it is read with one command if its size allows. */
  async #readLarge(sighting: Sighting, sink: KeySink): Promise<void> {
    try {
      await sink.takeLarge(sighting, this.#pieces.read(sighting))
    } catch (error) {
      const hasChanged =
        error instanceof KeyTrouble && error.outcome === 'failed' && hasCode(error.text, bulkMessages.changedInRead)
      if (!hasChanged || !READS.has(sighting.type) || bytesOf(sighting) > MAX_BUSY_BYTES) throw error
      const inParts: KeySink = {
        ...sink,
        takeWhole: async ([whole]) => whole && sink.takeLarge(sighting, piecesOf(whole)),
      }
      if ((await this.#readWhole([sighting], inParts, false)).length > 0) throw error
    }
  }

  async #look(keys: readonly Bytes[], foundAt: NodeLabel | undefined, sink: KeySink): Promise<Sighting[]> {
    const deliveries = await this.#sender.readEach(
      [['TYPE'], ['PTTL'], ['MEMORY', 'USAGE', KEY, 'SAMPLES', SAMPLE_COUNT]],
      keys,
    )
    return keys.flatMap((key, index) =>
      unlessMissed(key, sink, () => {
        const {
          replies: [typeReply, pttl, usage],
          at,
          isAsked,
          answeredAtMs,
        } = deliveries[index]!
        for (const reply of [typeReply, pttl]) if (reply?.type === 'error') throw new KeyTrouble(reasonOf(reply))
        const type = bytesIn(typeReply)
        if (type === 'none' && foundAt !== undefined && !isAsked && this.#sender.labelOf(at)?.shard !== foundAt.shard)
          throw new KeyTrouble(bulkMessages.onWrongNode)
        if (type === 'none') throw new KeyTrouble('', 'gone')
        return [
          {
            key,
            type,
            sizeBytes: usage?.type === 'integer' ? Number(usage.value) : undefined,
            expiresAtMs: expiryIn(pttl, answeredAtMs),
            at: at!,
            isAsked,
          },
        ]
      }),
    )
  }

  async #withGuessedSizes(sightings: readonly Sighting[]): Promise<Sighting[]> {
    const isUnsized = ({ type, sizeBytes }: Sighting): boolean => sizeBytes === undefined && LENGTH_COMMANDS.has(type)
    const unsized = sightings.filter(isUnsized)
    const deliveries = await this.#sender.deliver(
      unsized.map(({ key, type }) => ({ key, commands: [[LENGTH_COMMANDS.get(type)!, key]] })),
    )
    const guessed = unsized.map((sighting, index) => {
      const [length] = deliveries[index]!.replies
      return length?.type === 'integer'
        ? { ...sighting, guessedBytes: Number(length.value) * (sighting.type === 'string' ? 1 : GUESSED_ELEMENT_BYTES) }
        : sighting
    })
    return [...sightings.filter((sighting) => !isUnsized(sighting)), ...guessed]
  }

  /**
   * @returns the keys that have to be read again. Those that got or lost their expiry meanwhile, for a new value must not get the expiry of the old one.
   * Those whose expiries came in a slow answer. And hashes that kept changing.
   */
  async #readWhole(portion: readonly Sighting[], sink: KeySink, asDump: boolean): Promise<Sighting[]> {
    const readOf = (type: string): Command => (asDump ? undefined : READS.get(type)) ?? ['DUMP']
    const deliveries = asDump
      ? await this.#sender.readEach(
          [['DUMP'], ['PTTL']],
          portion.map(({ key }) => key),
        )
      : await this.#sender.deliver(
          portion.map(({ key, type }) => ({
            key,
            commands: [
              [readOf(type)[0]!, key, ...readOf(type).slice(1)],
              ['PTTL', key],
            ],
          })),
        )
    const unsure = new Set<Bytes>()
    const hashes: Piece[] = []
    const read = portion.flatMap((sighting, index) =>
      unlessMissed(sighting.key, sink, (): Piece[] => {
        const { key, type, at } = sighting
        const piece = wholePieceOf(key, type, deliveries[index]!, readOf(type)[0] === 'DUMP' ? 'dump' : type)
        const { value } = piece
        // In a dump, fields expire by the clock of its server.
        const mayHaveFieldExpiries =
          type === 'hash' &&
          (value.form === 'dump'
            ? !PLAIN_HASH_DUMP.test(value.bytes)
            : !this.#withoutFieldExpiry.has(formatAddress(at)))
        if (!isSettled(piece, sighting, deliveries[index]!)) unsure.add(key)
        else if (mayHaveFieldExpiries) hashes.push(piece)
        else return [piece]
        return []
      }),
    )
    await sink.takeWhole([...read, ...(await this.#withFieldExpiries(hashes, sink, unsure))])
    return portion.filter(({ key }) => unsure.has(key))
  }

  /**
   * HPTTL takes the names of fields, and a client may have replaced them or their values since they were read. So a hash is read again
   * between two HPTTL, until those agree and no field's expiry is unknown.
   * @param unsure gets those that never got that far
   */
  async #withFieldExpiries(hashes: readonly Piece[], sink: KeySink, unsure: Set<Bytes>): Promise<Piece[]> {
    const whole: Piece[] = []
    let open = hashes
    for (let round = 0; round < MAX_HASH_READS && open.length > 0; round++) {
      const deliveries = await this.#sender.deliver(
        open.map(({ key, value }) => ({ key, commands: hashQuestions(key, value) })),
      )
      open = open.flatMap((before, index) =>
        unlessMissed(before.key, sink, (): Piece[] => {
          const { now, isWhole } = this.#judgeHash(before, deliveries[index]!)
          if (isWhole) whole.push(now)
          return isWhole ? [] : [now]
        }),
      )
    }
    for (const { key } of open) unsure.add(key)
    return whole
  }

  /** @param delivery of `hashQuestions` @throws KeyTrouble */
  #judgeHash(before: Piece, delivery: Delivery): { now: Piece; isWhole: boolean } {
    const [hpttl, , , hpttlAfter] = delivery.replies
    const replies = delivery.replies.slice(1, 3)
    const lacksCommand = hpttl?.type === 'error' && isUnknownCommand(reasonOf(hpttl))
    const failed = (lacksCommand ? replies : delivery.replies).find((reply) => reply.type === 'error')
    if (failed !== undefined)
      throw new KeyTrouble(failed.message.startsWith('WRONGTYPE') ? bulkMessages.changedInRead : reasonOf(failed))
    if (lacksCommand) this.#withoutFieldExpiry.add(formatAddress(delivery.at!))
    const reading = { ...delivery, replies, failure: undefined }
    const now = wholePieceOf(before.key, 'hash', reading, 'hash')
    if (!isSettled(now, before, reading) || before.value.form !== 'hash' || now.value.form !== 'hash')
      return { now, isWhole: false }
    if (lacksCommand) return { now, isWhole: true }
    const expiries = new Map(
      withFieldExpiries(before.value.fields, hpttl, delivery.answeredAtMs).map(([name, , expiresAtMs]) => [
        name,
        expiresAtMs,
      ]),
    )
    if (
      isExpiryVague(hpttl, tookMs(delivery)) ||
      !areSameExpiries(hpttl, hpttlAfter, tookMs(delivery)) ||
      now.value.fields.some(([name]) => !expiries.has(name))
    )
      return { now, isWhole: false }
    const fields = now.value.fields.map(([name, content]): Field =>
      expiries.get(name) === undefined ? [name, content] : [name, content, expiries.get(name)!],
    )
    return { now: { ...now, value: { form: 'hash', fields } }, isWhole: true }
  }
}

/** A dump doesn't tell the names of its fields. */
function hashQuestions(key: Bytes, value: Value): Command[] {
  const reading = [
    ['HGETALL', key],
    ['PTTL', key],
  ]
  if (value.form !== 'hash') return [['TYPE', key], ...reading]
  const expiries = fieldExpiryCommand(key, value.fields)
  return [expiries, ...reading, expiries]
}

/** @param delivery of the command that reads the value, and PTTL @throws KeyTrouble */
function wholePieceOf(key: Bytes, type: string, delivery: Delivery, form: string): Piece {
  return {
    key,
    type,
    value: valueOf(delivery, form),
    expiresAtMs: expiryIn(delivery.replies[1], delivery.answeredAtMs),
    part: 1,
    hasMore: false,
  }
}

function isSettled(now: Piece, before: Pick<Piece, 'expiresAtMs'>, delivery: Delivery): boolean {
  return (
    (now.expiresAtMs === undefined) === (before.expiresAtMs === undefined) &&
    !isExpiryVague(delivery.replies[1], tookMs(delivery))
  )
}

function bytesOf({ sizeBytes, guessedBytes }: Sighting): number {
  return sizeBytes ?? guessedBytes ?? Infinity
}

function valueOf({ failure, replies: [reply, pttl] }: Delivery, form: string): Value {
  if (failure !== undefined) throw new KeyTrouble(failure)
  if (reply?.type === 'nil' || replyBytes(pttl) === '-2') throw new KeyTrouble('', 'gone')
  if (form === 'string' || form === 'dump') return { form, bytes: bytesIn(reply) }
  const flat = listIn(reply)
  if (flat.length === 0) throw new KeyTrouble('', 'gone')
  return collectionOf(form, flat)
}

function* portionsOf(sightings: readonly Sighting[]): Generator<Sighting[]> {
  let [portion, sizeBytes]: [Sighting[], number] = [[], 0]
  for (const sighting of sightings) {
    portion.push(sighting)
    sizeBytes += bytesOf(sighting)
    if (sizeBytes < PIECE_BYTES) continue
    yield portion
    ;[portion, sizeBytes] = [[], 0]
  }
  if (portion.length > 0) yield portion
}

function unlessMissed<T>(key: Bytes, sink: KeySink, read: () => T[]): T[] {
  try {
    return read()
  } catch (error) {
    sink.miss(key, resultOf(error))
    return []
  }
}

function resultOf(error: unknown): Result {
  if (!(error instanceof KeyTrouble)) throw error
  return { outcome: error.outcome, reason: error.text }
}
