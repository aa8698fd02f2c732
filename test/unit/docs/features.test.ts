import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../../..')
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8')

/** Paths with a placeholder, such as `<name>`, are left out. */
const pathsIn = (text: string): string[] =>
  [...text.matchAll(/[` ]((?:test|src-main|src-renderer)\/[\w./-]+)(?=[` ])/g)].map(([, path]) => path!)
const scriptsIn = (text: string): string[] => [...text.matchAll(/`npm run (\w+) ?[^`]*`/g)].map(([, name]) => name!)

const testCells = read('docs/dev/features.md')
  .split('\n')
  .filter((line) => line.startsWith('| ') && !line.startsWith('| feature |'))
  .map((row) => ({ row, cell: row.split('|').at(-2)! }))

it.each(['features', 'adding', 'releasing'])('every path that docs/dev/%s.md names exists', (page) => {
  const paths = pathsIn(read(`docs/dev/${page}.md`))
  expect(paths).not.toEqual([])
  expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([])
})

it('every feature names a test or a script', () => {
  expect(testCells).not.toEqual([])
  expect(testCells.filter(({ cell }) => pathsIn(cell).length + scriptsIn(cell).length === 0)).toEqual([])
})

it('every script that a feature names exists', () => {
  const scripts = Object.keys(JSON.parse(read('package.json')).scripts)
  expect(scripts).toEqual(expect.arrayContaining(testCells.flatMap(({ cell }) => scriptsIn(cell))))
})
