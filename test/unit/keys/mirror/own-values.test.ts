import { appendFileSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { OwnValues } from '../../../../src-main/keys/mirror/own-values.ts'
import { Seal } from '../../../../src-main/keys/mirror/seal.ts'

const markOf = (key: string, bytes: string) =>
  new Seal().add({
    key,
    type: 'string',
    value: { form: 'string', bytes },
    expiresAtMs: undefined,
    part: 1,
    hasMore: false,
  })

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-values-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'values')
}

it('knows its values in another process, also after a write that was cut short', () => {
  const path = newPath()
  new OwnValues(path).add([markOf('a', '1')])
  appendFileSync(path, 'cut')
  new OwnValues(path).add([markOf('b', '2')])
  const own = new OwnValues(path)
  expect(['a1', 'b2', 'a2', 'b1'].map(([key, value]) => own.has(markOf(key, value)))).toEqual([
    true,
    true,
    false,
    false,
  ])
})

it('keeps the present and the latest values of keys that change, in a file that does not grow', () => {
  const path = newPath()
  const own = new OwnValues(path, 100)
  const keys = Array.from({ length: 5000 }, (_, at) => `key:${at}`)
  for (let round = 0; round < 10; round++) {
    own.add(keys.map((key) => markOf(key, String(round))))
    if (round > 0) for (const key of keys) own.retire(markOf(key, String(round - 1)))
  }
  for (const each of [own, new OwnValues(path)]) expect(keys.every((key) => each.has(markOf(key, '9')))).toBe(true)
  expect([own.has(markOf('key:4999', '8')), keys.some((key) => own.has(markOf(key, '7')))]).toEqual([true, false])
  expect(statSync(path).size).toBeLessThan(5 * 8 * keys.length)
})
