import { describe, expect, it } from 'vitest'
import { INJECTED_BUGS } from '../../tools/sim/injected-bugs.ts'
import { minimise } from '../../tools/sim/minimise.ts'
import { runSimulation } from '../../tools/sim/simulate.ts'

/** Seeds that show a bug; most bugs show in nearly every run, a rare one needs a seed that was searched for. */
const SEEDS: Readonly<Record<string, readonly number[]>> = {
  'a voter forgets that it has voted': [25],
  'a minority goes on serving': [2, 3],
  'writes are not held during a manual failover': [2, 7],
  'a source keeps a copy of what it has moved': [2, 3],
  'spare replicas stay where they are': [12, 17],
}

function families(seed: number, name: string): string[] {
  const bug = INJECTED_BUGS[name]!
  const { violations } = runSimulation({
    seed,
    nodes: bug.nodes,
    weather: bug.weather,
    tampering: bug.make(),
  })
  return violations.map(({ family }) => family)
}

describe('a bug put into the cluster is caught', { timeout: 120_000 }, () => {
  it.each(Object.entries(INJECTED_BUGS))('%s', (name, bug) => {
    expect((SEEDS[name] ?? [1]).some((seed) => families(seed, name).includes(bug.family))).toBe(true)
  })

  it('and not without the bug', () => {
    const runs = Object.entries(INJECTED_BUGS).map(([name, { nodes, weather }]) => ({
      seed: SEEDS[name]?.[0] ?? 1,
      nodes,
      weather,
    }))
    // Several bugs are tried in the same run.
    for (const [name, run] of new Map(runs.map((run) => [JSON.stringify(run), run])))
      expect(runSimulation(run).violations, name).toEqual([])
  })

  it('and its schedule shrinks to what it takes', () => {
    const bug = INJECTED_BUGS['a minority goes on serving']!
    const { schedule } = runSimulation({
      seed: 2,
      nodes: bug.nodes,
      weather: bug.weather,
      tampering: bug.make(),
    })
    const smallest = minimise({ schedule, family: 'S4', makeTampering: bug.make, budget: 40 })
    expect(smallest.faults.length).toBeLessThan(schedule.faults.length)
    expect(runSimulation({ seed: 2, schedule: smallest, tampering: bug.make() }).violations[0]?.family).toBe('S4')
  })
})
