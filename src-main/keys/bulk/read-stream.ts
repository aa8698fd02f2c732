import type { Bytes } from '../../engine/bytes.ts'
import { replyBytes, type RespValue } from '../../engine/resp/reply-value.ts'
import type { StreamEntry, StreamGroup, StreamState, Value } from './piece.ts'
import { type Ask, bytesIn, FIRST_COUNT, itemsIn, listIn, nextCount } from './replies.ts'
import { KeyTrouble } from './trouble.ts'

const PENDING_AT_ONCE = 1000
const MOST_PENDING = 20_000
const LAST_SEQUENCE = 2n ** 64n - 1n

/** Reads a stream up to the entry that was its last at the start, so clients may go on adding. @param isSmall whether it fits in one piece */
export async function* streamValues(ask: Ask, key: Bytes, isSmall: boolean): AsyncGenerator<Value> {
  const state = await stateOf(ask, key)
  let start = '-'
  for (let count = isSmall ? Number.MAX_SAFE_INTEGER : FIRST_COUNT; ;) {
    const entries = itemsIn(await ask(['XRANGE', key, start, state.lastId, 'COUNT', String(count)])).map((entry): StreamEntry => [bytesIn(itemsIn(entry)[0]), listIn(itemsIn(entry)[1])])
    if (entries.length < count || entries.at(-1)![0] === state.lastId) return yield { form: 'stream', entries, state }
    yield { form: 'stream', entries }
    start = idAfter(entries.at(-1)![0])
    count = nextCount(count, entries.flatMap(([, fields]) => fields))
  }
}

/** The groups are read first, so that none of them is ahead of the last id. */
async function stateOf(ask: Ask, key: Bytes): Promise<StreamState> {
  const infos = itemsIn(await ask(['XINFO', 'GROUPS', key])).map(namedIn)
  if (infos.reduce((sum, info) => sum + Number(bytesIn(info.get('pending'))), 0) > MOST_PENDING) throw new KeyTrouble('its groups have more than 20,000 pending entries')
  const groups: StreamGroup[] = []
  for (const info of infos) {
    const name = bytesIn(info.get('name'))
    const consumers = itemsIn(await ask(['XINFO', 'CONSUMERS', key, name])).map((consumer) => bytesIn(namedIn(consumer).get('name')))
    const lastId = bytesIn(info.get('last-delivered-id'))
    groups.push({ name, lastId, entriesRead: replyBytes(info.get('entries-read')), consumers, pending: await pendingOf(ask, key, name, lastId) })
  }
  const info = namedIn(await ask(['XINFO', 'STREAM', key]))
  return { lastId: bytesIn(info.get('last-generated-id')), entriesAdded: replyBytes(info.get('entries-added')), maxDeletedId: replyBytes(info.get('max-deleted-entry-id')), groups }
}

async function pendingOf(ask: Ask, key: Bytes, group: Bytes, lastId: string): Promise<StreamGroup['pending']> {
  const pending: StreamGroup['pending'][number][] = []
  for (let start = '-'; pending.length <= MOST_PENDING;) {
    const rows = itemsIn(await ask(['XPENDING', key, group, start, '+', String(PENDING_AT_ONCE)])).map(listIn)
    for (const [id = '', consumer = '', idleMs, count] of rows) pending.push([id, consumer, Date.now() - Number(idleMs), Number(count)])
    if (rows.length < PENDING_AT_ONCE || rows.at(-1)![0] === lastId) return pending
    start = idAfter(rows.at(-1)![0]!)
  }
  throw new KeyTrouble('its groups have more than 20,000 pending entries')
}

function namedIn(reply: RespValue): Map<Bytes, RespValue | undefined> {
  const items = itemsIn(reply)
  return new Map(items.flatMap((item, index) => (index % 2 === 0 ? [[bytesIn(item), items[index + 1]] as const] : [])))
}

/** Servers before Redis 6.2 have no ranges that leave out their start. */
function idAfter(id: string): string {
  if (!/^\d+-\d+$/.test(id)) throw new KeyTrouble('the reply makes no sense')
  const [ms, sequence] = id.split('-').map(BigInt) as [bigint, bigint]
  return sequence === LAST_SEQUENCE ? `${ms + 1n}-0` : `${ms}-${sequence + 1n}`
}
