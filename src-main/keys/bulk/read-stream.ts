import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { bulkMessages } from '../messages/bulk.ts'
import {
  type PendingEntry,
  PIECE_BYTES,
  type StreamEntry,
  type StreamGroup,
  type StreamState,
  type Value,
} from './piece.ts'
import { type Ask, bytesIn, FIRST_COUNT, itemsIn, listIn, nextCount } from './replies.ts'
import { KeyTrouble } from './trouble.ts'

type Named = ReadonlyMap<Bytes, RespValue | undefined>

const PENDING_AT_ONCE = 1000
const MAX_PENDING = 20_000
/** The default of both IDMP-DURATION and IDMP-MAXSIZE. */
const USUAL_IDMP = '100'
const LAST_SEQUENCE = 2n ** 64n - 1n

/**
 * Reads a stream as it was at the start, so clients may go on adding. They may also trim what has been read already, but nothing else.
 * @param sizeBytes undefined if the node doesn't say
 */
export async function* streamValues(ask: Ask, key: Bytes, sizeBytes: number | undefined): AsyncGenerator<Value> {
  // The groups are read first, so that none of them is ahead of the last id.
  const groups = await groupsOf(ask, key)
  let count = await firstCount(ask, key, sizeBytes)
  const [infoReply, range] = await ask.together([
    ['XINFO', 'STREAM', key],
    ['XRANGE', key, '-', '+', 'COUNT', String(count)],
  ])
  const info = namedIn(infoReply!)
  const state = stateIn(info, groups)
  let entries = entriesIn(range!).filter(([id]) => !isAfter(id, state.lastId))
  let missingCount = Number(bytesIn(info.get('length'))) - entries.length
  while (entries.length === count && entries.at(-1)![0] !== state.lastId) {
    yield { form: 'stream', entries }
    count = nextCount(
      count,
      entries.flatMap(([, fields]) => fields),
    )
    entries = entriesIn(await ask(['XRANGE', key, idAfter(entries.at(-1)![0]), state.lastId, 'COUNT', String(count)]))
    missingCount -= entries.length
  }
  if (missingCount !== 0)
    throw new KeyTrouble(missingCount > 0 ? bulkMessages.entriesTrimmed(missingCount) : bulkMessages.changedInRead)
  yield { form: 'stream', entries, state }
}

/** A whole piece at once, which is the head start on a producer that trims. */
async function firstCount(ask: Ask, key: Bytes, sizeBytes: number | undefined): Promise<number> {
  if (sizeBytes === undefined) return FIRST_COUNT
  if (sizeBytes <= PIECE_BYTES) return Number.MAX_SAFE_INTEGER
  return Math.max(1, Math.floor((Number(bytesIn(await ask(['XLEN', key]))) * PIECE_BYTES) / sizeBytes))
}

function entriesIn(range: RespValue): StreamEntry[] {
  return itemsIn(range).map((entry) => [bytesIn(itemsIn(entry)[0]), listIn(itemsIn(entry)[1])])
}

function stateIn(info: Named, groups: readonly StreamGroup[]): StreamState {
  const [durationS = USUAL_IDMP, maxSize = USUAL_IDMP, idmpIdCount = '0'] = [
    'idmp-duration',
    'idmp-maxsize',
    'iids-tracked',
  ].map((name) => replyBytes(info.get(name)))
  return {
    lastId: bytesIn(info.get('last-generated-id')),
    entriesAdded: replyBytes(info.get('entries-added')),
    maxDeletedId: replyBytes(info.get('max-deleted-entry-id')),
    idmp: durationS === USUAL_IDMP && maxSize === USUAL_IDMP ? undefined : { durationS, maxSize },
    idmpIdCount: Number(idmpIdCount) || undefined,
    groups,
  }
}

async function groupsOf(ask: Ask, key: Bytes): Promise<StreamGroup[]> {
  const infos = itemsIn(await ask(['XINFO', 'GROUPS', key])).map(namedIn)
  if (infos.reduce((sum, info) => sum + Number(bytesIn(info.get('pending'))), 0) > MAX_PENDING)
    throw new KeyTrouble(bulkMessages.tooManyPending)
  const groups: StreamGroup[] = []
  for (const info of infos) {
    const name = bytesIn(info.get('name'))
    const consumers = itemsIn(await ask(['XINFO', 'CONSUMERS', key, name])).map((consumer) =>
      bytesIn(namedIn(consumer).get('name')),
    )
    const lastId = bytesIn(info.get('last-delivered-id'))
    groups.push({
      name,
      lastId,
      entriesRead: replyBytes(info.get('entries-read')),
      consumers,
      pending: await pendingOf(ask, key, name),
    })
  }
  return groups
}

/** A group that was set back has pending entries beyond its last id. */
async function pendingOf(ask: Ask, key: Bytes, group: Bytes): Promise<PendingEntry[]> {
  const pending: PendingEntry[] = []
  for (let start = '-'; pending.length <= MAX_PENDING;) {
    const rows = itemsIn(await ask(['XPENDING', key, group, start, '+', String(PENDING_AT_ONCE)])).map(listIn)
    for (const [id = '', consumer = '', idleMs, count = ''] of rows)
      pending.push([id, consumer, idleMs === '-1' ? 0 : Math.max(0, Date.now() - Number(idleMs)), count])
    if (rows.length < PENDING_AT_ONCE || rows.at(-1)![0] === `${LAST_SEQUENCE}-${LAST_SEQUENCE}`) return pending
    start = idAfter(rows.at(-1)![0]!)
  }
  throw new KeyTrouble(bulkMessages.tooManyPending)
}

function namedIn(reply: RespValue): Named {
  const items = itemsIn(reply)
  return new Map(items.flatMap((item, index) => (index % 2 === 0 ? [[bytesIn(item), items[index + 1]] as const] : [])))
}

/** Servers before Redis 6.2 have no ranges that leave out their start. */
function idAfter(id: string): string {
  const [ms, sequence] = partsOf(id)
  return sequence === LAST_SEQUENCE ? `${ms + 1n}-0` : `${ms}-${sequence + 1n}`
}

export function isAfter(id: string, other: string): boolean {
  const [[ms, sequence], [otherMs, otherSequence]] = [partsOf(id), partsOf(other)]
  return ms === otherMs ? sequence > otherSequence : ms > otherMs
}

function partsOf(id: string): [ms: bigint, sequence: bigint] {
  if (!/^\d+-\d+$/.test(id)) throw new KeyTrouble(bulkMessages.badReply)
  return id.split('-').map(BigInt) as [bigint, bigint]
}
