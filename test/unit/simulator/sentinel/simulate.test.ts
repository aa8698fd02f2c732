import { expect, it } from 'vitest'
import { simulateSentinels } from '../../../tools/sim/sentinel/simulate.ts'
import { byTier } from '../../../tools/support/tier.ts'

it('sentinels keep their invariants under drawn faults, and a seed gives the same run again', () => {
  for (let seed = 1; seed <= byTier(2, 6); seed++)
    expect(simulateSentinels(seed)).toMatchObject({ seed, violations: [] })
  const once = simulateSentinels(3)
  expect(once.violations).toEqual([])
  expect(simulateSentinels(3)).toEqual(once)
})

/**
 * 1674: a failover is still under way when a newer one makes the old primary the primary again.
 * 1883: a sentinel gets votes of a later epoch than its failover has.
 */
it.each([1674, 1883])('seed %i, which once broke an invariant, keeps them', (seed) => {
  expect(simulateSentinels(seed).violations).toEqual([])
})
