import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { countRun, failedTests, type RunCounts } from '../../../tools/suite/run-report.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-report-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function report(testResults: object[]): string {
  const file = join(folder, 'report.json')
  writeFileSync(file, JSON.stringify({ startTime: 1_000, testResults }))
  return file
}
const failedIn = (testResults: object[]): ReturnType<typeof failedTests> => failedTests(report(testResults))

it('names each failed test of each failed file with the first line of its error', () => {
  const assertionResults = [
    { fullName: 'a moves', status: 'passed', failureMessages: [] },
    { fullName: 'a rests', status: 'failed', failureMessages: ['Error: it moved\n  at somewhere'] },
  ]
  expect(failedIn([{ name: resolve('test/a.test.ts'), status: 'failed', message: '', assertionResults }])).toEqual([
    { file: 'test/a.test.ts', name: 'a rests', reason: 'Error: it moved' },
  ])
})

it('names a file that failed before its tests', () => {
  const file = {
    name: resolve('test/b.test.ts'),
    status: 'failed',
    message: 'no such module\nat b',
    assertionResults: [{ fullName: 'b', status: 'skipped', failureMessages: null }],
  }
  expect(failedIn([file])).toEqual([{ file: 'test/b.test.ts', name: '(the file itself)', reason: 'no such module' }])
})

it('gives nothing where no report was written', () => {
  expect(failedTests(join(folder, 'none.json'))).toEqual([])
})

it('counts what ran, and names what was skipped', () => {
  const test = (fullName: string, status: string): object => ({ fullName, status, failureMessages: [] })
  const files = [
    {
      name: resolve('test/a.test.ts'),
      status: 'passed',
      message: '',
      endTime: 61_000,
      assertionResults: [test('a moves', 'passed'), test('a rests', 'skipped')],
    },
    {
      name: resolve('test/b.test.ts'),
      status: 'failed',
      message: '',
      endTime: 31_000,
      assertionResults: [test('b moves', 'failed'), test('b rests', 'todo')],
    },
  ]
  const expected: RunCounts = {
    fileCount: 2,
    testCount: 2,
    seconds: 60,
    skipped: ['test/a.test.ts > a rests', 'test/b.test.ts > b rests'],
  }
  expect(countRun(report(files))).toEqual(expected)
  expect(countRun(join(folder, 'none.json'))).toEqual({ fileCount: 0, testCount: 0, seconds: 0, skipped: [] })
})
