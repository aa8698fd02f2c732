import type { Bytes } from '../../engine/bytes.ts'
import { ConnectFailure } from '../../explorer/connect-failure.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { NodeConnection } from '../../explorer/node-connection.ts'
import { type Courier, reasonOf } from './courier.ts'
import { type Piece, PIECE_BYTES, type Value } from './piece.ts'
import { streamValues } from './read-stream.ts'
import { type Ask, bytesIn, collectionOf, expiryIn, fieldExpiryCommand, FIRST_COUNT, isUnknownCommand, itemsIn, listIn, nextCount, withFieldExpiries } from './replies.ts'
import { KeyTrouble } from './trouble.ts'

/** A key that a first look has found. */
export interface Sighting {
  readonly key: Bytes
  readonly type: string
  /** By MEMORY USAGE; undefined if the node doesn't say. */
  readonly sizeBytes: number | undefined
  readonly expiresAtMs: number | undefined
  readonly at: NodeAddress
  readonly isAsked: boolean
}

const SCANS: ReadonlyMap<string, string> = new Map([['hash', 'HSCAN'], ['set', 'SSCAN'], ['zset', 'ZSCAN']])
/** The types of modules can only be read at once. */
const MOST_DUMP_BYTES = 8 * 1024 * 1024
const CHANGED = 'it changed while it was read'

/** Reads a key with several commands. The last piece comes only if the key has stayed the same all the while. @throws KeyTrouble */
export async function* readInPieces(courier: Courier, sighting: Sighting): AsyncGenerator<Piece> {
  const { key, type, at } = sighting
  const isWatched = type !== 'stream'
  let connection: NodeConnection | undefined
  try {
    connection = await (isWatched ? courier.reach.open(at) : courier.reach.sharedTo(at))
    const ask = askerOf(courier, connection, sighting)
    if (isWatched) await ask(['WATCH', key])
    await confirmType(ask, sighting)
    const expiresAtMs = expiryIn(await ask(['PTTL', key]))
    let held: Piece | undefined
    for await (const value of valuesOf(ask, sighting)) {
      if (held !== undefined) yield held
      held = { key, type, value, expiresAtMs, part: (held?.part ?? 0) + 1, hasMore: true }
    }
    await confirmType(ask, sighting)
    const end = isWatched ? (await connection.pipeline([['MULTI'], ['EXEC']]))[1]! : undefined
    if (end !== undefined && end.type !== 'array') throw new KeyTrouble(end.type === 'error' ? reasonOf(end.message) : CHANGED)
    yield { ...held!, hasMore: false }
  } catch (error) {
    throw error instanceof ConnectFailure ? new KeyTrouble(error.message) : error
  } finally {
    if (isWatched) connection?.close()
  }
}

function askerOf({ reach, speed, isHalted }: Courier, connection: NodeConnection, { at, isAsked }: Sighting): Ask {
  return async (command) => {
    if (isHalted()) throw new KeyTrouble('the job was stopped in the middle of this key', 'skipped')
    const reply = (await reach.paceOf(at).take(speed, 1, () => connection.pipeline(isAsked ? [['ASKING'], command] : [command]))).at(-1)!
    if (reply.type === 'error') throw new KeyTrouble(reasonOf(reply.message))
    return reply
  }
}

async function confirmType(ask: Ask, { key, type }: Sighting): Promise<void> {
  const now = bytesIn(await ask(['TYPE', key]))
  if (now !== type) throw new KeyTrouble(CHANGED, now === 'none' ? 'gone' : 'failed')
}

async function* valuesOf(ask: Ask, { key, type, sizeBytes }: Sighting): AsyncGenerator<Value> {
  if (type === 'string') yield* stringValues(ask, key)
  else if (type === 'list') yield* listValues(ask, key)
  else if (type === 'stream') yield* streamValues(ask, key, (sizeBytes ?? Infinity) <= PIECE_BYTES)
  else if (SCANS.has(type)) yield* scannedValues(ask, key, type)
  else if ((sizeBytes ?? 0) > MOST_DUMP_BYTES) throw new KeyTrouble('a value of this type can only be read at once, and this one has more than 8 MB')
  else yield { form: 'dump', bytes: bytesIn(await ask(['DUMP', key])) }
}

async function* stringValues(ask: Ask, key: Bytes): AsyncGenerator<Value> {
  const sizeBytes = Number(bytesIn(await ask(['STRLEN', key])))
  for (let start = 0; start === 0 || start < sizeBytes; start += PIECE_BYTES) yield { form: 'string', bytes: bytesIn(await ask(['GETRANGE', key, String(start), String(start + PIECE_BYTES - 1)])) }
}

async function* listValues(ask: Ask, key: Bytes): AsyncGenerator<Value> {
  const length = Number(bytesIn(await ask(['LLEN', key])))
  for (let [start, count] = [0, FIRST_COUNT]; start === 0 || start < length;) {
    const members = listIn(await ask(['LRANGE', key, String(start), String(start + count - 1)]))
    yield { form: 'list', members }
    start += count
    count = nextCount(count, members)
  }
}

async function* scannedValues(ask: Ask, key: Bytes, type: string): AsyncGenerator<Value> {
  let [cursor, count, asksFieldExpiry] = ['0', FIRST_COUNT, true]
  do {
    const [next, items] = itemsIn(await ask([SCANS.get(type)!, key, cursor, 'COUNT', String(count)]))
    const flat = listIn(items)
    let value = collectionOf(type, flat)
    try {
      if (value.form === 'hash' && flat.length > 0 && asksFieldExpiry) value = withFieldExpiries(value.fields, await ask(fieldExpiryCommand(key, value.fields)))
    } catch (error) {
      if (!(error instanceof KeyTrouble && isUnknownCommand(error.message))) throw error
      asksFieldExpiry = false
    }
    yield value
    cursor = bytesIn(next)
    count = nextCount(count, flat)
  } while (cursor !== '0')
}
