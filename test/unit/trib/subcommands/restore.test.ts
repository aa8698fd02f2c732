import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { libraryLines } from '../../../../src-main/trib/backup/library-file.ts'
import { storedLine, type StoredKey } from '../../../../src-main/trib/backup/stored-key.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { sealed, unsealed } from '../../../tools/support/sealed-payload.ts'
import { temporaryFolder, trib, type TribRun } from '../command-line/paper-trib.ts'
import { PaperCluster, type PaperNode } from '../operation/paper-cluster.ts'

const NOW = 1_000_000
const [A, B, C] = [0, 1, 16383].map((slot) => `{${tagOfSlot(slot)}}`) as [string, string, string]
const keyNamed = (key: string, own: Partial<StoredKey> = {}): StoredKey => ({
  key,
  ttlMs: 0,
  ...own,
  dump: sealed(own.dump ?? `value of ${key}`),
})

let cluster: PaperCluster
let folder: string
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: NOW })
  cluster = new PaperCluster('ab')
  cluster.node('a').slots = '0-8191'
  cluster.node('b').slots = '8192-16383'
  for (const node of cluster.nodes.values()) keepRestored(node)
  folder = temporaryFolder()
})
afterEach(() => void vi.useRealTimers())

/** Lets a node keep the keys that it is given, with their times to live. It has no room for the value `huge`, and loses the value `lost`. */
function keepRestored({ replies, keys }: PaperNode): void {
  const ttls = new Map<string, number>()
  replies['RESTORE'] = ([, key = '', ttl, dump, option]) => {
    if (option === 'ABSTTL' || dump === sealed('lost')) return 'OK'
    if (dump === sealed('huge')) return new Error('OOM no')
    if (ttls.has(key) && option !== 'REPLACE') return new Error('BUSYKEY Target key name already exists.')
    if (!ttls.has(key)) keys.set(keySlot(key), (keys.get(keySlot(key)) ?? 0) + 1)
    ttls.set(key, Number(ttl) || -1)
    return 'OK'
  }
  replies['EXISTS'] = ([, key = '']) => Number(ttls.has(key))
  replies['TYPE'] = ([, key = '']) => (ttls.has(key) ? 'string' : 'none')
  replies['PTTL'] = ([, key = '']) => ttls.get(key) ?? -2
}

/** The cluster has this key, from an earlier restore. */
async function have(key: string): Promise<void> {
  keep('keys-x.jsonl', keyNamed(key))
  await restore()
  for (const { asked } of cluster.nodes.values()) asked.length = 0
}

const keep = (name: string, ...keys: readonly StoredKey[]): void =>
  writeFileSync(join(folder, name), keys.map((key) => `${storedLine(key)}\n`).join(''))
const restore = (options = ''): Promise<TribRun> => trib(cluster, `restore${options} 127.0.0.1:7001 ${folder}`)
const restoredAt = (letter: string): string[] =>
  cluster
    .node(letter)
    .asked.filter((command) => command.startsWith('RESTORE {'))
    .map((command) =>
      command.endsWith(' REPLACE') ? `${unsealed(command.slice(0, -' REPLACE'.length))} REPLACE` : unsealed(command),
    )
/** Without what the verification says at the end. */
const ownLines = ({ lines }: TribRun): readonly string[] =>
  lines.slice(
    0,
    lines.findIndex((line) => line.startsWith('[OK] Verified')),
  )

describe('trib restore', () => {
  it('brings each key to the node that serves it now', async () => {
    keep('keys-x.jsonl', keyNamed(A), keyNamed(C))
    keep('keys-y.jsonl', keyNamed(B, { ttlMs: 500 }))
    const run = await restore()
    expect([run.exitCode, ownLines(run).slice(-3)]).toEqual([
      0,
      [
        '>>> Restoring keys from keys-x.jsonl',
        '>>> Restoring keys from keys-y.jsonl',
        '[OK] 3 keys restored, 0 already there and left alone.',
      ],
    ])
    expect([restoredAt('a'), restoredAt('b')]).toEqual([
      [`RESTORE ${A} 0 value of ${A}`, `RESTORE ${B} 500 value of ${B}`],
      [`RESTORE ${C} 0 value of ${C}`],
    ])
  })

  it('lets keys expire when they would have', async () => {
    keep('keys-x.jsonl', keyNamed(A, { ttlMs: 5000, endsAtMs: NOW + 200 }), keyNamed(B, { ttlMs: 5000, endsAtMs: NOW }))
    const lines = ownLines(await restore())
    expect(restoredAt('a')).toEqual([`RESTORE ${A} 200 value of ${A}`])
    expect(lines.slice(-2)).toEqual([
      '[WARNING] Left out: 1 key that expired since the backup. --renew-ttl restores such keys, too.',
      '[OK] 1 key restored, 0 already there and left alone.',
    ])
  })

  it('gives them their time anew where that is wanted', async () => {
    keep('keys-x.jsonl', keyNamed(A, { ttlMs: 5000, endsAtMs: NOW - 1 }))
    await restore(' --renew-ttl')
    expect(restoredAt('a')).toEqual([`RESTORE ${A} 5000 value of ${A}`])
  })

  it('leaves keys that are there, unless they are to be replaced', async () => {
    await have(A)
    keep('keys-x.jsonl', keyNamed(A, { ttlMs: 500_000 }), keyNamed(B))
    expect(ownLines(await restore()).at(-1)).toBe('[OK] 1 key restored, 1 already there and left alone.')
    expect(ownLines(await restore(' --replace --yes')).at(-1)).toBe(
      '[OK] 2 keys restored, 0 already there and left alone.',
    )
  })

  it('asks before it overwrites, and only then', async () => {
    await have(A)
    expect(await restore(' --replace')).toMatchObject({
      exitCode: 1,
      questions: ["Overwrite 1 key? (type 'yes' to accept): "],
      problems: ['*** Aborting...'],
    })
    expect(restoredAt('a')).toEqual([])
    keep('keys-x.jsonl', keyNamed(B))
    expect(await restore(' --replace')).toMatchObject({ exitCode: 0, questions: [] })
  })

  it('does not say OK if a node lacks a key that it has taken', async () => {
    keep('keys-x.jsonl', keyNamed(A), keyNamed(B, { dump: 'lost' }))
    const { exitCode, lines, problems } = await restore()
    expect([exitCode, problems[0], lines.at(-1)]).toEqual([
      1,
      '[ERR] Verification failed: 1 key unaccounted for, in slot 1.',
      '>>> Restoring keys from keys-x.jsonl',
    ])
  })

  it('does not say OK if a key has lost its expiry', async () => {
    keep('keys-x.jsonl', keyNamed(A, { ttlMs: 500_000 }))
    const { replies } = cluster.node('a')
    replies['PTTL'] = () => (restoredAt('a').length === 0 ? -2 : -1)
    expect((await restore()).problems[0]).toMatch(/^\[ERR\] Verification failed: 1 key with another type or expiry/)
  })

  it('names a function library that a node cannot take, and restores the keys', async () => {
    keep('keys-x.jsonl', keyNamed(A))
    writeFileSync(join(folder, 'functions.jsonl'), libraryLines([['mine', 'code']]))
    cluster.node('b').replies['FUNCTION'] = new Error("ERR unknown command 'FUNCTION'")
    expect((await restore(' --dry-run')).lines).toContain(
      "[WARNING] Function library mine is left out: 127.0.0.1:7002 replied to FUNCTION LIST: ERR unknown command 'FUNCTION'",
    )
    expect([
      (await restore()).exitCode,
      restoredAt('a').length,
      cluster.node('a').asked.includes('FUNCTION LOAD code'),
    ]).toEqual([0, 1, false])
    writeFileSync(join(folder, 'functions.jsonl'), '["cut')
    expect((await restore()).problems).toEqual([
      '[ERR] Line 1 of functions.jsonl is not a function library of a backup.',
    ])
  })

  it('says what a node refuses', async () => {
    keep('keys-x.jsonl', keyNamed(A), keyNamed(B, { dump: 'huge' }))
    expect(await restore()).toMatchObject({
      exitCode: 1,
      problems: [
        `[ERR] Node 127.0.0.1:7001 did not take key ${B}: OOM no`,
        '      1 key had been restored by then. Remove the cause first.',
        expect.stringContaining('trib resume'),
        expect.stringContaining('trib rollback'),
      ],
    })
  })

  it('counts only in a dry run', async () => {
    keep('keys-x.jsonl', keyNamed(A), keyNamed(B, { ttlMs: 1, endsAtMs: NOW }))
    expect((await restore(' --dry-run')).lines.at(-1)).toBe(
      'Dry run: nothing was changed. 1 key would be restored where there are none.',
    )
    expect(restoredAt('a')).toEqual([])
    await have(A)
    expect((await restore(' --dry-run')).lines.at(-1)).toBe(
      'Dry run: nothing was changed. 0 keys would be restored where there are none, and 1 would be left alone.',
    )
    expect((await restore(' --dry-run --replace')).lines.at(-1)).toBe(
      'Dry run: nothing was changed. 0 keys would be restored where there are none, and 1 would be overwritten.',
    )
    expect(restoredAt('a')).toEqual([])
  })

  it('leaves out what was not finished, unless that is wanted', async () => {
    keep('keys-x.jsonl', keyNamed(A))
    keep('keys-x.jsonl.part', keyNamed(B))
    writeFileSync(join(folder, 'keys-y.jsonl.part'), `\n${storedLine(keyNamed(C))}\n["cut`)
    expect((await restore()).lines).toContain(
      `[WARNING] A backup into ${folder} was not finished: what it holds in 2 file(s) named *.part is left out. --partial restores it, too.`,
    )
    expect([restoredAt('a').length, restoredAt('b').length]).toEqual([1, 0])
    expect((await restore(' --partial')).exitCode).toBe(0)
    expect([restoredAt('a').length, restoredAt('b').length]).toEqual([3, 1])
  })

  it.each([
    ['', ['new', 'old']],
    [' --replace', ['old', 'new']],
  ])('lets the newer value stay, although its file was not finished:%s', async (option, order) => {
    keep('keys-x.jsonl', keyNamed(A, { dump: 'old' }))
    keep('keys-x.jsonl.part', keyNamed(A, { dump: 'new' }))
    expect((await restore(` --partial --yes${option}`)).exitCode).toBe(0)
    expect(restoredAt('a').map((command) => command.split(' ')[3])).toEqual(order)
  })

  it.each([
    ['keys-x.jsonl', ''],
    ['keys-x.jsonl.part', '\n[]\n'],
  ])('refuses a damaged file: %s', async (name, end) => {
    writeFileSync(join(folder, name), `${storedLine(keyNamed(A))}\n["cut${end}`)
    expect(await restore(' --partial')).toMatchObject({
      exitCode: 1,
      problems: [`[ERR] Line 2 of ${name} is not a key of a backup.`],
    })
  })

  it('needs a backup', async () => {
    expect((await restore()).problems).toEqual([`[ERR] There is no backup in ${folder}`])
    expect((await restore(' --partial')).problems).toEqual([`[ERR] There is no backup in ${folder}`])
    keep('keys-x.jsonl.part', keyNamed(A))
    expect((await restore()).problems).toEqual([
      `[ERR] The backup in ${folder} was not finished: keys are missing. --partial restores those it holds.`,
    ])
    folder = join(folder, 'none')
    expect((await restore()).problems).toEqual([
      `[ERR] There is no backup in ${folder}`,
      expect.stringMatching(/^ {6}ENOENT/),
    ])
  })

  it('asks for the folder if it is given a file', async () => {
    keep('keys-x.jsonl', keyNamed(A))
    folder = join(folder, 'keys-x.jsonl')
    expect((await restore()).problems).toEqual([expect.stringContaining(`${folder} is a file. Name the folder`)])
  })

  it('needs a healthy cluster', async () => {
    keep('keys-x.jsonl', keyNamed(A))
    cluster.node('b').slots = '8193-16383'
    expect((await restore()).problems).toEqual(['*** Please fix your cluster problems before restoring'])
  })

  it('needs the databases that keys were in', async () => {
    keep('db1-keys-x.jsonl', keyNamed(A))
    cluster.node('b').replies['SELECT 1'] = new Error('ERR DB index is out of range')
    expect(await restore()).toMatchObject({
      problems: [
        '[ERR] The backup holds keys of database 1, which node 127.0.0.1:7002 does not have, or not for this user. Nothing was restored.',
        '      Valkey 9 has as many databases in a cluster as cluster-databases says.',
      ],
    })
    expect(restoredAt('a')).toEqual([])
  })

  it('brings a thousand keys, each once', async () => {
    keep('keys-x.jsonl', ...Array.from({ length: 1001 }, (_, i) => keyNamed(`${A}${i}`)))
    expect(ownLines(await restore()).at(-1)).toBe('[OK] 1001 keys restored, 0 already there and left alone.')
    expect(new Set(restoredAt('a')).size).toBe(1001)
  })
})
