import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../../..')
const rows = readFileSync(join(ROOT, 'docs/dev/features.md'), 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('| ') && !line.startsWith('| feature |'))
const testsIn = (row: string): string[] => [...row.matchAll(/`(test\/[^`]+)`/g)].map(([, path]) => path!)

it('every test that the comparison names exists', () => {
  const named = rows.flatMap(testsIn)
  expect(named).not.toEqual([])
  expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([])
})

it('every row of the comparison names a test, unless it says no', () => {
  expect(rows.filter((row) => !row.includes('| **No**') && testsIn(row).length === 0)).toEqual([])
})
