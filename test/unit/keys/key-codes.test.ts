import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { KeyCodes } from '../../../src-main/keys/bulk/key-codes.ts'

describe('the codes of keys', () => {
  it('answer as a Map does, for any bytes', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', '\0', '\xff'), maxLength: 4 })
    await fc.assert(
      fc.property(fc.array(fc.tuple(key, fc.integer()), { maxLength: 200 }), (writes) => {
        const [codes, map] = [new KeyCodes(), new Map<string, number>()]
        for (const [name, code] of writes) {
          expect(codes.get(name)).toBe(map.get(name))
          codes.set(name, code)
          map.set(name, code)
        }
      }),
    )
  })

  it('keep names apart that have the same hash, as some of 300,000 do', () => {
    const codes = new KeyCodes()
    const names = [...Array.from({ length: 300_000 }, (_, at) => `key:${at}`), 'x'.repeat(1_000_000)]
    names.forEach((name, at) => codes.set(name, at - 1))
    expect(names.filter((name, at) => codes.get(name) !== at - 1)).toEqual([])
    codes.clear()
    expect(codes.get('key:1')).toBeUndefined()
  })
})
