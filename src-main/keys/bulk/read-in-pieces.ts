import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { sameAddress, type NodeAddress } from '../../shared/address.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { LENGTH_COMMANDS } from '../values/key-head.ts'
import { type Command, type RetryingSender, reasonOf } from './retrying-sender.ts'
import { Digest } from './digest.ts'
import { type Piece, PIECE_BYTES, type Value } from './piece.ts'
import { inPortions } from './portions.ts'
import { streamValues } from './read-stream.ts'
import {
  type Ask,
  bytesIn,
  collectionOf,
  expiryIn,
  fieldExpiryCommand,
  FIRST_COUNT,
  isExpiryVague,
  isUnavailable,
  isUnknownCommand,
  itemsIn,
  listIn,
  nextCount,
  withFieldExpiries,
} from './replies.ts'
import { KeyTrouble } from './trouble.ts'

/** A key that a first look has found. */
export interface Sighting {
  readonly key: Bytes
  readonly type: string
  /** By MEMORY USAGE; undefined if the node doesn't say. */
  readonly sizeBytes: number | undefined
  /** By its length, where the node doesn't say its size. */
  readonly guessedBytes?: number | undefined
  readonly expiresAtMs: number | undefined
  readonly at: NodeAddress
  readonly isAsked: boolean
}

const SCANS: ReadonlyMap<string, string> = new Map([
  ['hash', 'HSCAN'],
  ['set', 'SSCAN'],
  ['zset', 'ZSCAN'],
])
/** The types of modules can only be read at once. */
const MAX_DUMP_BYTES = 8 * 1024 * 1024
const MAX_EXPIRY_READS = 3

/** Reads keys with several commands each, over connections of its own, which WATCH needs. */
export class PieceReader {
  readonly #sender: RetryingSender
  #idle: NodeConnection[] = []

  constructor(sender: RetryingSender) {
    this.#sender = sender
  }

  /** The last piece comes only if the key has stayed the same all the while. @throws KeyTrouble */
  async *read(sighting: Sighting): AsyncGenerator<Piece> {
    let connection: NodeConnection | undefined
    try {
      connection = this.#takeIdle(sighting.at) ?? (await this.#sender.cluster.open(sighting.at))
      yield* piecesOf(connection, askerOf(this.#sender, connection, sighting), sighting)
    } catch (error) {
      throw error instanceof ConnectFailure ? new KeyTrouble(error.text) : error
    } finally {
      if (connection !== undefined) this.#idle.push(connection)
    }
  }

  close(): void {
    for (const connection of this.#idle.splice(0)) connection.close()
  }

  #takeIdle(at: NodeAddress): NodeConnection | undefined {
    const taken = this.#idle.find(({ address, isOpen }) => isOpen && sameAddress(address, at))
    this.#idle = this.#idle.filter((connection) => connection.isOpen && connection !== taken)
    return taken
  }
}

async function* piecesOf(connection: NodeConnection, ask: Ask, sighting: Sighting): AsyncGenerator<Piece> {
  const { key, type } = sighting
  // A stream may grow meanwhile, and counts its own entries. A dump is one command.
  const isGuarded = type === 'string' || type === 'list' || SCANS.has(type)
  const isWatched = isGuarded && (await watch(connection, ask, key))
  const digest = (isGuarded && !isWatched) || type === 'hash' ? new Digest() : undefined
  await confirmType(ask, sighting)
  const expiresAtMs = expiryIn(await ask(['PTTL', key]))
  let held: Piece | undefined
  let isEmpty = true
  for await (const value of inPortions(valuesOf(ask, sighting))) {
    if (held !== undefined) yield held
    digest?.add(value)
    isEmpty &&= value.form === 'hash' && value.fields.length === 0
    held = { key, type, value, expiresAtMs, part: (held?.part ?? 0) + 1, hasMore: true }
  }
  await confirmType(ask, sighting)
  const isUntouched = isWatched && (await wasUntouched(connection))
  // WATCH also takes a field that expires for a change.
  const readsAgain = digest !== undefined && !isUntouched && (!isWatched || digest.hasExpiringFields)
  const isSame = readsAgain ? await isStillSame(ask, sighting, digest) : isUntouched || !isGuarded
  if (readsAgain) await confirmType(ask, sighting)
  // The expiry of the last piece counts.
  const lastExpiresAtMs = isUntouched ? expiresAtMs : expiryIn(await ask(['PTTL', key]))
  if (!isSame) throw new KeyTrouble(bulkMessages.changedInRead)
  // Valkey still has a hash for a while after its last field has expired.
  if (isEmpty) throw new KeyTrouble('', 'gone')
  yield { ...held!, expiresAtMs: lastExpiresAtMs, hasMore: false }
}

/** The empty transaction shows that the user may run one, and ends the watch on an earlier key. @returns false for a user who may only read */
async function watch(connection: NodeConnection, ask: Ask, key: Bytes): Promise<boolean> {
  if ((await connection.pipeline([['MULTI'], ['EXEC']])).some(({ type }) => type === 'error')) return false
  try {
    await ask(['WATCH', key])
    return true
  } catch (error) {
    if (error instanceof KeyTrouble && isUnavailable(error.text)) return false
    throw error
  }
}

async function wasUntouched(connection: NodeConnection): Promise<boolean> {
  const end = (await connection.pipeline([['MULTI'], ['EXEC']]))[1]!
  if (end.type === 'error') throw new KeyTrouble(reasonOf(end))
  return end.type === 'array'
}

/** Both scans can miss an element that is replaced by another all the time, but the length counts it. It may also count fields that have just expired. */
async function isStillSame(ask: Ask, sighting: Sighting, first: Digest): Promise<boolean> {
  const { key, type } = sighting
  const second = new Digest()
  for await (const value of valuesOf(ask, sighting)) second.add(value)
  if (!first.equals(second)) return false
  return (
    !SCANS.has(type) ||
    Number(bytesIn(await ask([LENGTH_COMMANDS.get(type)!, key]))) <= second.count + first.expiredCount
  )
}

function askerOf(
  { cluster, speed, isHalted }: RetryingSender,
  connection: NodeConnection,
  { at, isAsked }: Sighting,
): Ask {
  const together = async (commands: readonly Command[], readCount = 1): Promise<RespValue[]> => {
    if (isHalted()) throw new KeyTrouble(bulkMessages.stoppedInKey, 'skipped')
    let sentAtMs = 0
    const all = await cluster.paceOf(at).take(speed, commands.length, () => {
      sentAtMs = performance.now()
      return connection.pipeline(isAsked ? commands.flatMap((command) => [['ASKING'], command]) : commands)
    })
    const replies = isAsked ? all.filter((_, index) => index % 2 === 1) : all
    for (const reply of replies) if (reply.type === 'error') throw new KeyTrouble(reasonOf(reply))
    if (
      !commands.some(
        ([name], index) =>
          (name === 'PTTL' || name === 'HPTTL') && isExpiryVague(replies[index], performance.now() - sentAtMs),
      )
    )
      return replies
    if (readCount === MAX_EXPIRY_READS) throw new KeyTrouble(bulkMessages.expiryUnknown)
    return together(commands, readCount + 1)
  }
  return Object.assign(async (command: Command) => (await together([command]))[0]!, { together })
}

async function confirmType(ask: Ask, { key, type }: Sighting): Promise<void> {
  const now = bytesIn(await ask(['TYPE', key]))
  if (now !== type) throw new KeyTrouble(bulkMessages.changedInRead, now === 'none' ? 'gone' : 'failed')
}

async function* valuesOf(ask: Ask, { key, type, sizeBytes }: Sighting): AsyncGenerator<Value> {
  if (type === 'string') yield* stringValues(ask, key)
  else if (type === 'list') yield* listValues(ask, key)
  else if (type === 'stream') yield* streamValues(ask, key, sizeBytes)
  else if (SCANS.has(type)) yield* scannedValues(ask, key, type)
  else if ((sizeBytes ?? 0) > MAX_DUMP_BYTES) throw new KeyTrouble(bulkMessages.tooLargeToRead)
  else yield await dumpOf(ask, key)
}

async function dumpOf(ask: Ask, key: Bytes): Promise<Value> {
  const dump = await ask(['DUMP', key])
  if (dump.type === 'nil') throw new KeyTrouble('', 'gone')
  return { form: 'dump', bytes: bytesIn(dump) }
}

async function* stringValues(ask: Ask, key: Bytes): AsyncGenerator<Value> {
  const sizeBytes = Number(bytesIn(await ask(['STRLEN', key])))
  for (let start = 0; start === 0 || start < sizeBytes; start += PIECE_BYTES)
    yield {
      form: 'string',
      bytes: bytesIn(await ask(['GETRANGE', key, String(start), String(start + PIECE_BYTES - 1)])),
    }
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
      if (value.form === 'hash' && flat.length > 0 && asksFieldExpiry)
        value = {
          form: 'hash',
          fields: withFieldExpiries(value.fields, await ask(fieldExpiryCommand(key, value.fields))),
        }
    } catch (error) {
      if (!(error instanceof KeyTrouble && isUnknownCommand(error.text))) throw error
      asksFieldExpiry = false
    }
    yield value
    cursor = bytesIn(next)
    count = nextCount(count, flat)
  } while (cursor !== '0')
}
