import { expect, it } from 'vitest'
import type { VirtualSentinel, VirtualSentinels } from '../../engine/sentinel/virtual-sentinels.ts'
import type { Family } from '../../../tools/sim/sentinel/invariants.ts'
import { simulateSentinels } from '../../../tools/sim/sentinel/simulate.ts'

/** Does something wrong after each step, before the invariants are checked. */
function afterSteps(group: VirtualSentinels, spoil: (sentinel: VirtualSentinel) => void): void {
  const check = group.onStep!
  group.onStep = (sentinel, effects, reply) => {
    spoil(sentinel)
    check(sentinel, effects, reply)
  }
}

/** One bug for each family of invariants. */
const BUGS: Record<Family, (group: VirtualSentinels) => void> = {
  'one-vote': (group) => afterSteps(group, (sentinel) => void (group.primaryOf(sentinel).leaderEpoch = 0n)),
  'saved-vote': (group) => {
    for (const sentinel of group.sentinels.values()) {
      const { lines } = sentinel
      Object.defineProperty(sentinel, 'lines', { get: () => lines, set: () => undefined })
    }
  },
  'one-leader': (group) =>
    afterSteps(group, (sentinel) => Object.assign(group.primaryOf(sentinel), { quorum: 1 }).sentinels.clear()),
  majority: (group) =>
    afterSteps(group, (sentinel) => Object.assign(group.primaryOf(sentinel), { quorum: 1 }).sentinels.clear()),
  epochs: (group) =>
    afterSteps(group, (sentinel) => void (sentinel.core.state as { currentEpoch: bigint }).currentEpoch--),
  'one-address': (group) => afterSteps(group, (sentinel) => void (group.primaryOf(sentinel).configEpoch = 1n)),
  // The time for which a server has called itself a primary starts anew with every step, so nobody makes it a replica.
  'two-primaries': (group) =>
    afterSteps(group, (sentinel) => {
      for (const replica of group.primaryOf(sentinel).replicas.values()) replica.roleReportedMs = group.nowMs
    }),
  // The same for the time for which a replica has followed the wrong primary, so nobody puts it right.
  agreement: (group) =>
    afterSteps(group, (sentinel) => {
      for (const replica of group.primaryOf(sentinel).replicas.values()) replica.primaryChangedMs = group.nowMs
    }),
}

/** A seed whose faults bring the bug to light. */
const SEEDS: Record<Family, number> = {
  'one-vote': 23,
  'saved-vote': 1,
  'one-leader': 1,
  majority: 1,
  epochs: 1,
  'one-address': 1,
  'two-primaries': 1,
  agreement: 1,
}

it.each(Object.entries(BUGS))('a bug against %s is caught', (family, bug) => {
  const { violations } = simulateSentinels(SEEDS[family as Family], bug)
  expect(violations.map((violation) => violation.family)).toContain(family)
})

it('a server that ignores min-replicas-to-write is caught', () => {
  const { violations } = simulateSentinels(8, ({ servers }) => {
    for (const server of servers.values())
      server.acceptsWrites = () => server.isReachable && server.primaryPort === undefined
  })
  expect(violations).toContainEqual(
    expect.objectContaining({
      family: 'two-primaries',
      message: expect.stringContaining('after the last word of its replicas') as string,
    }),
  )
})
