import { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import type { Value } from '../../../../../src-main/engine/keyspace/value.ts'
import type { MemoryNode } from './memory-node.ts'

/** All that a node holds, by database and key, so that it can be compared: sets and hashes have no order. */
export function contentOf(node: MemoryNode): ReadonlyMap<string, unknown> {
  const content: [string, unknown][] = []
  for (const [index, database] of node.databases.entries()) {
    for (const { key, value, expiresAtMs } of database.slots.entries()) {
      const text =
        value instanceof Object && value.type === 'stream'
          ? node.runIn(index, ['XINFO', 'STREAM', key, 'FULL', 'COUNT', '0'])
          : comparable(value)
      content.push([`${index}/${key}`, { value: text, expiresAtMs }])
    }
  }
  return new Map(content.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** A value's content without what depends on how it came to be. */
export function comparable(value: Value): unknown {
  if (typeof value === 'string') return value
  if (value instanceof ListValue) return { list: [...value.values()] }
  if (value instanceof SetValue) return { set: [...value.members].sort() }
  if (value instanceof HashValue)
    return { hash: [...value.fields].sort(), expiries: [...value.expiringFields()].sort() }
  if (value instanceof SortedSetValue) return { zset: value.entries() }
  throw new Error(`A ${value.type} has to be read by commands.`)
}
