import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { compareSchemes } from '../../../../src-main/lab/partition/compare.ts'
import { exampleKeys, hash32, keySetOf } from '../../../../src-main/lab/partition/key-set.ts'
import type { SchemeName, SchemeResult, WeightedNode } from '../../../../src-main/lab/partition/partition-data.ts'

const keySet = keySetOf(exampleKeys())
const nodes = (...weights: readonly number[]): WeightedNode[] =>
  weights.map((weight, id) => ({ id, weight })).filter(({ weight }) => weight > 0)

function results(history: readonly WeightedNode[][], keys = keySet): Record<SchemeName, SchemeResult> {
  return Object.fromEntries(
    compareSchemes({ keySet: keys, history, virtualNodes: 160 }).schemes.map((result) => [result.scheme, result]),
  ) as Record<SchemeName, SchemeResult>
}

it('moves what theory says when a fourth node joins three', () => {
  const history = [nodes(1, 1, 1), nodes(1, 1, 1, 1)]
  const { range, modulo, slots, ring, 'virtual-ring': virtual } = results(history)
  expect(compareSchemes({ keySet, history, virtualNodes: 1 }).leastMovedCount).toBe(2500)
  expect(range.movedCount).toBe(5000)
  expect(modulo.movedCount / 10_000).toBeCloseTo(0.75, 1)
  expect(slots.movedCount / 10_000).toBeCloseTo(0.25, 1)
  // On a ring keys move only to the new node.
  for (const { movedCount, after } of [ring, virtual]) expect(movedCount).toBe(after.keyCounts[3]!.count)
  expect([modulo.missCount, slots.missCount]).toEqual([modulo.movedCount, 0])
  expect(slots.redirectCount).toBeGreaterThan(1500)
  expect(slots.redirectCount).toBeLessThan(slots.movedCount)
  expect(virtual.after.imbalance).toBeLessThan(1.2)
  expect(ring.after.imbalance).toBeGreaterThan(1.4)
})

it('deals slots as redis-cli does, and hashes as MD5 does', () => {
  const { slots, modulo } = results([nodes(1, 1, 1)], keySetOf(['a']))
  expect(slots.after.stretches.map(({ start }) => start * 16384)).toEqual([0, 5461, 10923])
  expect(slots.example).toEqual({ position: 15495, nodeId: 2 })
  // md5sum prints 0cc175b9… for it.
  expect([hash32('a'), modulo.example.nodeId]).toEqual([0xb975c10c, 0xb975c10c % 3])
  expect([slots.before, slots.movedCount]).toEqual([undefined, 0])
})

it('lets a hash tag crowd one node only under slots', () => {
  const { slots, modulo } = results([nodes(1, 1, 1)], keySetOf(Array.from({ length: 3000 }, (_, at) => `{one}:${at}`)))
  expect([slots.after.imbalance, Math.round(modulo.after.imbalance)]).toEqual([3, 1])
})

it('gives every key to one node after any changes, and slots by weight', async () => {
  const few = keySetOf(exampleKeys().slice(0, 50))
  const weights = fc
    .array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 8 })
    .filter((all) => all.some((weight) => weight > 0))
  await fc.assert(
    fc.property(fc.array(weights, { minLength: 1, maxLength: 4 }), (steps) => {
      const all = results(
        steps.map((step) => nodes(...step)),
        few,
      )
      for (const { after } of Object.values(all))
        expect(after.keyCounts.reduce((sum, { count }) => sum + count, 0)).toBe(50)
      const { stretches, keyCounts } = all.slots.after
      for (const { nodeId, fairCount } of keyCounts)
        expect(
          stretches.reduce(
            (sum, each, at) => sum + (each.nodeId === nodeId ? (stretches[at + 1]?.start ?? 1) - each.start : 0),
            0,
          ),
        ).toBeCloseTo(fairCount / 50, 3)
    }),
    { numRuns: 15 },
  )
})
