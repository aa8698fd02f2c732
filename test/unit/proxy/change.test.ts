import { expect, it } from 'vitest'
import { changeOf } from '../../../src-main/proxy/single/change.ts'

it.each([
  [['LOAD', '#!lua name=Mine\nreturn'], 'element', ['mine']],
  [['load', 'REPLACE', '#!lua name=mine\r\nreturn'], 'element', ['mine']],
  [['DELETE', 'mine'], 'element', ['mine']],
  [['LOAD', '#!lua name=mi"ne"\nreturn'], 'replace', []],
  [['LOAD', '#!lua  NAME=mine\nreturn'], 'replace', []],
  [['FLUSH', 'ASYNC'], 'replace', []],
  [['DELETE'], 'replace', []],
])('FUNCTION %j counts as %s of %j', (args, kind, elements) => {
  const facts = { name: 'function', args: ['FUNCTION', ...args], keys: [], hasKeys: false }
  expect(changeOf(facts)).toEqual({ kind, keys: ['\0functions'], elements })
})
