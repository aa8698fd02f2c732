import { describe, expect, it } from 'vitest'
import { estimatedBytes, keepAccount } from '../../../../src-main/engine/keyspace/database-memory.ts'
import { EXPIRY_BYTES, keyFootprintBytes, valueBytes } from '../../../../src-main/engine/keyspace/footprint.ts'
import { isFreedLazily } from '../../../../src-main/engine/keyspace/free-effort.ts'
import type { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../../../../src-main/engine/keyspace/types/stream-value.ts'
import { ConsumerGroup } from '../../../../src-main/engine/keyspace/types/stream/consumer-group.ts'
import { MIN_ID } from '../../../../src-main/engine/keyspace/types/stream/stream-id.ts'
import type { Value } from '../../../../src-main/engine/keyspace/value.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { NOW_MS, quietKeyspace } from './watched-keyspace.ts'

const texts = (count: number, length = 8): string[] =>
  Array.from({ length: count }, (_, index) => String(index).padStart(length, 'x'))

function streamOf(entries: number, pending = 0, groups = 1): StreamValue {
  const stream = new StreamValue()
  for (let ms = 1; ms <= entries; ms++) stream.append({ ms, seq: 0 }, ['field', 'value'])
  for (let number = 0; number < groups; number++) {
    const group = new ConsumerGroup(`group${number}`, MIN_ID, 0)
    const consumer = group.createConsumer('consumer', NOW_MS)
    for (let ms = 1; ms <= pending; ms++) group.deliver({ ms, seq: 0 }, consumer, NOW_MS)
    stream.groups.set(group.name, group)
  }
  return stream
}

describe('MEMORY USAGE', () => {
  // A string is a head of 16 bytes and whole words of 8; an entry in a table 24; an object 48; a score 16.
  it.each<[string, Value, number]>([
    ['an empty string', '', 16],
    ['a string of one word', 'x'.repeat(8), 24],
    ['a string that begins another word', 'x'.repeat(9), 32],
    ['an empty list', new ListValue(), 48],
    ['a list', new ListValue(texts(10)), 48 + 10 * (8 + 24)],
    ['a set', new SetValue(texts(10)), 48 + 10 * (24 + 24)],
    ['a hash', new HashValue(texts(10).map((text) => [text, text + text] as const)), 48 + 10 * (24 + 24 + 32)],
    [
      'a sorted set',
      new SortedSetValue(texts(10).map((text, index) => [text, index] as const)),
      48 + 10 * (2 * 24 + 16 + 24),
    ],
  ])('is told of %s', (_, value, bytes) => {
    expect([valueBytes(value, 5), keyFootprintBytes('12345678', value, 5)]).toEqual([bytes, bytes + 48])
  })

  it('goes by as many elements as are to be measured', () => {
    const list = new ListValue([...texts(2, 8), ...texts(2, 16)])
    expect([1, 2, 3, 4, 5].map((samples) => valueBytes(list, samples))).toEqual([176, 176, 187, 192, 192])
  })

  it("counts a stream's entries, groups, consumers and what is pending", () => {
    const [bare, grouped, pending] = [streamOf(250, 0, 0), streamOf(250, 0, 2), streamOf(250, 10, 2)].map((stream) =>
      valueBytes(stream, 5),
    )
    const nodes = streamOf(250, 0, 0).nodes.map((node) => 96 + node.sizeBytes)
    expect(bare).toBe(96 + nodes.reduce((sum, bytes) => sum + bytes))
    expect(grouped! - bare!).toBe(2 * (24 + 48 + 24 + (24 + 48 + 24)))
    expect(pending! - grouped!).toBe(2 * 10 * 160)
  })
})

describe('the account of a database', () => {
  const VALUES: readonly (() => Value)[] = [
    () => 'short',
    () => 'x'.repeat(100),
    () => new ListValue(texts(20)),
    () => new HashValue([['f', 'v']]),
    () => new SetValue(texts(3)),
    () => new SortedSetValue([['m', 1]]),
  ]

  function changeSomething(db: Keyspace, random: Seeded): void {
    const key = `{${random.below(5)}}${random.below(5)}`
    const choice = random.below(12)
    if (choice < 5) db.set(key, random.pick(VALUES)(), { keepExpiry: choice === 0 })
    else if (choice === 5) db.setExpiry(key, db.has(key) ? NOW_MS : undefined)
    else if (choice === 6) db.delete(key)
    else if (choice === 7) db.clearSlot(random.below(16_384))
    else {
      const value = db.get(key)
      if (value instanceof ListValue) value.pushTail(random.hex(random.below(60)))
      else if (value instanceof SetValue) value.add(random.hex(random.below(60)))
      if (value !== undefined) db.touched(key)
    }
  }

  it('is at any time what a new one would be', () => {
    const { db } = quietKeyspace()
    const random = new Seeded(7)
    db.set('there before', 'v')
    keepAccount(db, true)
    for (let change = 0; change < 1500; change++) {
      changeSomething(db, random)
      if (change % 50 !== 0) continue
      const { bytes } = db.account!
      keepAccount(db, true)
      expect(db.account!.bytes).toBe(bytes)
      keepAccount(db, false)
      expect(db.account).toBeUndefined()
      keepAccount(db, true)
      expect(db.account!.bytes).toBe(bytes)
    }
    db.clear()
    expect(db.account!.bytes).toBe(0)
  })

  it('is an estimate from a thousand keys where none is kept', () => {
    const { db } = quietKeyspace()
    expect(estimatedBytes(db)).toBe(0)
    for (const key of texts(3000)) db.set(key, 'x'.repeat(8))
    for (const key of texts(10)) db.setExpiry(key, NOW_MS + 1000)
    const all = 3000 * (48 + 24) + 10 * EXPIRY_BYTES
    expect(estimatedBytes(db)).toBe(all)
    keepAccount(db, true)
    expect(estimatedBytes(db)).toBe(all)
    keepAccount(db, false)
    const entries = [...db.slots.entries()]
    for (const { key } of entries.slice(0, 1000)) db.set(key, 'x'.repeat(16), { keepExpiry: true })
    expect(estimatedBytes(db)).toBe(all + 3000 * 8)
  })
})

describe('UNLINK', () => {
  it.each<[string, Value, boolean]>([
    ['a long string', 'x'.repeat(1000), false],
    ['64 elements of a list', new ListValue(texts(64)), false],
    ['65 elements of a list', new ListValue(texts(65)), true],
    ['64 members of a set', new SetValue(texts(64)), false],
    ['65 members of a set', new SetValue(texts(65)), true],
    ['65 fields', new HashValue(texts(65).map((text) => [text, ''] as const)), true],
    ['65 scores', new SortedSetValue(texts(65).map((text) => [text, 1] as const)), true],
    ['a stream of one node', streamOf(90), false],
    ['a stream with 62 entries pending', streamOf(90, 62), false],
    ['a stream with 63 entries pending', streamOf(90, 63), true],
    ['a stream of two groups', streamOf(90, 31, 2), true],
    ['a stream of two groups with one entry less', streamOf(90, 30, 2), false],
  ])('frees %s in the background: %s', (_, value, isLazy) => {
    expect(isFreedLazily(value)).toBe(isLazy)
  })
})
