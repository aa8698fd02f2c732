import { describe, expect, it } from 'vitest'
import { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../../../../src-main/engine/keyspace/types/stream-value.ts'
import type { Value } from '../../../../src-main/engine/keyspace/value.ts'
import { DatasetLoader } from '../../../../src-main/engine/replication/dataset-loader.ts'
import { keyDelayOf } from '../../../../src-main/engine/replication/key-delay.ts'
import { encodeDumpPayload } from '../../../../src-main/engine/replication/rdb/dump-payload.ts'
import { Snapshot, snapshotNow } from '../../../../src-main/engine/replication/snapshot.ts'
import { Snapshots } from '../../../../src-main/engine/replication/snapshots.ts'
import { comparable } from './in-memory/content.ts'
import { ManualTime } from './in-memory/manual-time.ts'

const names = Array.from({ length: 1100 }, (_, index) => `member:${index}`)
const LATE_MS = 33_000_000_000_000

interface Kind {
  readonly make: () => Value
  readonly change: (value: never) => void
}

const KINDS: Readonly<Record<string, Kind>> = {
  list: {
    make: () => new ListValue(names),
    change: (list: ListValue) => {
      list.popHead()
      list.pushTail('new')
    },
  },
  set: {
    make: () => new SetValue(names),
    change: (set: SetValue) => {
      set.delete('member:1099')
      set.add('new')
    },
  },
  hash: {
    make: () => new HashValue(names.map((name) => [name, name])),
    change: (hash: HashValue) => {
      hash.delete('member:1098')
      hash.set('member:1099', 'new')
    },
  },
  'hash with expiring fields': {
    make() {
      const hash = new HashValue(names.map((name) => [name, name]))
      for (const name of names.slice(0, 250)) hash.setExpiry(name, LATE_MS)
      return hash
    },
    change: (hash: HashValue) => {
      hash.setExpiry('member:249', undefined)
      hash.setExpiry('member:900', LATE_MS)
    },
  },
  'sorted set': {
    make: () => new SortedSetValue(names.map((name, index) => [name, index])),
    change: (set: SortedSetValue) => {
      set.delete('member:1098')
      set.add('member:1099', -1)
    },
  },
  stream: {
    make() {
      const stream = new StreamValue()
      for (let ms = 1; ms <= 2500; ms++) stream.append({ ms, seq: 0 }, ['field', `value ${ms}`])
      return stream
    },
    change: (stream: StreamValue) => void stream.append({ ms: 9999, seq: 0 }, ['field', 'new']),
  },
}

const contentOf = (value: Value | undefined): unknown =>
  value instanceof StreamValue ? encodeDumpPayload(value) : value === undefined ? undefined : comparable(value)

function databaseWith(keys: readonly (readonly [string, Value])[], beforeWrite?: (slot: number) => void): Keyspace {
  const database = new Keyspace(new ManualTime(), { expired: () => undefined, ...(beforeWrite && { beforeWrite }) })
  for (const [key, value] of keys) database.set(key, value)
  return database
}

function loaded(chunks: readonly Buffer[], count = 1): Keyspace[] {
  const databases = Array.from({ length: count }, () => databaseWith([]))
  new DatasetLoader(Buffer.concat(chunks), { databases, dropExpiredAtMs: undefined }).finish()
  return databases
}

describe('a snapshot has what there was when it began, though meanwhile', () => {
  it.each(Object.entries(KINDS))('a large %s changes before, while and after it is written', (_, { make, change }) => {
    for (const steps of [0, 1, 12, 60, 5000]) {
      const chunks: Buffer[] = []
      const running: { snapshot?: Snapshot } = {}
      // All in one slot, in this order.
      const database = databaseWith(
        [
          ['{a}small', 'before'],
          ['{a}large', make()],
          ['{a}twin', make()],
          ['{a}last', 'after'],
        ],
        (slot) => running.snapshot?.beforeWrite(0, slot),
      )
      const snapshot = new Snapshot({
        databases: [database],
        auxiliary: [],
        onChunk: (chunk) => void chunks.push(chunk),
      })
      running.snapshot = snapshot
      for (let step = 0; step < steps; step++) snapshot.step(20)
      for (let times = 0; times < 2; times++) {
        for (const key of ['{a}large', '{a}twin']) {
          database.beforeChange(key)
          if (times === 0) change(database.get(key) as never)
          database.touched(key)
        }
        database.set('{a}last', 'changed')
        snapshot.step(10)
      }
      database.delete('{a}small')
      while (!snapshot.step(1000));
      const [copy] = loaded(chunks) as [Keyspace]
      expect(['small', 'large', 'twin', 'last'].map((key) => contentOf(copy.get(`{a}${key}`)))).toEqual([
        'before',
        contentOf(make()),
        contentOf(make()),
        'after',
      ])
      expect([copy.size, snapshot.keyCount, snapshot.keyTotal]).toEqual([4, 4, 4])
      if (steps === 0) expect(snapshot.copiedBytes).toBeGreaterThan(10_000)
    }
  })

  it('keys of all databases are deleted, replaced and added', () => {
    const chunks: Buffer[] = []
    const running: { snapshot?: Snapshot } = {}
    const databases = [0, 1, 2].map((index) =>
      databaseWith(index === 1 ? [] : Array.from({ length: 60 }, (_, at) => [`key:${at}`, `${index}`]), (slot) =>
        running.snapshot?.beforeWrite(index, slot),
      ),
    )
    databases[2]!.setExpiry('key:7', LATE_MS)
    const snapshot = new Snapshot({
      databases,
      auxiliary: [['name', 'words']],
      functions: ['code'],
      onChunk: (chunk) => void chunks.push(chunk),
    })
    running.snapshot = snapshot
    for (let at = 0; at < 60; at += 3) {
      snapshot.step(4)
      for (const database of databases) {
        database.delete(`key:${at}`)
        database.set(`key:${at + 1}`, 'replaced')
        database.set(`new:${at}`, 'x')
      }
    }
    while (!snapshot.step(100));
    const copies = loaded(chunks, 3)
    expect(
      copies.map((copy) => [...copy.slots.entries()].map(({ key, value }) => `${key}=${String(value)}`).sort()),
    ).toEqual(
      [0, 1, 2].map((index) => (index === 1 ? [] : Array.from({ length: 60 }, (_, at) => `key:${at}=${index}`).sort())),
    )
    expect(copies[2]!.expiresAtMs('key:7')).toBe(LATE_MS)
  })

  it('databases change places', () => {
    const time = new ManualTime()
    const snapshots = new Snapshots(time.soon)
    const [one, two] = [databaseWith([['a', 'one']]), databaseWith([['a', 'two']])] as const
    const chunks: Buffer[] = []
    snapshots.start({
      databases: [one, two],
      auxiliary: [],
      onChunk: (chunk) => void chunks.push(chunk),
      onEnd: () => undefined,
    })
    snapshots.beforeSwap()
    one.swapContent(two)
    time.settle()
    expect(loaded(chunks, 2).map((copy) => copy.get('a'))).toEqual(['one', 'two'])
    expect(snapshots.isAnyRunning).toBe(false)
  })
})

describe('snapshots under way', () => {
  const KEYS = Array.from({ length: 10 }, (_, index): [string, string] => [`key:${index}`, 'x'])

  it('take as long as rdb-key-save-delay says, and can be given up', () => {
    const time = new ManualTime()
    const snapshots = new Snapshots(time.soon, {
      delay: () => keyDelayOf(2000),
      later: (run, delayMs) => void time.setTimeout(run, delayMs),
      format: () => ({ compresses: true, hasChecksum: true }),
    })
    const ended: string[] = []
    const start = (name: string): ReturnType<Snapshots['start']> =>
      snapshots.start({
        databases: [databaseWith(KEYS)],
        auxiliary: [],
        onChunk: () => undefined,
        onEnd: () => ended.push(name),
      })
    const [first, second] = [start('first'), start('second')]
    time.pass(9)
    expect([first.progress.keyCount, snapshots.progress, ended]).toEqual([5, first.progress, []])
    first.cancel()
    expect(snapshots.progress).toBe(second.progress)
    time.pass(30)
    expect([ended, snapshots.isAnyRunning, snapshots.progress]).toEqual([['second'], false, undefined])
  })

  it('are put off while their receiver is slow', () => {
    const time = new ManualTime()
    const snapshots = new Snapshots(time.soon)
    let isSlow = true
    const ended: string[] = []
    snapshots.start({
      databases: [databaseWith(KEYS)],
      auxiliary: [],
      onChunk: () => undefined,
      onEnd: () => ended.push('end'),
      mayGoOn: () => !isSlow,
      retry: (run) => void time.setTimeout(run, 5),
    })
    time.pass(20)
    expect(ended).toEqual([])
    isSlow = false
    time.pass(5)
    expect(ended).toEqual(['end'])
  })

  it('can be had at once', () => {
    const [copy] = loaded([Buffer.from(snapshotNow({ databases: [databaseWith(KEYS)], auxiliary: [] }), 'latin1')])
    expect(copy!.size).toBe(10)
  })

  it.each([
    [0, undefined],
    [-3, { keys: 3000, pauseMs: 1 }],
    [1, { keys: 1000, pauseMs: 1 }],
    [300, { keys: 4, pauseMs: 1.2 }],
    [5000, { keys: 1, pauseMs: 5 }],
  ])('a delay of %i is so many keys and so long a pause', (setting, delay) => {
    expect(keyDelayOf(setting)).toEqual(delay)
  })
})
