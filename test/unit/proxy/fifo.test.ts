import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Fifo } from '../../../src-main/proxy/fifo.ts'

it('a queue gives what an array gives, while it wraps, grows and shrinks', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: -300, max: 300 }), { maxLength: 30 }), (steps) => {
      const [fifo, array] = [new Fifo<number>(), [] as number[]]
      let next = 0
      for (const step of steps) {
        for (let count = 0; count < step; count++) {
          fifo.push(next)
          array.push(next++)
        }
        const taken = Array.from({ length: Math.max(0, -step) }, () => [fifo.shift(), array.shift()])
        expect(taken.filter(([ours, theirs]) => ours !== theirs)).toEqual([])
        expect([fifo.size, fifo.first, [...fifo]]).toEqual([array.length, array[0], array])
      }
    }),
  )
})
