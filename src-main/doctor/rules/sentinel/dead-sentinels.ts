import type { Deployment } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { type LoggedEvent, quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { Fields } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { forcedFailover } from './helpers/forced-failover.ts'
import { blocksFailover, type Group, groupsOf, type GroupView, votesOf } from './helpers/groups.ts'
import { openOutages, writersOf } from './helpers/logged.ts'
import { getsErrors, isDown, isLinked, quoteRow } from './helpers/rows.ts'

/** Three sentinels are usual. If they count twice as many, they have no majority. */
const SUSPECT_COUNT = 6

export const deadSentinels: Rule = {
  name: 'dead-sentinels',
  reference: {
    finds:
      'Sentinels that are down but still counted, and whether the others can elect a leader. Without SENTINEL SENTINELS: `-failover-abort-not-elected` in a log, or six sentinels or more where the quorum suits half as many.',
    remedy:
      'Bring them back, or send SENTINEL RESET to one sentinel at a time. If the primary is down, SENTINEL FAILOVER comes first, because a reset also forgets the replicas.',
  },
  needs: ['SENTINEL MASTERS'],
  explains: ['sentinel-failover-unfinished', 'primary-down', 'replica-link-down', 'node-unreachable'],
  check(deployment) {
    const groups = new Map(groupsOf(deployment).map((group) => [group.name, group]))
    const aborts = openOutages(deployment, 'not-elected')
    // The losers of an election log the same.
    for (const name of openOutages(deployment, 'leader-elected', 'no-good-replica').keys()) aborts.delete(name)
    return [...new Set([...groups.keys(), ...aborts.keys()])].flatMap((name) => {
      const group = groups.get(name)
      if (group?.views.some(votesOf)) return fromFlags(group)
      return aborts.has(name) ? [fromLogs(name, aborts.get(name)!, group, deployment)] : fromCounts(group!)
    })
  },
}

function fromFlags(group: Group): Problem[] {
  const deadIn = ({ sentinels }: GroupView): Fields[] => sentinels.filter((row) => isDead(row, group))
  const views = group.views.filter((view) => deadIn(view).length > 0)
  if (views.length === 0) return []
  const nodes = [...new Set(views.flatMap(deadIn).map(addressIn))]
  const tallies = group.views.flatMap((view) => votesOf(view) ?? [])
  const canElect = tallies.some(({ usable, needed }) => usable >= needed)
  const { usable, needed } = tallies[0]!
  const common = {
    nodes,
    cause: sentinelRuleMessages.deadCause,
    evidence: [
      quoteCount(views[0]!),
      ...quoteSome(deadIn(views[0]!), (row) => quoteRow(views[0]!, row, 'last-ok-ping-reply')),
    ],
    remedy: [
      { text: sentinelRuleMessages.startSentinels },
      ...(group.isPrimaryDown && !canElect ? [forcedFailover(group.name, views[0]!.address)] : []),
      ...resets(group, views),
    ],
    value: nodes.length,
  }
  if (canElect)
    return [
      {
        ...common,
        severity: 'warning',
        summary: sentinelRuleMessages.someDead(group.name, shortList(nodes)),
        impact: sentinelRuleMessages.deadImpact,
      },
    ]
  const summary = sentinelRuleMessages.noMajority(group.name, usable, group.views.find(votesOf)!.knownCount!, needed)
  return [{ ...common, ...blocksFailover(group.isPrimaryDown, group.dataNodes), summary }]
}

/** One that answers the doctor, or answers with errors, is alive: forgetting it would let a minority fail over. */
function isDead(row: Fields, { serverOf }: Group): boolean {
  return isDown(row) && !getsErrors(row) && serverOf(row)?.info === undefined
}

function fromLogs(
  name: string,
  aborts: readonly LoggedEvent[],
  group: Group | undefined,
  deployment: Deployment,
): Problem {
  const lost = unresolvedEvents(deployment, 'sdown').filter(
    (event) => event.group === name && event.detail === 'sentinel',
  )
  return {
    ...blocksFailover(true, group?.dataNodes ?? [aborts[0]!.address!]),
    nodes: writersOf(aborts),
    summary: sentinelRuleMessages.notElected(name),
    cause: sentinelRuleMessages.deadCause,
    evidence: [
      ...quoteSome(aborts, quoteEvent),
      ...quoteSome(lost, quoteEvent),
      ...quoteSome(group?.views ?? [], quoteCount),
    ],
    remedy: [
      { text: sentinelRuleMessages.startSentinels },
      forcedFailover(name, aborts[0]!.node),
      { text: sentinelRuleMessages.resetLater },
    ],
  }
}

function fromCounts(group: Group): Problem[] {
  const views = group.views.filter(
    ({ knownCount = 0, quorum }) =>
      knownCount >= Math.max(SUSPECT_COUNT, 2 * group.views.length) &&
      (quorum === undefined ? group.isPrimaryDown : knownCount >= 2 * (2 * quorum - 1)),
  )
  if (views.length === 0) return []
  return [
    {
      ...blocksFailover(group.isPrimaryDown, group.dataNodes),
      nodes: addressesOf(views),
      summary: sentinelRuleMessages.probablyDead(group.name, views[0]!.knownCount!),
      cause: sentinelRuleMessages.deadCause,
      evidence: quoteSome(views, quoteCount),
      remedy: [
        { text: sentinelRuleMessages.startSentinels },
        ...(group.isPrimaryDown ? [forcedFailover(group.name, views[0]!.address)] : []),
        ...resets(group, views),
      ],
    },
  ]
}

function quoteCount(view: GroupView): string {
  return quoteRow(view, view.primary, 'num-other-sentinels', 'quorum')
}

/** Only where the primary is known to be up: commands get pasted in one go, and a reset would also abort a failover. */
function resets({ name, views: all }: Group, views: readonly GroupView[]): RemedyStep[] {
  if (!all.every(({ primary }) => primary.get('flags') === 'master')) return [{ text: sentinelRuleMessages.resetLater }]
  const down = [
    ...new Set(
      views
        .flatMap(({ replicas }) => replicas.filter((row) => !isLinked(row) || row.get('master-link-status') === 'err'))
        .map(addressIn),
    ),
  ]
  const pattern = name.replaceAll(/[*?[\\]/g, '\\$&')
  return [
    ...(down.length > 0 ? [{ text: sentinelRuleMessages.forgetsDownNodes(shortList(down)) }] : []),
    ...views.map((view) => ({
      text: sentinelRuleMessages.reset(view.address),
      commands: commandAt([view], 'SENTINEL', 'RESET', pattern),
    })),
    { text: sentinelRuleMessages.keepIds },
  ]
}
