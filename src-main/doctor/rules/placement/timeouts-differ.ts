import { greatest, least } from '../../../shared/extremes.ts'
import { formatExactly } from '../../../shared/format.ts'
import type { Deployment } from '../../deployment.ts'
import { numberAt } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { placementMessages } from '../../messages/placement.ts'
import type { Rule } from '../../rule.ts'
import type { Fields } from '../../snapshot.ts'
import { clustersOf } from '../cluster/helpers/clusters.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { groupsOf } from '../sentinel/helpers/groups.ts'
import { TIMEOUT_SETTINGS } from '../server/helpers/failure-timeout.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'

/** Smaller differences delay a failover by less than it takes anyway. */
const FACTOR = 2

interface Voter {
  readonly address: string
  readonly settings: Fields | undefined
}

export const timeoutsDiffer: Rule = {
  name: 'timeouts-differ',
  reference: {
    finds:
      'Primaries whose `cluster-node-timeout`, or sentinels whose `down-after-milliseconds`, is more than twice that of another. A failover that needs their vote waits for them.',
    remedy: 'Give all of them one value.',
  },
  needs: ['CONFIG GET'],
  check: (deployment) => [
    ...primariesIn(deployment).flatMap((voters) => problemOf(voters, TIMEOUT_SETTINGS.cluster)),
    ...groupsOf(deployment).flatMap(({ views }) =>
      problemOf(
        views.map(({ address, primary }) => ({ address, settings: primary })),
        TIMEOUT_SETTINGS.sentinel,
      ),
    ),
  ],
}

function primariesIn(deployment: Deployment): Voter[][] {
  return clustersOf(deployment).map(({ serving }) =>
    serving.map(({ primary }) => ({ address: primary.address, settings: primary.server?.config })),
  )
}

function problemOf(voters: readonly Voter[], setting: string): Problem[] {
  const known = voters.flatMap(({ address, settings }) => {
    const timeoutMs = numberAt(settings, setting)
    return timeoutMs === undefined ? [] : [{ address, timeoutMs }]
  })
  const timeoutsMs = known.map(({ timeoutMs }) => timeoutMs)
  const shortestMs = least(timeoutsMs)
  const slow = known.filter(({ timeoutMs }) => timeoutMs > FACTOR * shortestMs)
  if (slow.length === 0) return []
  const shortest = known.find(({ timeoutMs }) => timeoutMs === shortestMs)!
  return [
    {
      severity: 'warning',
      nodes: addressesOf(slow),
      summary: placementMessages.longerTimeout(nodeList(slow), setting),
      impact: placementMessages.failoverWaits(formatExactly(greatest(timeoutsMs))),
      cause: placementMessages.ownTimeouts,
      evidence: quoteSome([shortest, ...slow], ({ address, timeoutMs }) => `${address} ${setting}:${timeoutMs}`),
      remedy: [{ text: placementMessages.alignTimeouts(setting) }],
    },
  ]
}
