import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { DEFAULT_MOVE_SETTINGS } from '../../../../src-main/trib/mover/move-settings.ts'
import { journalPlace, tribDataFolder } from '../../../../src-main/trib/operation/data-folder.ts'
import {
  findJournal,
  folderOfJournal,
  Journal,
  listAllJournals,
  listJournals,
  newOperationId,
} from '../../../../src-main/trib/operation/journal.ts'
import type { OperationPlan } from '../../../../src-main/trib/plan/operation-plan.ts'

const PLAN: OperationPlan = { version: 1, kind: 'fix', nodes: [], steps: [] }

let root: string
let journalFolder: string
let formerJournalFolder: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slotscope-places-'))
  ;[journalFolder, formerJournalFolder] = [join(root, 'new', 'trib'), join(root, 'old', 'trib')]
  for (const folder of [journalFolder, formerJournalFolder])
    Journal.create(folder, 'any', PLAN, DEFAULT_MOVE_SETTINGS).close()
  for (const folder of [journalFolder, formerJournalFolder]) rmSync(join(folder, 'any.jsonl'))
})
afterEach(() => {
  vi.useRealTimers()
  rmSync(root, { recursive: true, force: true })
})

/** @param isInPlace as releases write it that know the folder; earlier ones did not */
function leave(folder: string, operationId: string, startedAt: string, isInPlace: boolean): void {
  writeFileSync(
    join(folder, `${operationId}.jsonl`),
    `${JSON.stringify({ record: 'operation', operationId, startedAt, pid: 1, plan: PLAN, settings: {}, ...(isInPlace ? { isInPlace } : {}) })}\n`,
  )
}

const namesOf = (states: ReturnType<typeof listJournals>): string[] => states.map(({ header }) => header.operationId)

describe('the journal of a new operation', () => {
  it('says first what is to be done, by whom and since when', () => {
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 2, 3, 4, 5, 678), toFake: ['Date'] })
    const journal = Journal.create(journalFolder, 'fix-1', PLAN, DEFAULT_MOVE_SETTINGS)
    journal.close()
    expect(journal).toMatchObject({ operationId: 'fix-1', path: join(journalFolder, 'fix-1.jsonl') })
    expect(readFileSync(journal.path, 'utf8')).toBe(
      `${JSON.stringify({ record: 'operation', operationId: 'fix-1', startedAt: '2026-01-02T03:04:05.678Z', pid: process.pid, plan: PLAN, settings: DEFAULT_MOVE_SETTINGS, isInPlace: true })}\n`,
    )
    expect(newOperationId('fix')).toMatch(/^fix-20260102-030405-[0-9a-f]{4}$/)
  })

  it('is for its user alone, and never written over another', () => {
    const { path } = Journal.create(journalFolder, 'fix-1', PLAN, DEFAULT_MOVE_SETTINGS)
    if (process.platform !== 'win32')
      expect([statSync(path).mode & 0o777, statSync(journalFolder).mode & 0o777]).toEqual([0o600, 0o700])
    const before = readFileSync(path, 'utf8')
    expect(() => Journal.create(journalFolder, 'fix-1', PLAN, DEFAULT_MOVE_SETTINGS)).toThrow('EEXIST')
    expect(readFileSync(path, 'utf8')).toBe(before)
  })
})

describe('the journal of an operation that is gone on with', () => {
  it.each([
    ['is in the data folder', ['new'], true, 'new'],
    ['is where an earlier release left it', ['old'], false, 'old'],
    ['is the one in the data folder where both have one', ['new', 'old'], false, 'new'],
    ['is not looked for in the folder of others', ['old'], true, 'new'],
    ['is missed in the data folder', [], true, 'new'],
  ] as const)('%s', (_, places, isInPlace, expected) => {
    for (const place of places) leave(place === 'new' ? journalFolder : formerJournalFolder, 'fix-1', '2026', isInPlace)
    expect(folderOfJournal({ journalFolder, formerJournalFolder }, 'fix-1')).toBe(join(root, expected, 'trib'))
    expect(folderOfJournal({ journalFolder }, 'fix-1')).toBe(journalFolder)
  })

  it.each(['a/../b', '/a', 'a b', '', 'a.jsonl'])('has no such name as %j', (operationId) => {
    expect(() => findJournal(journalFolder, operationId)).toThrow(`'${operationId}' is no operation id`)
  })

  it('is missed by name', () => {
    expect(() => Journal.reopen(journalFolder, 'gone')).toThrow(
      expect.objectContaining({
        code: 'NO_JOURNAL',
        lines: [`[ERR] There is no journal of an operation gone in ${journalFolder}`],
      }),
    )
    expect(existsSync(join(journalFolder, 'gone.jsonl'))).toBe(false)
  })
})

describe('the journals that there are', () => {
  it('are told oldest first, from both folders, without what others wrote', () => {
    leave(journalFolder, 'fix-a', '2026-03', true)
    leave(journalFolder, 'fix-b', '2026-01', true)
    leave(journalFolder, 'fix-c', '2026-05', true)
    leave(formerJournalFolder, 'fix-d', '2026-02', false)
    leave(formerJournalFolder, 'fix-e', '2026-04', true)
    writeFileSync(join(journalFolder, 'damaged.jsonl'), 'no journal\n')
    writeFileSync(join(journalFolder, 'copy.jsonl.old'), readFileSync(join(journalFolder, 'fix-a.jsonl')))
    expect(namesOf(listJournals(journalFolder))).toEqual(['fix-b', 'fix-a', 'fix-c'])
    expect(namesOf(listAllJournals({ journalFolder, formerJournalFolder }))).toEqual([
      'fix-b',
      'fix-d',
      'fix-a',
      'fix-c',
    ])
    expect(namesOf(listAllJournals({ journalFolder }))).toEqual(['fix-b', 'fix-a', 'fix-c'])
  })

  it('are none before the first operation', () => {
    expect(listJournals(join(root, 'nowhere'))).toEqual([])
  })
})

describe('the folder of journals', () => {
  const around = { platform: 'linux', home: '/home/u', exists: () => false } as const

  it.each([
    [{}, '/home/u/.local/share/slotscope/trib', undefined],
    [{ SLOTSCOPE_HOME: '/mine' }, '/mine/trib', '/home/u/.local/share/slotscope/trib'],
    [{ SLOTSCOPE_HOME: '/mine', XDG_DATA_HOME: '/data' }, '/mine/trib', '/data/slotscope/trib'],
    [{ XDG_DATA_HOME: '/data' }, '/data/slotscope/trib', undefined],
  ])('with %j is %s, and was %s', (env, present, former) => {
    expect(journalPlace(env, around)).toEqual({ journalFolder: present, formerJournalFolder: former })
    expect(tribDataFolder(env, around)).toBe(present)
  })

  it('is in the home of who runs it', () => {
    expect(journalPlace({ SLOTSCOPE_HOME: '/mine' }).formerJournalFolder).toBe(
      join(homedir(), '.local', 'share', 'slotscope', 'trib'),
    )
  })
})
