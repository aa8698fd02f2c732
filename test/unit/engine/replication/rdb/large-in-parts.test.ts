import { describe, expect, it } from 'vitest'
import type { Value } from '../../../../../src-main/engine/keyspace/value.ts'
import { ByteSink } from '../../../../../src-main/engine/replication/rdb/byte-sink.ts'
import { writeLength } from '../../../../../src-main/engine/replication/rdb/length.ts'
import { encodeListpack } from '../../../../../src-main/engine/replication/rdb/listpack.ts'
import { readRdb, type RdbItem } from '../../../../../src-main/engine/replication/rdb/rdb-reader.ts'
import { writeBlob, writeString } from '../../../../../src-main/engine/replication/rdb/string-encoding.ts'
import { comparable } from '../in-memory/content.ts'

const COUNT = 300
const LATE_MS = 33_000_000_000_000
const names = Array.from({ length: COUNT }, (_, index) => `member:${index}`)

interface Kind {
  readonly typeByte: number
  readonly head?: string
  /** What stands before the count. */
  readonly before?: (sink: ByteSink) => void
  readonly part: (sink: ByteSink, name: string, index: number) => void
  readonly content: unknown
}

function score(sink: ByteSink, index: number): void {
  sink.byte(String(index).length)
  sink.bytes(String(index))
}

const scored = { zset: names.map((name, index) => [name, index]) }
const hash = { hash: names.map((name) => [name, 'v']).sort(), expiries: [] }
const expiring = { ...hash, expiries: [['member:7', LATE_MS]] }

const KINDS = {
  'list of single elements': { typeByte: 1, part: (sink, name) => writeString(sink, name), content: { list: names } },
  'list of nodes': {
    typeByte: 18,
    part(sink, name) {
      writeLength(sink, 2)
      writeBlob(sink, encodeListpack([name]))
    },
    content: { list: names },
  },
  set: { typeByte: 2, part: (sink, name) => writeString(sink, name), content: { set: [...names].sort() } },
  hash: {
    typeByte: 4,
    part(sink, name) {
      writeString(sink, name)
      writeString(sink, 'v')
    },
    content: hash,
  },
  'sorted set with scores as texts': {
    typeByte: 3,
    part(sink, name, index) {
      writeString(sink, name)
      score(sink, index)
    },
    content: scored,
  },
  'sorted set': {
    typeByte: 5,
    part(sink, name, index) {
      writeString(sink, name)
      sink.doubleLE(index)
    },
    content: scored,
  },
  'hash of Redis 8 whose fields run out': {
    typeByte: 24,
    before: (sink) => sink.int64LE(BigInt(LATE_MS - 10)),
    part(sink, name, index) {
      writeLength(sink, index === 7 ? 11 : 0)
      writeString(sink, name)
      writeString(sink, 'v')
    },
    content: expiring,
  },
  'hash of Valkey 9 whose fields run out': {
    typeByte: 22,
    head: 'VALKEY080',
    part(sink, name, index) {
      writeString(sink, name)
      writeString(sink, 'v')
      sink.int64LE(index === 7 ? BigInt(LATE_MS) : -1n)
    },
    content: expiring,
  },
} satisfies Readonly<Record<string, Kind>>

/** A file with one key; the names given are its parts. */
function fileOf({ typeByte, head = 'REDIS0012', before, part }: Kind, parts: readonly string[]): Buffer {
  const sink = new ByteSink()
  sink.bytes(head)
  sink.byte(typeByte)
  writeString(sink, 'large')
  before?.(sink)
  writeLength(sink, parts.length)
  for (const [index, name] of parts.entries()) part(sink, name, index)
  sink.byte(255)
  sink.bytes('\0'.repeat(8))
  return sink.take()
}

function* pieces(file: Buffer, sizeBytes: number): Generator<Buffer> {
  for (let at = 0; at < file.length; at += sizeBytes) yield file.subarray(at, at + sizeBytes)
}

function valueOf(items: readonly RdbItem[]): unknown {
  const entries = items.filter((item) => item.kind === 'entry')
  expect(entries.map(({ key, expiresAtMs }) => [key, expiresAtMs])).toEqual([['large', undefined]])
  return comparable((entries[0] as { value: Value }).value)
}

describe('a large value is read in parts, that others may have their turn', () => {
  it.each(Object.entries(KINDS))('%s', (_, kind) => {
    const file = fileOf(kind, names)
    const items = [...readRdb(file)]
    expect(valueOf(items)).toEqual(kind.content)
    expect(items.filter(({ kind: what }) => what === 'part')).toHaveLength(1 + Math.floor((COUNT - 1) / 8))
    expect(valueOf([...readRdb(pieces(file, 100))])).toEqual(kind.content)
  })

  it.each(Object.entries(KINDS).filter(([name]) => !name.startsWith('list')))(
    '%s: is refused when it holds something twice',
    (_, kind) => {
      expect(() => [...readRdb(fileOf(kind, [...names.slice(1), 'member:5']))]).toThrow(
        /integrity check failed: .*(twice|dup elements), key 'large'/,
      )
    },
  )

  it('a sorted set is refused for a score that is no number', () => {
    const file = fileOf(KINDS['sorted set'], names)
    file.writeDoubleLE(NaN, file.length - 17)
    expect(() => [...readRdb(file)]).toThrow('score is NaN')
  })

  it('a smaller one is read at once', () => {
    expect([...readRdb(fileOf(KINDS.set, names.slice(0, 255)))].map(({ kind }) => kind)).toEqual(['entry'])
    expect([...readRdb(fileOf(KINDS.set, names.slice(0, 256)))][0]).toEqual({ kind: 'part' })
  })
})
