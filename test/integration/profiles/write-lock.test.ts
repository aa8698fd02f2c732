import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { withWriteLock } from '../../../src-main/profiles/write-lock.ts'

const DEAD = JSON.stringify({ pid: process.pid, startedAt: 'an earlier process with this pid' })
const LOCK_MODULE = new URL('../../../src-main/shared/system/lock-file.ts', import.meta.url).href
const MARK_MODULE = new URL('../../../src-main/shared/system/living-process.ts', import.meta.url).href
const [WRITERS, ROUNDS] = [6, 400]

/** Counts up under the lock, and asks for it without a pause. With `crashes`, it leaves the lock as a killed process does. */
const writer = (file: string, crashes: boolean): string => `
  import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
  import { takeLockFile } from ${JSON.stringify(LOCK_MODULE)}
  import { ownMark } from ${JSON.stringify(MARK_MODULE)}
  const [file, mark] = [${JSON.stringify(file)}, ownMark()]
  for (let round = 0; round < ${ROUNDS}; round++) {
    for (let other; (other = takeLockFile(file + '.lock', mark)); )
      if (other.pid === process.pid) throw new Error('A lock that was freed is back.')
    writeFileSync(file, String(Number(readFileSync(file, 'utf8')) + 1))
    if (${crashes}) {
      writeFileSync(file + '.left', JSON.stringify({ pid: process.pid, startedAt: 'crash ' + round }))
      renameSync(file + '.left', file + '.lock')
    } else rmSync(file + '.lock')
  }`

describe('the lock of a file', () => {
  let folder: string
  let file: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'slotscope-lock-'))
    file = join(folder, 'count')
    writeFileSync(file, '0')
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  it.for([
    ['free it', false],
    ['crash with it', true],
  ] as const)('has one holder at a time among processes that %s', { timeout: 120_000 }, async ([, crashes]) => {
    const args = ['--input-type=module', '-e', writer(file, crashes)]
    await Promise.all(
      Array.from({ length: WRITERS }, () => promisify(execFile)(process.execPath, args, { timeout: 100_000 })),
    )
    expect(Number(readFileSync(file, 'utf8'))).toBe(WRITERS * ROUNDS)
  })

  it('is taken after a crash of its holder, and of the process that was removing it', () => {
    writeFileSync(`${file}.lock`, DEAD)
    writeFileSync(`${file}.lock.removing`, DEAD)
    expect(withWriteLock(file, () => readdirSync(folder).sort())).toEqual(['count', 'count.lock'])
  })
})
