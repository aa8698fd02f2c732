import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import type { StreamValue } from '../../../../../src-main/engine/keyspace/types/stream-value.ts'
import type { Value } from '../../../../../src-main/engine/keyspace/value.ts'
import { ByteSink } from '../../../../../src-main/engine/replication/rdb/byte-sink.ts'
import { crc64 } from '../../../../../src-main/engine/replication/rdb/crc64.ts'
import {
  decodeDumpPayload,
  encodeDumpPayload,
  isIntactDumpPayload,
} from '../../../../../src-main/engine/replication/rdb/dump-payload.ts'
import { writeObject } from '../../../../../src-main/engine/replication/rdb/object-writer.ts'
import { readRdb } from '../../../../../src-main/engine/replication/rdb/rdb-reader.ts'
import { comparable } from '../in-memory/content.ts'
import {
  COMPRESSED,
  NEWER,
  REDIS_7,
  REDIS_8_FILE,
  REDIS_8_STREAM,
  STREAM_PAYLOADS,
  VALKEY_9_FILE,
} from './real-payloads.ts'

/** A payload without compression, which finds other repetitions here than there. */
function plainPayload(value: Value): Buffer {
  const sink = new ByteSink()
  sink.compresses = false
  writeObject(sink, value, (type) => sink.byte(type))
  sink.uint16LE(10)
  const sum = Buffer.alloc(8)
  sum.writeBigUInt64LE(crc64(sink.view()))
  sink.raw(sum)
  return sink.take()
}

const isShort = (payload: string): boolean => !payload.startsWith('sha1 ')
const contentOf = (value: Value): unknown =>
  value instanceof Object && value.type === 'stream'
    ? { length: value.length, bytes: plainPayload(value) }
    : comparable(value)

describe('a value as redis-server has it', () => {
  it.each(REDIS_7)('%s: is written by us to the same bytes', (_, make, expected) => {
    const payload = plainPayload(make())
    expect(
      isShort(expected) ? payload.toString('base64') : `sha1 ${createHash('sha1').update(payload).digest('hex')}`,
    ).toBe(expected)
  })

  it.each([...REDIS_7, ...NEWER].filter(([, , payload]) => isShort(payload)))('%s: is read', (_, make, text) => {
    const payload = Buffer.from(text, 'base64')
    expect(isIntactDumpPayload(payload)).toBe(true)
    expect(contentOf(decodeDumpPayload(payload))).toEqual(contentOf(make()))
  })

  it.each(REDIS_7)('%s: comes back from our own payload, which may be compressed', (_, make) => {
    const payload = encodeDumpPayload(make())
    expect(isIntactDumpPayload(payload)).toBe(true)
    expect(contentOf(decodeDumpPayload(payload))).toEqual(contentOf(make()))
  })

  it.each(Object.entries(STREAM_PAYLOADS))('a stream %s: comes through us unchanged to the byte', (_, text) => {
    expect(plainPayload(decodeDumpPayload(Buffer.from(text, 'base64'))).toString('base64')).toBe(text)
  })

  it('a hash with expiring fields: has the bytes of Redis 8.0', () => {
    const [, make, expected] = NEWER[1]!
    expect(encodeDumpPayload(make()).toString('base64')).toBe(expected)
  })

  it('a stream of Redis 8.0: keeps its groups', () => {
    const stream = decodeDumpPayload(Buffer.from(REDIS_8_STREAM, 'base64')) as StreamValue
    const group = stream.groups.get('g')!
    expect([
      stream.length,
      stream.entriesAdded,
      group.entriesRead,
      group.pending.size,
      group.consumers.get('c')!.pending.size,
    ]).toEqual([1, 1, 1, 1, 1])
    expect([...group.pending][0]).toMatchObject({
      id: { ms: 1, seq: 1 },
      deliveredAtMs: 1_797_849_486_285,
      deliveryCount: 1,
    })
  })

  it('a compressed text is read', () => {
    expect(decodeDumpPayload(Buffer.from(COMPRESSED, 'base64'))).toBe('ab'.repeat(5000))
  })
})

describe('a file of a newer server', () => {
  const itemsOf = (file: string): unknown[] =>
    [...readRdb(Buffer.from(file, 'base64'))].map((item) =>
      item.kind === 'entry' ? [item.key, item.expiresAtMs] : item.kind === 'auxiliary' ? item.name : item.kind,
    )

  it('Redis 8.0: all keys are read, each with its own expiry', () => {
    expect(itemsOf(REDIS_8_FILE)).toEqual([
      'redis-ver',
      'redis-bits',
      'ctime',
      'used-mem',
      'aof-base',
      'sizes',
      ['set', undefined],
      ['table', undefined],
      ['small', undefined],
      ['s', undefined],
      ['x', 33_000_000_000_000],
    ])
  })

  it('Valkey 9.1: a hash keeps when its fields run out', () => {
    const items = [...readRdb(Buffer.from(VALKEY_9_FILE, 'base64'))]
    const entry = items.at(-1)!
    expect(entry).toMatchObject({ kind: 'entry', dbIndex: 0, key: 'small' })
    expect([...(entry as { value: HashValue }).value.expiringFields()]).toEqual([['a', 33_000_000_000_000]])
  })
})
