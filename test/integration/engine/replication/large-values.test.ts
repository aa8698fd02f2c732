import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../../../../src-main/engine/keyspace/types/stream-value.ts'
import { copyValue, type Value } from '../../../../src-main/engine/keyspace/value.ts'
import { DatasetLoader } from '../../../../src-main/engine/replication/dataset-loader.ts'
import { encodeDumpPayload } from '../../../../src-main/engine/replication/rdb/dump-payload.ts'
import { Snapshot } from '../../../../src-main/engine/replication/snapshot.ts'
import { TestClock } from '../../../unit/engine/commands/differential/embedded-executor.ts'
import { hasRedisServer, newFolder, startRedisServer } from './redis-server.ts'

const COUNT = 3000
const names = Array.from({ length: COUNT }, (_, index) => `member:${index}`)

const LARGE: Readonly<Record<string, () => Value>> = {
  list: () => new ListValue(names),
  set: () => new SetValue(names),
  hash: () => new HashValue(names.map((name, index) => [name, String(index)])),
  'hash with expiring fields': () => {
    const hash = new HashValue(names.map((name, index) => [name, String(index)]))
    for (const name of names.slice(100)) hash.setExpiry(name, 33_000_000_000_000)
    return hash
  },
  'sorted set': () => new SortedSetValue(names.map((name, index) => [name, index / 2])),
  stream: () => {
    const stream = new StreamValue()
    for (let index = 1; index <= COUNT; index++) stream.append({ ms: index, seq: 0 }, ['field', `value ${index}`])
    return stream
  },
}

/** Each kind twice in one slot, and small keys before, between and after them. */
function filled(observer: { beforeWrite?: (slot: number) => void } = {}): Keyspace {
  const database = new Keyspace(new TestClock(), { expired: () => undefined, ...observer })
  for (const [kind, make] of Object.entries(LARGE)) for (const copy of [1, 2]) database.set(`{${kind}}${copy}`, make())
  for (let index = 0; index < 500; index++) database.set(`small:${index}`, `value ${index}`)
  for (const kind of Object.keys(LARGE)) database.set(`{${kind}}small`, 'beside a large one')
  return database
}

/** All there is, in a form that can be compared; sets and hashes have no order. */
function contentOf(database: Keyspace): Map<Bytes, unknown> {
  const content = new Map<Bytes, unknown>()
  for (let slot = 0; slot < SLOT_COUNT; slot++)
    for (const { key, value } of database.slots.entriesIn(slot)) content.set(key, comparable(value))
  return new Map([...content].sort())
}

function comparable(value: Value): unknown {
  if (typeof value === 'string') return value
  if (value instanceof ListValue) return [...value.values()]
  if (value instanceof SetValue) return [...value.members].sort()
  if (value instanceof HashValue)
    return { fields: [...value.fields].sort(), expiries: [...value.expiringFields()].sort() }
  if (value instanceof SortedSetValue) return value.entries()
  return encodeDumpPayload(value).latin1Slice()
}

function loaded(chunks: readonly Buffer[]): Keyspace {
  const database = new Keyspace(new TestClock(), { expired: () => undefined })
  const loader = new DatasetLoader(undefined, { databases: [database], dropExpiredAtMs: undefined })
  for (const chunk of chunks) {
    loader.push(chunk)
    while (!loader.step(50) && !loader.isStarved);
  }
  loader.end()
  loader.finish()
  return database
}

/** Changes a value in place, as commands do. */
function change(database: Keyspace, key: Bytes, nonce: number): void {
  const value = database.get(key)
  if (value === undefined) return
  database.beforeChange(key)
  const name = names[nonce % COUNT]!
  if (value instanceof HashValue) {
    value.delete(name)
    value.set(names[(nonce * 7) % COUNT]!, 'changed')
    value.set(`new:${nonce}`, 'x')
    value.setExpiry(`new:${nonce}`, 34_000_000_000_000)
  } else if (value instanceof ListValue) {
    value.popHead()
    value.insert(nonce % value.length, 'inserted')
  } else if (value instanceof SetValue) {
    value.delete(name)
    value.add(`new:${nonce}`)
  } else if (value instanceof SortedSetValue) {
    value.delete(name)
    value.add(names[(nonce * 7) % COUNT]!, -nonce)
  } else if (value instanceof StreamValue)
    value.append({ ms: COUNT + nonce + Number(value.lastId.ms), seq: 0 }, ['field', 'new'])
  database.touched(key)
}

describe('large values', () => {
  it('are in a snapshot as they were when it began, whatever is changed while they are written', async () => {
    const before = contentOf(filled())
    const keys = [...before.keys()]
    const changes = fc.array(
      fc.record({
        after: fc.nat(40),
        key: fc.constantFrom(...keys.filter((key) => key.startsWith('{')), ...keys.slice(0, 5)),
        nonce: fc.nat(10_000),
        how: fc.constantFrom('change', 'change', 'delete', 'replace', 'copy'),
      }),
      { maxLength: 60 },
    )
    await fc.assert(
      fc.property(changes, (list) => {
        const chunks: Buffer[] = []
        const running: { snapshot?: Snapshot } = {}
        const database = filled({ beforeWrite: (slot) => running.snapshot?.beforeWrite(0, slot) })
        const snapshot = new Snapshot({
          databases: [database],
          auxiliary: [],
          onChunk: (chunk) => void chunks.push(chunk),
        })
        running.snapshot = snapshot
        for (const { after, key, nonce, how } of list) {
          for (let steps = 0; steps < after; steps++) snapshot.step(60)
          if (how === 'change') change(database, key, nonce)
          else if (how === 'delete') database.delete(key)
          else if (how === 'replace') database.set(key, `replaced ${nonce}`)
          else if (database.get(key) !== undefined)
            database.set(`${key}copy${nonce}`, copyValue(database.get(key)!, database.encodingLimits))
        }
        while (!snapshot.step(1000));
        expect(contentOf(loaded(chunks))).toEqual(before)
      }),
      { numRuns: 15 },
    )
  }, 120_000)

  it.skipIf(!hasRedisServer)('are read by a real server, whether they changed meanwhile or not', async () => {
    const chunks: Buffer[] = []
    const running: { snapshot?: Snapshot } = {}
    const database = filled({ beforeWrite: (slot) => running.snapshot?.beforeWrite(0, slot) })
    const keys = [...contentOf(database).keys()]
    running.snapshot = new Snapshot({
      databases: [database],
      auxiliary: [],
      onChunk: (chunk) => void chunks.push(chunk),
    })
    for (const [at, key] of keys.entries()) {
      running.snapshot.step(30)
      if (at % 3 === 0) change(database, key, at)
    }
    while (!running.snapshot.step(1000));
    const folder = newFolder()
    writeFileSync(join(folder, 'dump.rdb'), Buffer.concat(chunks))
    const real = await startRedisServer([], folder)
    try {
      expect(await real.redis.dbsize()).toBe(keys.length)
      expect(await real.redis.lrange('{list}1', 0, -1)).toEqual(names)
      expect((await real.redis.smembers('{set}2')).sort()).toEqual([...names].sort())
      expect(await real.redis.hlen('{hash with expiring fields}1')).toBe(COUNT)
      expect(await real.redis.zrange('{sorted set}2', '0', '-1')).toEqual(names)
      expect(await real.redis.xlen('{stream}1')).toBe(COUNT)
    } finally {
      await real.stop()
    }
  })

  it('are written and read in small steps', () => {
    const database = new Keyspace(new TestClock(), { expired: () => undefined })
    database.set(
      'large',
      new HashValue(Array.from({ length: 200_000 }, (_, index) => [`field:${index}`, String(index)])),
    )
    const chunks: Buffer[] = []
    const snapshot = new Snapshot({ databases: [database], auxiliary: [], onChunk: (chunk) => void chunks.push(chunk) })
    while (!snapshot.step(1500));
    expect(chunks.length).toBeGreaterThan(20)
    const target = new Keyspace(new TestClock(), { expired: () => undefined })
    const loader = new DatasetLoader(Buffer.concat(chunks), { databases: [target], dropExpiredAtMs: undefined })
    let steps = 1
    while (!loader.step(2000)) steps++
    expect(steps).toBeGreaterThan(10)
    expect((target.get('large') as HashValue).size).toBe(200_000)
  })

  it('that come in pieces are read once, not from their start for each piece', () => {
    const database = new Keyspace(new TestClock(), { expired: () => undefined })
    database.set(
      'large',
      new HashValue(Array.from({ length: 100_000 }, (_, index) => [`field:${index}`, String(index)])),
    )
    let file = Buffer.alloc(0)
    const snapshot = new Snapshot({
      databases: [database],
      auxiliary: [],
      onChunk: (chunk) => void (file = Buffer.concat([file, chunk])),
    })
    while (!snapshot.step(Infinity));
    const target = new Keyspace(new TestClock(), { expired: () => undefined })
    const loader = new DatasetLoader(undefined, { databases: [target], dropExpiredAtMs: undefined })
    for (let at = 0; at < file.length; at += 1000) {
      loader.push(file.subarray(at, at + 1000))
      while (!loader.step() && !loader.isStarved);
      // What is left is less than an element: all else has been taken in.
      expect(loader.pendingBytes).toBeLessThan(64)
    }
    expect((target.get('large') as HashValue).size).toBe(100_000)
  })
})
