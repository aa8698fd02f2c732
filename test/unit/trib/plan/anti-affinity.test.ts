import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type CreatePlan, planCreate } from '../../../../src-main/trib/plan/create-plan.ts'
import type { PlanNode } from '../../../../src-main/trib/plan/plan-node.ts'

type Placements = CreatePlan<PlanNode>['replicas']

/** One node for each letter, which is its host: `aab` are two on a, and one on b. */
const planFor = (hosts: string, replicas: number): CreatePlan<PlanNode> =>
  planCreate(
    [...hosts].map((host, i) => ({ nodeId: `${host}${i}`, host, port: 7000 + i })),
    replicas,
  )
/** `c5>a0`: node 5, on host c, replicates node 0, on host a. `+`: one more than asked for. */
const textOf = (placements: Placements): string =>
  placements.map(({ replica, primary, extra }) => `${replica.nodeId}>${primary.nodeId}${extra ? '+' : ''}`).join(' ')

it.each([
  ['were so placed at once', 'aabbcc', 1, 'b3>a0 c5>b2 a1>c4', 'not-needed', undefined],
  ['can be by changing two', 'abbbcc', 1, 'c5>b1 b3>a0 b2>c4', 'perfect', 'c5>a0 b3>b1 b2>c4'],
  [
    'can be, one of them being one more than asked for',
    'aaabbcc',
    1,
    'b4>a0 c6>a0 a2>c5 a1>b3+',
    'perfect',
    'b4>a0 c6>b3 a2>c5 a1>a0+',
  ],
  [
    'cannot be all, and then two replicas of one primary are together',
    'abbbcc',
    2,
    'b2>a0 c5>b1 c4>b1 b3>a0',
    'replica-host',
    'b2>a0 c5>a0 c4>b1 b3>b1',
  ],
  ['cannot be, because there are too few hosts', 'aaaaab', 1, 'a3>a0 a4>b5 a2>a1', 'primary-host', undefined],
])('nodes that belong together are on different hosts where they %s', (_, hosts, replicas, placed, affinity, first) => {
  const plan = planFor(hosts, replicas)
  expect([textOf(plan.firstPlacement), textOf(plan.replicas), plan.affinity]).toEqual([
    first ?? placed,
    placed,
    affinity,
  ])
})

/** How many replicas are on their primary's host, and how many beside another replica of the same primary elsewhere. */
function together(placements: Placements): readonly [withPrimary: number, withReplica: number] {
  const elsewhere = placements.filter(({ replica, primary }) => replica.host !== primary.host)
  return [
    placements.length - elsewhere.length,
    elsewhere.length - new Set(elsewhere.map(({ replica, primary }) => `${replica.host} ${primary.nodeId}`)).size,
  ]
}

it('no two replicas could change places to be better spread, and what is said of them is true', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...'abcd'), { minLength: 4, maxLength: 10 }),
      fc.integer({ min: 1, max: 2 }),
      (hosts, replicas) => {
        const { replicas: placed, firstPlacement, affinity } = planFor(hosts.join(''), replicas)
        const [withPrimary, withReplica] = together(placed)
        expect(affinity).toBe(
          withPrimary > 0
            ? 'primary-host'
            : withReplica > 0
              ? 'replica-host'
              : together(firstPlacement).join() === '0,0'
                ? 'not-needed'
                : 'perfect',
        )
        placed.forEach((one, i) =>
          placed.slice(0, i).forEach((other, j) => {
            const [p, r] = together(
              placed.with(i, { ...one, primary: other.primary }).with(j, { ...other, primary: one.primary }),
            )
            expect(p > withPrimary || (p === withPrimary && r >= withReplica)).toBe(true)
          }),
        )
      },
    ),
  )
})
