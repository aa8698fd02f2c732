import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { OperationLog, readOperationLog } from '../../../../src-main/trib/operation/operation-log.ts'
import { inEnglish } from '../../../tools/support/in-english.ts'

let folder: string
let complaints: string[]
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-log-'))
  complaints = []
  // Registered first, so it runs after whatever a test has to stop.
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
})

const open = (): OperationLog => new OperationLog(folder, 'fix-1', (text) => complaints.push(inEnglish(text)))
const texts = (): string[] =>
  readOperationLog(folder, 'fix-1').map((line) => line.replace(/^\d{4}-\d\d-\d\dT[\d:.]+Z /, ''))

describe('the log of an operation', () => {
  it('keeps the order of steps and commands, and goes on when the operation does', () => {
    for (const name of ['first', 'second']) {
      const log = open()
      log.note(`Step: ${name}`)
      log.sent('a:1', [['CLUSTER', 'BUMPEPOCH']])
      log.close()
    }
    expect(texts()).toEqual(['Step: first', 'a:1> CLUSTER BUMPEPOCH', 'Step: second', 'a:1> CLUSTER BUMPEPOCH'])
    expect(statSync(join(folder, 'logs', 'fix-1.log')).mode & 0o77).toBe(0)
  })

  it('writes commands a moment later, together, and leaves no timer behind', () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const log = open()
    log.sent('a:1', [['PING']])
    expect(vi.getTimerCount()).toBe(0)
    for (const lineCount of [1, 2]) {
      for (const key of ['a', 'b']) log.sent('a:1', [['DEL', key]])
      vi.advanceTimersByTime(250)
      expect(texts()).toEqual(Array(lineCount).fill('a:1> DEL: 2 keys'))
    }
    log.sent('a:1', [['DEL', 'c']])
    log.close()
    expect(vi.getTimerCount()).toBe(0)
  })

  it('is no file, and reads as empty, while there is nothing to say', () => {
    open().close()
    expect([readdirSync(folder), readOperationLog(folder, 'fix-1')]).toEqual([[], []])
  })

  it('says once that it is full', () => {
    const log = open()
    // With its time, the first line is as long as a log may be.
    for (const length of [4_000_000 - 26, 21, 21]) log.note('x'.repeat(length))
    expect(texts().map((text) => text.slice(0, 21))).toEqual(['x'.repeat(21), 'x'.repeat(21), 'This log is full. Wha'])
  })

  it('complains once where it can not be written, and holds nothing up', () => {
    writeFileSync(join(folder, 'logs'), 'in the way')
    const log = open()
    log.note('one')
    log.note('two')
    expect(complaints).toEqual([expect.stringMatching(/^The log of this operation cannot be written: /)])
    expect(texts).toThrow('ENOTDIR')
  })
})
