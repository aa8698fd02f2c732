import { greatest } from '../../../shared/extremes.ts'
import { majorityOf } from '../../../trib/plan/placement/outage.ts'
import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { forcedFailover } from './helpers/forced-failover.ts'
import { blocksFailover, type Group, groupsOf, votesOf } from './helpers/groups.ts'
import { quoteRow } from './helpers/rows.ts'

export const sentinelQuorum: Rule = {
  name: 'sentinel-quorum',
  reference: {
    finds: 'A quorum above the number of sentinels, or one that needs all of three or more.',
    remedy: 'Add sentinels, or set the quorum to a majority of them.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  explains: ['primary-down', 'too-few-sentinels'],
  check: (deployment) => groupsOf(deployment).flatMap(problemsOf),
}

function problemsOf({ name, views: all, isPrimaryDown, dataNodes }: Group): Problem[] {
  const knownCount = greatest(all.map((view) => view.knownCount ?? 0))
  const majority = majorityOf(knownCount)
  const views = all.filter(({ quorum = 0 }) => quorum >= knownCount && quorum > majority)
  if (knownCount === 0 || views.length === 0) return []
  const quorum = views[0]!.quorum!
  const isOutOfReach = views.every((view) => quorum > (votesOf(view)?.usable ?? knownCount))
  const lower = {
    text: sentinelRuleMessages.lowerQuorum(majority),
    commands: commandAt(views, 'SENTINEL', 'SET', name, 'quorum', String(majority)),
  }
  // New sentinels learn of replicas and of each other through the primary.
  const guide = views.find(({ replicas }) => replicas.length > 0)
  const ifDown = isPrimaryDown && guide ? [forcedFailover(name, guide.address)] : []
  return [
    {
      ...blocksFailover(isPrimaryDown && isOutOfReach && views.length === all.length, dataNodes),
      nodes: addressesOf(views),
      summary:
        quorum > knownCount
          ? sentinelRuleMessages.quorumTooHigh(name, quorum, knownCount)
          : sentinelRuleMessages.quorumIsAll(name, knownCount),
      cause: sentinelRuleMessages.quorumCause,
      evidence: quoteSome(views, (view) => quoteRow(view, view.primary, 'num-other-sentinels', 'quorum')),
      // Sentinels that do not know each other would each fail over alone with a quorum of 1.
      remedy: knownCount === 1 ? [...ifDown, { text: sentinelRuleMessages.addSentinels }] : [lower],
    },
  ]
}
