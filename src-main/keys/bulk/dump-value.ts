import { HashValue } from '../../engine/keyspace/types/hash-value.ts'
import { SortedSetValue } from '../../engine/keyspace/types/sorted-set-value.ts'
import { GREATEST_ID, idText, MIN_ID } from '../../engine/keyspace/types/stream/stream-id.ts'
import { StreamValue } from '../../engine/keyspace/types/stream-value.ts'
import type { Value as Decoded } from '../../engine/keyspace/value.ts'
import { decodeDumpPayload } from '../../engine/replication/rdb/dump-payload.ts'
import { RdbFormatError } from '../../engine/replication/rdb/rdb-format-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Field, PendingEntry, StreamEntry, Value } from './piece.ts'

/** The elements of a DUMP payload. Fields expire by the clock of its server. @returns undefined for a type that only its server can read */
export function valueOfDump(dump: Bytes): Value | undefined {
  try {
    return elementsOf(decodeDumpPayload(Buffer.from(dump, 'latin1')))
  } catch (error) {
    if (error instanceof RdbFormatError) return undefined
    throw error
  }
}

function elementsOf(value: Decoded): Value {
  if (typeof value === 'string') return { form: 'string', bytes: value }
  if (value instanceof StreamValue) return streamOf(value)
  if (value instanceof SortedSetValue)
    return { form: 'zset', scored: value.entries().map(([member, score]) => [member, scoreText(score)]) }
  if (!(value instanceof HashValue)) return { form: value.type, members: [...value.values()] }
  const fields = Array.from(value.fields, ([name, content]): Field => {
    const expiresAtMs = value.expiresAtMs(name)
    return expiresAtMs === undefined ? [name, content] : [name, content, expiresAtMs]
  })
  return { form: 'hash', fields }
}

function scoreText(score: number): string {
  return String(score).replace('Infinity', 'inf')
}

function streamOf(stream: StreamValue): Value {
  const entries: StreamEntry[] = []
  stream.visit(MIN_ID, GREATEST_ID, (entry) => void entries.push([idText(entry.id), entry.pairs()]))
  const groups = stream.sortedGroups().map(({ name, lastId, entriesRead, consumers, pending }) => ({
    name,
    lastId: idText(lastId),
    entriesRead: entriesRead?.toString(),
    consumers: [...consumers.keys()],
    pending: Array.from(pending, (each): PendingEntry => [
      idText(each.id),
      each.consumer.name,
      each.deliveredAtMs,
      String(each.deliveryCount),
    ]),
  }))
  const state = {
    lastId: idText(stream.lastId),
    entriesAdded: String(stream.entriesAdded),
    maxDeletedId: idText(stream.maxDeletedId),
    groups,
  }
  return { form: 'stream', entries, state }
}
