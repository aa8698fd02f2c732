import { describe, expect, it, vi } from 'vitest'
import { KeySampler } from '../../../../src-main/engine/keyspace/key-sampler.ts'
import { KeyScans } from '../../../../src-main/engine/keyspace/key-scans.ts'
import type { SlotKeys } from '../../../../src-main/engine/keyspace/slot-keys.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { SetValue } from '../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'

const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `{a}${index}`)

/** A slot that counts how often its keys are gone through from the start, and how many of them are looked at. */
class CountedSlot implements SlotKeys {
  readonly size: number
  walks = 0
  looks = 0

  constructor(size: number) {
    this.size = size
  }

  *keys(): Generator<string, undefined> {
    this.walks++
    for (const name of names(this.size)) {
      this.looks++
      yield name
    }
  }
}

/** Scans to the end, and says in how many pieces. */
function piecesOf(scan: (position: number) => { next: number }): number {
  let [pieces, position] = [0, 0]
  do {
    position = scan(position).next
    pieces++
  } while (position !== 0)
  return pieces
}

describe('a scan in many pieces', () => {
  it('goes through a crowded slot once, and through a small one at once', () => {
    const [crowded, small] = [new CountedSlot(2000), new CountedSlot(100)]
    const scans = new KeyScans([crowded, small])
    for (const walks of [1, 2]) {
      expect(piecesOf((cursor) => scans.next(cursor, 10))).toBeGreaterThan(50)
      expect([crowded.walks, small.walks]).toEqual([walks, walks])
    }
  })

  it.each<[string, () => [HashValue | SetValue | SortedSetValue, unknown]]>([
    [
      'a hash',
      () => {
        const hash = new HashValue(names(2000).map((name) => [name, 'v'] as const))
        return [hash, vi.spyOn(hash.fields, 'keys')]
      },
    ],
    [
      'a set',
      () => {
        const set = new SetValue(names(2000))
        return [set, vi.spyOn(set.members, Symbol.iterator)]
      },
    ],
    [
      'a sorted set',
      () => {
        const set = new SortedSetValue(names(2000).map((name, index) => [name, index] as const))
        return [set, vi.spyOn(set.scores, 'keys')]
      },
    ],
  ])('goes through %s once', (_, make) => {
    const [value, walk] = make()
    for (const walks of [1, 2]) {
      expect(piecesOf((position) => value.scan(position, 10))).toBeGreaterThan(50)
      expect(walk).toHaveBeenCalledTimes(walks)
    }
  })
})

describe('a random draw', () => {
  it('of keys looks only at those it gives, however many a slot has', () => {
    const slot = new CountedSlot(2000)
    const sampler = new KeySampler([slot])
    const random = new Seeded(1)
    for (let draw = 0; draw < 100; draw++)
      expect(sampler.draw(5, random)).toEqual(names(2000).slice(draw * 5, draw * 5 + 5))
    expect([slot.walks, slot.looks]).toEqual([1, 500])
  })

  it.each([
    [127, 50],
    [128, 1],
  ])('from a hash of %i fields goes through them %i times for 50 draws', (size, walks) => {
    const hash = new HashValue(names(size).map((name) => [name, 'v'] as const))
    const walk = vi.spyOn(hash.fields, 'keys')
    const random = new Seeded(1)
    for (let draw = 0; draw < 50; draw++) hash.randomField(random)
    expect(walk).toHaveBeenCalledTimes(walks)
  })

  it.each([
    [127, 50],
    [128, 1],
  ])('from a set of %i members goes through them %i times for 50 draws', (size, walks) => {
    const set = new SetValue(names(size))
    const walk = vi.spyOn(set.members, Symbol.iterator)
    const random = new Seeded(1)
    for (let draw = 0; draw < 50; draw++) set.randomMember(random)
    expect(walk).toHaveBeenCalledTimes(walks)
  })
})
