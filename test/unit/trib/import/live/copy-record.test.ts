import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { CopyRecord, removeCopyRecord } from '../../../../../src-main/trib/import/live/copy-record.ts'
import { temporaryFolder } from '../../command-line/paper-trib.ts'

let path: string
beforeEach(() => void (path = join(temporaryFolder(), 'new', 'copies')))

const SETTING = { host: 'a', port: 1, name: 'min-replicas-to-write', value: '0' }

/** @returns what another process finds */
async function recorded(act: (record: CopyRecord) => void): Promise<CopyRecord> {
  const record = await CopyRecord.open(path)
  act(record)
  record.close()
  const later = await CopyRecord.open(path)
  later.close()
  return later
}

describe('which copies a live import has left', () => {
  it('is known to the next process, with their seals', async () => {
    const later = await recorded((record) => {
      record.sent(['a', 'b\xff\n', 'c', 'd'])
      record.copied([
        { key: 'a', seal: 'x', expires: false },
        { key: 'b\xff\n', seal: 'y z', expires: true },
        { key: 'c', seal: 'x', expires: false },
      ])
      record.gone(['c'])
    })
    expect([...later.keys()]).toEqual(['a', 'b\xff\n'])
    expect([later.get('a'), later.get('b\xff\n'), later.get('c')]).toEqual([
      { seal: 'x', expires: false },
      { seal: 'y z', expires: true },
      undefined,
    ])
    expect([later.keyCount, later.lastingCount, [...later.unsure]]).toEqual([2, 1, ['d']])
  })

  it('counts a key once, however often it changes', async () => {
    const later = await recorded((record) => {
      for (const expires of [true, true, false, true]) record.copied([{ key: 'a', seal: 'x', expires }])
      expect([record.keyCount, record.lastingCount]).toEqual([1, 0])
      record.copied([{ key: 'a', seal: 'x', expires: false }])
    })
    expect([later.keyCount, later.lastingCount]).toEqual([1, 1])
  })

  it('takes a key that was sent again for unsure, and knows the former seal', async () => {
    const later = await recorded((record) => {
      record.copied([{ key: 'a', seal: 'x', expires: false }])
      record.sent(['a'])
    })
    expect([later.get('a')?.seal, [...later.unsure]]).toEqual(['x', ['a']])
  })

  it('is read past a line that was cut short', async () => {
    await recorded((record) => record.sent(['a'], ['value0123456789']))
    await recorded(() => undefined)
    const known = await recorded(() => undefined)
    expect(['value9876543210', 'other0123456789'].map((dump) => known.wasSent('a', dump))).toEqual([true, false])
    appendFileSync(path, '["copied","YQ==","+')
    expect([...(await recorded((record) => record.sent(['b']))).unsure]).toEqual(['a', 'b'])
  })

  it('is gone once it was taken back', async () => {
    await recorded(() => undefined)
    removeCopyRecord(path)
    expect(existsSync(path)).toBe(false)
  })
})

describe('what a live import has changed at its source', () => {
  it('is known until it was given back', async () => {
    const locked = await recorded((record) => record.locking(SETTING))
    expect([locked.oldSettings, locked.isSwitched]).toEqual([[SETTING], false])
    const switched = await recorded((record) => record.switched())
    expect([switched.oldSettings, switched.isSwitched]).toEqual([[SETTING], true])
    const opened = await recorded((record) => record.opened())
    expect([opened.oldSettings, opened.isSwitched]).toEqual([[], false])
  })
})

it('the file is written anew with what is true, a thousand keys to a line', async () => {
  const later = await recorded((record) => {
    const keys = Array.from({ length: 1002 }, (_, i) => `key ${i}`)
    record.sent(keys)
    record.copied(keys.map((key) => ({ key, seal: 'x', expires: false })))
    record.gone(['key 0'])
    record.gone([])
    expect(readFileSync(path, 'utf8').trim().split('\n')).toHaveLength(3)
    record.switched()
  })
  const lines = readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as string[])
  expect(lines.map(([word, ...parts]) => [word, parts.length / 2])).toEqual([
    ['switched', 0],
    ['copied', 1000],
    ['copied', 1],
  ])
  expect([...(await recorded(() => undefined)).keys()]).toEqual([...later.keys()])
})
