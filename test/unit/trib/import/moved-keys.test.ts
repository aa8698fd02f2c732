import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  MovedKeys,
  readMovedKeys,
  removeMovedKeys,
  type MovedBatch,
} from '../../../../src-main/trib/import/moved-keys.ts'
import { temporaryFolder } from '../command-line/paper-trib.ts'

let path: string
beforeEach(() => void (path = join(temporaryFolder(), 'moved')))

const read = (): Promise<MovedBatch[]> => Array.fromAsync(readMovedKeys(path))
function write(act: (moved: MovedKeys) => void): void {
  const moved = MovedKeys.open(path)
  act(moved)
  moved.close()
}

describe('which keys an import has moved', () => {
  it('is known without those that stayed', async () => {
    write((moved) => {
      moved.sent(['a', 'b\xff\n', 'c'])
      moved.settled(['a'], [])
      moved.sent(['d', 'e'])
      moved.settled([], ['e'])
    })
    expect(await read()).toEqual([
      { keys: ['b\xff\n', 'c'], isSettled: true },
      { keys: ['d'], isSettled: true },
      { keys: ['e'], isSettled: false },
    ])
  })

  it('is open where the process ended before it heard', async () => {
    write((moved) => moved.sent(['a']))
    write((moved) => moved.sent(['b']))
    expect(await read()).toEqual([
      { keys: ['a'], isSettled: false },
      { keys: ['b'], isSettled: false },
    ])
  })

  it('is read past a line that was cut short, which swallows no other', async () => {
    write((moved) => moved.sent(['a']))
    appendFileSync(path, '["stayed","Y')
    write((moved) => moved.sent(['b']))
    expect(await read()).toEqual([
      { keys: ['a'], isSettled: false },
      { keys: ['b'], isSettled: false },
    ])
  })

  it("is known without the cluster's own keys, also if nobody has heard what became of them", async () => {
    write((moved) => {
      moved.sent(['a', 'own', 'b'], ['own'])
      moved.settled([], ['own', 'b'])
      moved.sent(['c', 'other'], ['other'])
    })
    expect(await read()).toEqual([
      { keys: ['a'], isSettled: true },
      { keys: ['b'], isSettled: false, isChecked: true },
      { keys: ['c'], isSettled: false, isChecked: true },
    ])
  })

  it('is nothing where there is no list, or only what stayed', async () => {
    expect(await read()).toEqual([])
    writeFileSync(path, '["stayed","YQ=="]\n')
    expect(await read()).toEqual([])
  })

  it('is forgotten when nothing can be taken back any more', () => {
    write((moved) => moved.sent(['a']))
    removeMovedKeys(path)
    removeMovedKeys(path)
    expect(() => readFileSync(path)).toThrow('ENOENT')
  })

  it('must not be begun twice', () => {
    MovedKeys.refuseBegun(path)
    write((moved) => moved.sent(['a']))
    expect(() => MovedKeys.refuseBegun(path)).toThrow(
      expect.objectContaining({
        code: 'BAD_PLAN',
        lines: [
          '[ERR] This plan was started before and never finished. Resume that operation or roll it back first: slotscope trib resume',
          `      If it is not listed there, it has ended: then delete ${path}`,
        ],
      }),
    )
  })
})
