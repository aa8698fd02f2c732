import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resultText, withResult } from '../../tools/bench/results.ts'

const page = readFileSync(new URL('../../../docs/benchmarks.md', import.meta.url), 'utf8')
const names = [...page.matchAll(/^`npm run bench -- (\S+)` on /gm)].map(([, name]) => name!)
const resultOf = (name: string): string => resultText(name, 'one run', [['seconds'], ['1.5']])

it('a new run replaces its own result, and keeps the text and the other results', () => {
  const around = (result: string): string => `## A\n\nWhy.\n\n${result}\nA note.\n\n## B\n\n${resultOf('a-b')}`
  const earlier = resultText('a', 'two runs', [['ms'], ['7'], ['8']])
  expect(withResult(around(earlier), 'a', resultOf('a'))).toBe(around(resultOf('a')))
})

it('a first run gets a section at the end', () => {
  expect(withResult(page, 'new', resultOf('new'))).toBe(`${page}\n## new\n\n${resultOf('new')}`)
})

it('each result of the page stands once, in the form that a new run replaces', () => {
  expect(names).toContain('start')
  expect(names).toEqual([...new Set(names)])
  expect(names.reduce((rest, name) => withResult(rest, name, ''), page)).not.toMatch(/^`npm run bench -- \S+` on /m)
})
