import type { Bytes } from '../../engine/bytes.ts'
import { replyBytes } from '../../engine/resp/reply-value.ts'
import { formatAddress } from '../../explorer/address.ts'
import { type Command, type Courier, type Delivery, reasonOf } from './courier.ts'
import { type Piece, PIECE_BYTES, type Value } from './piece.ts'
import { readInPieces, type Sighting } from './read-in-pieces.ts'
import { bytesIn, collectionOf, expiryIn, fieldExpiryCommand, isUnknownCommand, listIn, withFieldExpiries } from './replies.ts'
import { KeyTrouble, type Result } from './trouble.ts'

/** Gets each key in one of three ways. */
export interface KeySink {
  takeWhole(pieces: readonly Piece[]): Promise<void>
  /** Nothing is read until `pieces` is. @throws KeyTrouble */
  takeLarge(sighting: Sighting, pieces: AsyncIterable<Piece>): Promise<void>
  miss(key: Bytes, result: Result): void
}

const READS: ReadonlyMap<string, Command> = new Map([['string', ['GET']], ['list', ['LRANGE', '0', '-1']], ['set', ['SMEMBERS']], ['hash', ['HGETALL']], ['zset', ['ZRANGE', '0', '-1', 'WITHSCORES']]])
const SAMPLE_COUNT = '64'

/** Reads keys with their values and expiries, and never much more than one piece at a time. */
export class KeyReader {
  readonly #courier: Courier
  /** The addresses of nodes whose hashes have no fields that expire. */
  readonly #withoutFieldExpiry = new Set<string>()

  constructor(courier: Courier) {
    this.#courier = courier
  }

  /** @param asDump whether small values come as DUMP gives them */
  async read(keys: readonly Bytes[], sink: KeySink, asDump = false): Promise<void> {
    const sightings = await this.#look(keys, sink)
    const isSmall = ({ type, sizeBytes = Infinity }: Sighting): boolean => sizeBytes <= PIECE_BYTES && (asDump || type !== 'stream')
    const large = sightings.filter((sighting) => !isSmall(sighting))
    for (const portion of portionsOf(sightings.filter(isSmall))) {
      if (this.#courier.isHalted()) return
      large.push(...(await this.#readWhole(portion, sink, asDump)))
    }
    for (const sighting of large) {
      if (this.#courier.isHalted()) return
      await sink.takeLarge(sighting, readInPieces(this.#courier, sighting)).catch((error: unknown) => sink.miss(sighting.key, resultOf(error)))
    }
  }

  async #look(keys: readonly Bytes[], sink: KeySink): Promise<Sighting[]> {
    const deliveries = await this.#courier.deliver(keys.map((key) => ({ key, commands: [['TYPE', key], ['PTTL', key], ['MEMORY', 'USAGE', key, 'SAMPLES', SAMPLE_COUNT]] })))
    return keys.flatMap((key, index) => unlessMissed(key, sink, () => {
      const { replies: [typeReply, pttl, usage], at, isAsked } = deliveries[index]!
      for (const reply of [typeReply, pttl]) if (reply?.type === 'error') throw new KeyTrouble(reasonOf(reply.message))
      const type = bytesIn(typeReply)
      if (type === 'none') throw new KeyTrouble('', 'gone')
      return [{ key, type, sizeBytes: usage?.type === 'integer' ? Number(usage.value) : undefined, expiresAtMs: expiryIn(pttl), at: at!, isAsked }]
    }))
  }

  /** @returns the keys that got or lost their expiry meanwhile: a new value must not get the expiry of the old one */
  async #readWhole(portion: readonly Sighting[], sink: KeySink, asDump: boolean): Promise<Sighting[]> {
    const readOf = (type: string): Command => (asDump ? undefined : READS.get(type)) ?? ['DUMP']
    const deliveries = await this.#courier.deliver(portion.map(({ key, type }) => ({ key, commands: [[readOf(type)[0]!, key, ...readOf(type).slice(1)], ['PTTL', key]] })))
    const unsteady: Sighting[] = []
    const pieces = portion.flatMap((sighting, index) => unlessMissed(sighting.key, sink, (): Piece[] => {
      const { key, type } = sighting
      const value = valueOf(deliveries[index]!, readOf(type)[0] === 'DUMP' ? 'dump' : type)
      const expiresAtMs = expiryIn(deliveries[index]!.replies[1])
      if ((expiresAtMs === undefined) === (sighting.expiresAtMs === undefined)) return [{ key, type, value, expiresAtMs, part: 1, hasMore: false }]
      unsteady.push(sighting)
      return []
    }))
    await sink.takeWhole(await this.#withFieldExpiries(pieces, sink, [...new Set(portion.map(({ at }) => at))].map(formatAddress)))
    return unsteady
  }

  async #withFieldExpiries(pieces: readonly Piece[], sink: KeySink, addresses: readonly string[]): Promise<readonly Piece[]> {
    const hashes = pieces.flatMap((piece) => (piece.value.form === 'hash' ? [{ piece, key: piece.key, fields: piece.value.fields }] : []))
    if (hashes.length === 0 || addresses.every((address) => this.#withoutFieldExpiry.has(address))) return pieces
    const deliveries = await this.#courier.deliver(hashes.map(({ key, fields }) => ({ key, commands: [fieldExpiryCommand(key, fields)] })))
    for (const { failure, at } of deliveries) if (isUnknownCommand(failure)) this.#withoutFieldExpiry.add(formatAddress(at!))
    const read = hashes.flatMap(({ piece, key, fields }, index) => unlessMissed(key, sink, () => {
      const { failure, replies: [reply] } = deliveries[index]!
      if (isUnknownCommand(failure)) return [piece]
      if (failure !== undefined) throw new KeyTrouble(failure)
      return [{ ...piece, value: withFieldExpiries(fields, reply) }]
    }))
    return [...pieces.filter(({ value }) => value.form !== 'hash'), ...read]
  }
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
    sizeBytes += sighting.sizeBytes!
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
  return { outcome: error.outcome, reason: error.message }
}
