import { formatSeconds } from '../../../shared/format.ts'
import { joinMessages, type Message } from '../../../shared/message.ts'
import { numberAt } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { quoteEvent } from '../../logs/log-events.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { Fields } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { commandAt, configSet } from '../server/helpers/steps.ts'
import { type Group, groupsOf, type GroupView } from './helpers/groups.ts'
import { openOutages } from './helpers/logged.ts'
import { changePrimary } from './helpers/monitor-anew.ts'
import { isLinked, obstacleOf, quoteRow } from './helpers/rows.ts'
import { RESTART_WITH_DATA } from '../cluster/helpers/saving.ts'

export const noGoodReplica: Rule = {
  name: 'no-good-replica',
  reference: {
    finds:
      'A primary that is down while each replica is unknown to the sentinels, unreachable, stale or of priority 0; or `-failover-abort-no-good-slave` in a log.',
    remedy: 'Start the primary with its data, or make a replica eligible. Failing that, promote one by hand.',
  },
  needs: ['SENTINEL MASTERS'],
  explains: [
    'sentinel-failover-unfinished',
    'primary-down',
    'node-down',
    'replica-link-down',
    'replica-not-promotable',
    'no-replica',
  ],
  check(deployment) {
    const stuck = groupsOf(deployment).filter(
      ({ isPrimaryDown, views }) => isPrimaryDown && views.every(hasNoCandidate),
    )
    const aborts = openOutages(deployment, 'no-good-replica')
    for (const { name } of stuck) aborts.delete(name)
    return [
      ...stuck.map(fromRows),
      ...[...aborts].map(([name, events]) => problemOf(name, events[0]!.address!, quoteSome(events, quoteEvent))),
    ]
  },
}

function hasNoCandidate({ primary, replicas }: GroupView): boolean {
  return numberAt(primary, 'num-slaves') === replicas.length && replicas.every((row) => obstacleOf(row, primary))
}

function fromRows(group: Group): Problem {
  const view = group.views[0]!
  const evidence = [
    quoteRow(view, view.primary, 'num-slaves', 's-down-time'),
    ...quoteSome(view.replicas, (row) => quoteRow(view, row, 'slave-priority', 'master-link-down-time')),
  ]
  return { ...problemOf(group.name, addressIn(view.primary), evidence, makeEligible(group)), affected: group.dataNodes }
}

/** For the reachable replica with the latest data. One that has never synced has an offset of 0 or 1. */
function makeEligible({ name, views }: Group): RemedyStep[] | undefined {
  const { primary, replicas } = views[0]!
  const offsetOf = (row: Fields): number => numberAt(row, 'slave-repl-offset') ?? 0
  const [best] = replicas.filter((row) => isLinked(row) && offsetOf(row) > 1).sort((a, b) => offsetOf(b) - offsetOf(a))
  if (best === undefined) return undefined
  const address = addressIn(best)
  if (best.get('slave-priority') === '0')
    return [
      {
        text: sentinelRuleMessages.allowPromotion(address),
        commands: configSet([{ address }], 'replica-priority', '100'),
      },
    ]
  const linkDownMs = numberAt(best, 'master-link-down-time') ?? 0
  // Sentinels allow ten times the setting, so a fifth leaves room.
  const commands = commandAt(
    views,
    'SENTINEL',
    'SET',
    name,
    'down-after-milliseconds',
    String(Math.ceil(linkDownMs / 5)),
  )
  return [
    { text: sentinelRuleMessages.acceptStale(formatSeconds(linkDownMs / 1000)), commands },
    { text: sentinelRuleMessages.restoreDownAfter(primary.get('down-after-milliseconds')!) },
  ]
}

function problemOf(name: string, primary: string, evidence: Message[], steps?: RemedyStep[]): Problem {
  return {
    severity: 'error',
    nodes: [primary],
    summary: sentinelRuleMessages.noGoodReplica(name),
    impact: sentinelRuleMessages.writesFail,
    cause: sentinelRuleMessages.noGoodReplicaCause,
    evidence,
    remedy: [
      RESTART_WITH_DATA,
      ...(steps ?? [{ text: sentinelRuleMessages.reachReplicas, startsServer: true }]),
      { text: joinMessages([sentinelRuleMessages.promoteByHand, ...changePrimary()]), isFallback: true },
    ],
  }
}
