import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { Crc64 } from '../../../../src-main/engine/replication/rdb/crc64.ts'
import { BackupFolder } from '../../../../src-main/trib/backup/backup-folder.ts'
import { filesToRestore } from '../../../../src-main/trib/backup/files-to-restore.ts'
import { librariesToRestore } from '../../../../src-main/trib/backup/library-file.ts'
import { librariesInSnapshot, readSnapshot } from '../../../../src-main/trib/backup/snapshot-backup.ts'
import type { KeyBatch } from '../../../../src-main/trib/backup/stored-key.ts'
import type { TribEvent } from '../../../../src-main/trib/event.ts'

let folder: string
let events: TribEvent[]
beforeEach(() => void ([folder, events] = [mkdtempSync(join(tmpdir(), 'slotscope-snapshots-')), []]))
afterEach(() => rmSync(folder, { recursive: true }))

const save = (name: string, content: string | Buffer = ''): void => writeFileSync(join(folder, name), content, 'latin1')
const chosen = (isPartial = false): string[] =>
  filesToRestore({ folder, isPartial }, (event) => events.push(event)).map(({ name }) => name)
const fileOf = (node: string, port = 7000): string => `redis-node-10.0.0.1-${port}-${node.repeat(40)}.rdb`
const LAYOUT = JSON.stringify(
  [['c', 'a'], ['a'], ['b']].map(([node, primary]) => ({
    name: node!.repeat(40),
    port: 7000,
    replicate: primary?.repeat(40) ?? null,
  })),
  undefined,
  2,
)
const sealed = (bytes: string): string =>
  bytes + new Crc64().update(Buffer.from(bytes, 'latin1')).littleEndian().toString('latin1')

it('a backup of plain RDB files takes all, unless trib has a backup of its own there', () => {
  for (const name of ['b.rdb', 'A.RDB', '._b.rdb', 'c.rdb.part']) save(name)
  expect(chosen()).toEqual(['A.RDB', 'b.rdb'])
  save('keys-a.jsonl')
  expect(chosen()).toEqual(['keys-a.jsonl'])
})

it.each([
  LAYOUT,
  Buffer.from(`\ufeff${LAYOUT.replaceAll('\n', '\r\n')}\r\n`, 'utf16le'),
  JSON.stringify(JSON.parse(LAYOUT)),
])('a backup of redis-cli leaves out what earlier backups left there (%#)', (layout) => {
  for (const name of [fileOf('a', 6000), fileOf('a'), fileOf('b'), fileOf('c'), 'x.rdb']) save(name)
  utimesSync(join(folder, fileOf('a', 6000)), 1, 1)
  save('nodes.json', layout)
  expect(chosen()).toEqual([fileOf('a'), fileOf('b')])
  expect(events).toEqual(
    [fileOf('a', 6000), fileOf('c'), 'x.rdb'].map((name) => ({
      kind: 'warning',
      text: `${name} is no part of the last backup in this folder, and is left out.`,
    })),
  )
})

it.each([
  [undefined, 'nodes.json is missing or damaged'],
  [LAYOUT.slice(0, -2), 'nodes.json is missing or damaged'],
  [LAYOUT, 'it has files of 1 of its 2 primaries'],
])('a backup that is not whole needs --partial (%#)', (layout, lack) => {
  save(fileOf('a'))
  if (layout !== undefined) save('nodes.json', layout)
  expect(chosen).toThrow(`is not whole: ${lack}.`)
  expect(chosen(true)).toEqual([fileOf('a')])
})

it.each([true, false])(
  'a copy of a folder of trib leaves out what earlier backups left there (with key counts: %s)',
  async (hasCounts) => {
    const [a, b, c] = ['a', 'b', 'c'].map((node) => `keys-10.0.0.1-7000-${node.repeat(40)}.jsonl`)
    for (const name of [a, b, c, `db3-${c}`]) save(name!)
    save('functions.jsonl', '["old","AA=="]\n')
    save('nodes.json', LAYOUT)
    if (hasCounts) save('key-counts.json', JSON.stringify({ [a!]: 0, [b!]: 0 }))
    const files = filesToRestore({ folder }, (event) => events.push(event))
    expect([
      files.map(({ name }) => name),
      events.length,
      (await librariesToRestore(folder, files, () => undefined)).size,
    ]).toEqual([[a, b], 2, hasCounts ? 0 : 1])
    expect(filesToRestore({ folder, isPartial: true }, () => undefined).map(({ name }) => name)).toEqual([a, b])
  },
)

it('RDB files that are not read are named', () => {
  mkdirSync(join(folder, 'node2'))
  for (const name of ['dump.rdb', 'dump.rdb.1', join('node2', 'dump.rdb')]) save(name)
  expect([chosen(), events]).toEqual([
    ['dump.rdb'],
    [
      {
        kind: 'warning',
        text: `These files may have other keys, and are not read: dump.rdb.1, ${join('node2', 'dump.rdb')}`,
      },
    ],
  ])
})

it('a snapshot gives keys in batches by database, with the time they had left when it was made', async () => {
  save(
    'd.rdb',
    sealed(
      `REDIS0010\xfa\x05ctime\x012\xf5\x0f#!lua name=lib\n\xfd\x05\0\0\0\0\x01k\x01v\xfe\x03${'\0\x01n\x01v'.repeat(1000)}\xff`,
    ),
  )
  const batches: KeyBatch[] = await Readable.from(readSnapshot(folder, 'd.rdb')).toArray()
  expect(batches.map(({ database, keys }) => [database, keys.length, keys[0]!.ttlMs, keys[0]!.endsAtMs])).toEqual([
    [0, 1, 3000, 5000],
    [3, 500, 0, undefined],
    [3, 500, 0, undefined],
  ])
  expect(await librariesInSnapshot(folder, 'd.rdb')).toEqual([['lib', '#!lua name=lib\n']])
})

it('a snapshot that is damaged is refused by name', async () => {
  save('d.rdb', sealed('REDIS0010\0\x01k\x01v\xff').replace('v', 'w'))
  await expect(Readable.from(readSnapshot(folder, 'd.rdb')).toArray()).rejects.toMatchObject({
    code: 'BAD_ARGUMENT',
    message: expect.stringContaining('d.rdb cannot be read: Wrong RDB checksum'),
  })
})

it('the file of an unfinished backup outlasts a later attempt only if that has far less', async () => {
  const attempt = (keyCount: number) =>
    new BackupFolder(folder).write(
      'keys-a.jsonl',
      Readable.from([Array.from({ length: keyCount }, () => ({ key: 'k', dump: 'v', ttlMs: 0 }))]),
    )
  for (const keyCount of [10, 9]) await attempt(keyCount)
  expect(readdirSync(folder)).toEqual(['keys-a.jsonl.part'])
  await attempt(0)
  expect(readFileSync(join(folder, 'keys-a.jsonl.part.old'), 'utf8').split('\n')).toHaveLength(10)
})
