import type { Bytes } from '../../engine/bytes.ts'
import type { Command } from './courier.ts'
import type { Field, StreamState, Value } from './piece.ts'

/** The commands that add a value, or a part of one, to a key. */
export function fillCommands(key: Bytes, value: Value): Command[] {
  const add = (name: string, flat: readonly Bytes[]): Command[] => (flat.length === 0 ? [] : [[name, key, ...flat]])
  switch (value.form) {
    case 'string':
      return [['APPEND', key, value.bytes]]
    case 'dump':
      return [['RESTORE', key, '0', value.bytes]]
    case 'list':
      return add('RPUSH', value.members)
    case 'set':
      return add('SADD', value.members)
    case 'zset':
      return add('ZADD', value.scored.flatMap(([member, score]) => [score, member]))
    case 'hash':
      return hashCommands(key, value.fields)
    case 'stream':
      return [...value.entries.map(([id, fields]) => ['XADD', key, id, ...fields]), ...(value.state === undefined ? [] : stateCommands(key, value.state))]
  }
}

function hashCommands(key: Bytes, fields: readonly Field[]): Command[] {
  const nowMs = Date.now()
  const living = fields.filter(([, , expiresAtMs = Infinity]) => expiresAtMs > nowMs)
  const expiries = living.flatMap(([name, , expiresAtMs]) => (expiresAtMs === undefined ? [] : [['HPEXPIRE', key, String(expiresAtMs - nowMs), 'FIELDS', '1', name]]))
  return living.length === 0 ? [] : [['HSET', key, ...living.flatMap(([name, value]) => [name, value])], ...expiries]
}

/** As a server writes a stream into its append-only file. The first two commands make a stream that has no entries. */
function stateCommands(key: Bytes, { lastId, entriesAdded, maxDeletedId, groups }: StreamState): Command[] {
  const option = (name: string, value: string | undefined): string[] => (value === undefined ? [] : [name, value])
  return [
    ['XGROUP', 'CREATE', key, 'new', '0', 'MKSTREAM'],
    ['XGROUP', 'DESTROY', key, 'new'],
    ['XSETID', key, lastId, ...option('ENTRIESADDED', entriesAdded), ...option('MAXDELETEDID', maxDeletedId)],
    ...groups.flatMap((group) => [
      ['XGROUP', 'CREATE', key, group.name, group.lastId, ...option('ENTRIESREAD', group.entriesRead)],
      ...group.consumers.map((consumer) => ['XGROUP', 'CREATECONSUMER', key, group.name, consumer]),
      ...group.pending.map(([id, consumer, deliveredAtMs, count]) => ['XCLAIM', key, group.name, consumer, '0', id, 'TIME', String(deliveredAtMs), 'RETRYCOUNT', String(count), 'FORCE', 'JUSTID']),
    ]),
  ]
}
