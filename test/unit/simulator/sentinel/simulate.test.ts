import { expect, it } from 'vitest'
import { simulateSentinels } from '../../../tools/sim/sentinel/simulate.ts'

it('sentinels keep their invariants under drawn faults, and a seed gives the same run again', () => {
  for (let seed = 1; seed <= 6; seed++) expect(simulateSentinels(seed)).toMatchObject({ seed, violations: [] })
  expect(simulateSentinels(3)).toEqual(simulateSentinels(3))
})

/**
 * 1674: a failover is still under way when a newer one makes the old primary the primary again.
 * 1883: a sentinel gets votes of a later epoch than its failover has.
 */
it.each([1674, 1883])('seed %i, which once broke an invariant, keeps them', (seed) => {
  expect(simulateSentinels(seed).violations).toEqual([])
})
