import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { BackupFolder, keyFileName, keyFilesIn } from '../../../../src-main/trib/backup/backup-folder.ts'
import { readStoredLine, storedLine, type StoredKey } from '../../../../src-main/trib/backup/stored-key.ts'
import { temporaryFolder } from '../command-line/paper-trib.ts'

const KEY: StoredKey = { key: 'k\xff\n', dump: '\x00v', ttlMs: 0 }
async function* batches(...all: readonly (readonly StoredKey[])[]): AsyncGenerator<readonly StoredKey[]> {
  yield* all
}

let path: string
beforeEach(() => void (path = join(temporaryFolder(), 'new', 'folder')))
const names = (): string[] => readdirSync(path).sort()

describe('a key in a backup', () => {
  it.each([KEY, { ...KEY, ttlMs: 5, endsAtMs: 1000 }])('is read as it was written: %j', (key) =>
    expect(readStoredLine(storedLine(key))).toEqual({ endsAtMs: undefined, ...key }),
  )
  it('has three fields, or four if it expires', () => {
    expect(storedLine({ key: 'a', dump: 'b', ttlMs: 0 })).toBe('["YQ==",0,"Yg=="]')
    expect(storedLine({ key: 'a', dump: 'b', ttlMs: 5, endsAtMs: 9 })).toBe('["YQ==",5,"Yg==",9]')
  })
  it.each(['', '["YQ==",0,"Yg', '{}', '5', 'null', '[1,0,"Yg=="]', '["YQ==","0","Yg=="]', '["YQ==",0]'])(
    'is not %s',
    (line) => expect(readStoredLine(line)).toBeUndefined(),
  )
})

describe('the folder of a backup', () => {
  it('has unfinished files until all keys are there', async () => {
    const folder = new BackupFolder(path)
    expect(folder.hasKeys).toBe(false)
    expect(await folder.write('keys-a.jsonl', batches([KEY, KEY], [], [KEY]))).toBe(3)
    expect([folder.hasKeys, names(), readFileSync(join(path, 'keys-a.jsonl.part'), 'utf8')]).toEqual([
      true,
      ['keys-a.jsonl.part'],
      `${storedLine(KEY)}\n`.repeat(3),
    ])
    expect(folder.finish([{ name: 'x' }])).toEqual([])
    expect(names()).toEqual(['key-counts.json', 'keys-a.jsonl', 'nodes.json'])
    expect(JSON.parse(readFileSync(join(path, 'nodes.json'), 'utf8'))).toEqual([{ name: 'x' }])
  })

  it('sets files of an earlier backup aside, and never one over another', async () => {
    mkdirSync(path, { recursive: true })
    for (const name of [
      'keys-a.jsonl',
      'keys-gone.jsonl',
      'db1-keys-gone.jsonl',
      'keys--databases.jsonl',
      'keys-gone.jsonl.old',
      'keys-gone.jsonl.old.2',
      'notes.txt',
      'keys-b.jsonl.part',
    ])
      writeFileSync(join(path, name), name)
    const folder = new BackupFolder(path)
    await folder.write('keys-a.jsonl', batches([KEY]))
    expect(folder.finish([]).sort()).toEqual([
      'db1-keys-gone.jsonl',
      'keys--databases.jsonl',
      'keys-b.jsonl.part',
      'keys-gone.jsonl',
    ])
    expect(names()).toEqual([
      'db1-keys-gone.jsonl.old',
      'key-counts.json',
      'keys--databases.jsonl.old',
      'keys-a.jsonl',
      'keys-b.jsonl.part.old',
      'keys-gone.jsonl.old',
      'keys-gone.jsonl.old.2',
      'keys-gone.jsonl.old.3',
      'nodes.json',
      'notes.txt',
    ])
    expect(readFileSync(join(path, 'keys-gone.jsonl.old.3'), 'utf8')).toBe('keys-gone.jsonl')
    expect(keyFilesIn(path).map(({ name }) => name)).toEqual(['keys-a.jsonl'])
  })

  it('keeps older releases from putting keys of other databases into database 0', async () => {
    const folder = new BackupFolder(path)
    await folder.write(keyFileName('a', 0), batches([KEY]))
    await folder.write(keyFileName('a', 12), batches([KEY]))
    folder.finish([])
    const guard = 'keys--databases.jsonl'
    expect([names(), readStoredLine(readFileSync(join(path, guard), 'utf8'))]).toEqual([
      ['db12-keys-a.jsonl', 'key-counts.json', guard, 'keys-a.jsonl', 'nodes.json'],
      undefined,
    ])
    expect(keyFilesIn(path)).toEqual([
      { name: 'db12-keys-a.jsonl', database: 12, isFinished: true },
      { name: 'keys-a.jsonl', database: 0, isFinished: true },
    ])
  })

  it('names files so that every system takes them', () =>
    expect([keyFileName('::1-7000-ab_c.d', 0), keyFileName('a/b', 3)]).toEqual([
      'keys-__1-7000-ab_c.d.jsonl',
      'db3-keys-a_b.jsonl',
    ]))
})
