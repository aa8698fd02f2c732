import { describe, expect, it } from 'vitest'
import { Keyspace } from '../../../../../src-main/engine/keyspace/keyspace.ts'
import type { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import { DatasetLoader, type LoadOptions } from '../../../../../src-main/engine/replication/dataset-loader.ts'
import { expiriesText } from '../../../../../src-main/engine/replication/rdb/field-expiries.ts'
import { readRdb } from '../../../../../src-main/engine/replication/rdb/rdb-reader.ts'
import { ManualTime } from '../in-memory/manual-time.ts'

const NO_CHECKSUM = '\0'.repeat(8)
/** A text below 64 bytes as it stands in a file. */
const text = (value: string): string => String.fromCharCode(value.length) + value
const fileOf = (body: string, head = 'REDIS0012'): Buffer => Buffer.from(`${head}${body}\xff${NO_CHECKSUM}`, 'latin1')
const ENTRY = `\0${text('key')}${text('value')}`
const entry = { kind: 'entry', dbIndex: 0, key: 'key', value: 'value', expiresAtMs: undefined }

describe('an RDB file says of a key', () => {
  it.each<[string, string, object]>([
    ['its database', `\xfe\x03${ENTRY}`, { ...entry, dbIndex: 3 }],
    ['its time to live in seconds', `\xfd\x10\x27\0\0${ENTRY}`, { ...entry, expiresAtMs: 10_000_000 }],
    ['its time to live in milliseconds', `\xfc\x10\x27\0\0\0\0\0\0${ENTRY}`, { ...entry, expiresAtMs: 10_000 }],
    ['how often it was used', `\xf9\x05${ENTRY}`, entry],
    ['how long it was idle', `\xf8\x05${ENTRY}`, entry],
    ['which slot follows', `\xf4\x05\x01\0${ENTRY}`, entry],
    [
      'what a module keeps beside it',
      `\xf7\x81${'\x01'.repeat(8)}\x02\x04\x01\x05\x02\x06\x03${'\0'.repeat(4)}\x04${'\0'.repeat(8)}\x05${text('words')}\0${ENTRY}`,
      entry,
    ],
    ['that slots were on their way', `\xf3${text('name')}\x02\x01\x02\x05\x06${ENTRY}`, entry],
  ])('%s', (_, body, expected) => {
    expect([...readRdb(fileOf(body))]).toEqual([expected])
  })

  it('its time to live only once: the next has its own', () => {
    expect([...readRdb(fileOf(`\xfc\x10\x27\0\0\0\0\0\0${ENTRY}${ENTRY}`))]).toEqual([
      { ...entry, expiresAtMs: 10_000 },
      entry,
    ])
  })

  it('that it is empty or of a kind nobody knows here, and the others are read', () => {
    expect([...readRdb(fileOf(`\x02${text('empty')}\0\x07${text('module')}\x01\0${ENTRY}`))]).toEqual([
      { kind: 'dropped', dbIndex: 0, key: 'empty', fault: 'empty', why: 'aggregate without elements' },
      {
        kind: 'dropped',
        dbIndex: 0,
        key: 'module',
        fault: 'unsupported',
        why: 'a value of the module type AAAAAAAAA is not supported',
      },
      entry,
    ])
  })

  it('nothing after the end of an old file, which has no checksum', () => {
    expect([...readRdb(Buffer.from(`REDIS0004${ENTRY}\xff`, 'latin1'))]).toEqual([entry])
    expect(() => [...readRdb(Buffer.from(`REDIS0005${ENTRY}\xff`, 'latin1'))]).toThrow('8 bytes announced, 0 left')
  })
})

describe('an RDB file is refused', () => {
  it.each([
    ['REDIS0015', '', 'cannot read RDB version 15'],
    ['REDIS0000', '', 'cannot read RDB version 0'],
    ['VALKEY081', '', 'cannot read RDB version 81'],
    ['REDIS 010', '', 'wrong signature'],
    ['REDIS0010', `\xf6${text('code')}`, 'functions of a 7.0 release candidate cannot be read'],
    ['REDIS0010', '\xf4\x80\0\0\x40\0\x01\0', 'slot is out of range'],
    [
      'REDIS0010',
      `\x0d${text('key')}${text('x')}`,
      "Hash ziplist integrity check failed: ziplist is too short, key 'key'",
    ],
    [
      'REDIS0010',
      `\x02${text('key')}\x02${text('a')}${text('a')}`,
      "Value integrity check failed: set holds a member twice, key 'key'",
    ],
    ['REDIS0010', '\xf7\x01\x02\x01\x07', 'unknown module field 7'],
  ])('%s %j', (head, body, reason) => {
    expect(() => [...readRdb(fileOf(body, head))]).toThrow(reason)
  })
})

describe('loading a file', () => {
  function load(body: string, options: Partial<LoadOptions> = {}): { databases: Keyspace[]; loader: DatasetLoader } {
    const databases = [0, 1].map(() => new Keyspace(new ManualTime(), { expired: () => undefined }))
    const loader = new DatasetLoader(fileOf(body), { databases, dropExpiredAtMs: undefined, ...options })
    loader.finish()
    return { databases, loader }
  }
  const expiring = (key: string, atMs: number): string => {
    const bytes = Buffer.alloc(8)
    bytes.writeBigInt64LE(BigInt(atMs))
    return `\xfc${bytes.toString('latin1')}\0${text(key)}${text('x')}`
  }

  it('leaves out keys that have run out, and tells of them; a replica keeps them', () => {
    const told: string[] = []
    const body = `\xfe\x01${expiring('over', 999)}${expiring('now', 1000)}${expiring('later', 33_000_000_000_000)}`
    const primary = load(body, { dropExpiredAtMs: 1000, onExpired: (dbIndex, key) => told.push(`${dbIndex} ${key}`) })
    expect([primary.databases[1]!.size, told, primary.loader.report]).toEqual([
      2,
      ['1 over'],
      expect.objectContaining({ loadedKeys: 2, expiredKeys: 1 }),
    ])
    const replica = load(body)
    expect([
      replica.databases[1]!.size,
      replica.databases[1]!.expiresAtMs('later'),
      replica.databases[1]!.seesExpired,
    ]).toEqual([3, 33_000_000_000_000, false])
  })

  it('counts what it could not take, and names the first of them', () => {
    const empty = Array.from({ length: 12 }, (_, index) => `\x02${text(`empty:${index}`)}\0`).join('')
    const foreign = Array.from({ length: 102 }, (_, index) => `\x07${text(`module:${index}`)}\x01\0`).join('')
    const { report } = load(`\xfa${text('name')}${text('words')}\xf5${text('code')}${empty}${foreign}`).loader
    expect([
      report.emptyKeys,
      report.empty.length,
      report.empty[0],
      report.unsupportedKeys,
      report.unsupported.length,
    ]).toEqual([12, 10, 'empty:0', 102, 100])
    expect([report.unsupported[0], [...report.auxiliary], report.functions]).toEqual([
      { key: 'module:0', why: 'a value of the module type AAAAAAAAA is not supported' },
      [['name', 'words']],
      ['code'],
    ])
  })

  it('gives fields of hashes their own time to live, where the hash is there', () => {
    const words = (key: string): string => {
      const value = expiriesText(0, key, [
        ['a', 33_000_000_000_000],
        ['gone', 5],
      ])
      return `\xfa${text('slotscope-field-expiries')}${value.length < 64 ? text(value) : `\x40${text(value)}`}`
    }
    const { databases, loader } = load(
      `\x04${text('hash')}\x01${text('a')}${text('1')}${words('hash')}${words('none')}`,
    )
    const hash = databases[0]!.peek('hash') as HashValue
    expect([[...hash.expiringFields()], [...hash.fields], loader.report.auxiliary.size]).toEqual([
      [['a', 33_000_000_000_000]],
      [['a', '1']],
      0,
    ])
  })

  it('refuses keys of databases that are not there, and a file that is not whole', () => {
    expect(() => load(`\xfe\x02${ENTRY}`)).toThrow('the file holds database 2, of 2')
    const loader = new DatasetLoader(undefined, { databases: [], dropExpiredAtMs: undefined })
    loader.push(Buffer.from('REDIS0010'))
    expect(() => loader.finish()).toThrow('the file is not whole')
    expect([loader.takenBytes, loader.pendingBytes, loader.isStarved]).toEqual([9, 0, true])
  })

  it('goes on for so many items at a time', () => {
    const loader = new DatasetLoader(fileOf(ENTRY.repeat(5)), {
      databases: [new Keyspace(new ManualTime(), { expired: () => undefined })],
      dropExpiredAtMs: undefined,
    })
    expect([
      loader.step(3),
      loader.report.loadedKeys,
      loader.isStarved,
      loader.step(3),
      loader.report.loadedKeys,
    ]).toEqual([false, 3, false, true, 5])
  })
})
