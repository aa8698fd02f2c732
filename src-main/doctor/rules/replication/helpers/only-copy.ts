import {
  bytesAhead,
  hasLoadedNothing,
  isEmptyCopy,
  syncLoss,
  type SyncLoss,
} from '../../../../topology/replication/sync-loss.ts'
import type { Deployment } from '../../../deployment.ts'
import { numberAt } from '../../../fields.ts'
import type { RemedyStep } from '../../../finding.ts'
import { replicationRuleMessages } from '../../../messages/replication.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { copyAt } from '../../cluster/helpers/members.ts'
import { persistenceAt } from '../../server/helpers/persistence.ts'
import { isUnlinked, type Link, linksOf, linkState, toldBy, withForeignKeys } from './links.ts'

/** A replica notices at once that its primary's process has ended, but both times are rounded. */
export const ROUNDING_S = 2
/** Nodes that start within this time of each other are taken to have been down together. */
const COMMON_RESTART_S = 300

export function lossAtSync({ replica, primary }: Link): SyncLoss {
  const [own, theirs] = [copyAt(replica), copyAt(primary)]
  if (own && theirs) return syncLoss(own, theirs)
  const isBehind = replica.info && primary.info && bytesAhead(replica.info, primary.info) === 0
  return isEmptyCopy(own) || isBehind ? 'none' : 'unknown'
}

/** Whether the next sync would replace the replica's keys with those of a primary that has lost them. */
function holdsOnlyCopy(link: Link): boolean {
  const [own, theirs] = [copyAt(link.replica), copyAt(link.primary)]
  if (!isUnlinked(link) || own === undefined || theirs?.info.get('role') !== 'master') return false
  const loss = syncLoss(own, theirs)
  // A replica that syncs may just have come from another primary, with that one's keys.
  if (!hasRestartedSince(link)) return loss === 'newer' && linkState(link) === 'down' && mayHaveLostKeys(link)
  const startedEmpty = hasLoadedNothing(theirs.info) || persistenceAt(link.primary) === 'none'
  const lacksWrites =
    loss === 'diverged' && (bytesAhead(own.info, theirs.info) !== undefined || theirs.keyCount < own.keyCount / 2)
  return loss === 'newer' || lacksWrites || (loss !== 'none' && startedEmpty)
}

function hasRestartedSince({ replica, primary }: Link): boolean {
  const downS = unlinkedSeconds(replica)
  return downS !== undefined && uptimeSeconds(primary) <= downS + ROUNDING_S
}

/**
 * A primary that has run all along has fewer keys because they expired or were deleted. Its replication id is no sign of a restart: it takes
 * a new one after `repl-backlog-ttl` without replicas.
 */
function mayHaveLostKeys({ replica, primary }: Link): boolean {
  if (uptimeSeconds(primary) === Infinity) return true
  return unlinkedSeconds(replica) === undefined && uptimeSeconds(primary) <= uptimeSeconds(replica) + COMMON_RESTART_S
}

/** Undefined if it has had no link since its start. Redis 6.2 then counts from 1970. */
function unlinkedSeconds(replica: ServerSnapshot): number | undefined {
  const { info } = replica
  const seconds = numberAt(info, 'master_link_down_since_seconds') ?? numberAt(info, 'master_last_io_seconds_ago') ?? -1
  return seconds >= 0 && seconds <= uptimeSeconds(replica) + ROUNDING_S ? seconds : undefined
}

function uptimeSeconds({ info }: ServerSnapshot): number {
  return numberAt(info, 'uptime_in_seconds') ?? Infinity
}

/** A replica that came from another shard shows nothing about its new primary. */
export function linksWithOnlyCopy(deployment: Deployment): Link[] {
  const links = linksOf(deployment).filter(holdsOnlyCopy)
  const foreign = new Set(links.length === 0 ? [] : [...withForeignKeys(deployment)].map(toldBy))
  return links.filter(({ replica }) => !foreign.has(replica))
}

/** The addresses of the primaries that have lost their data. No remedy may bring up a link to them. */
export function emptiedPrimaries(deployment: Deployment): Set<string> {
  return new Set(linksWithOnlyCopy(deployment).map(({ primary }) => primary.address))
}

export function repairableLinks(deployment: Deployment): Link[] {
  const emptied = emptiedPrimaries(deployment)
  return linksOf(deployment).filter(({ primary }) => !emptied.has(primary.address))
}

/** Each with the primary at the top of its chain. A replica in between is no model for the next. */
export function linksToTop(deployment: Deployment): Link[] {
  const [emptied, links] = [emptiedPrimaries(deployment), linksOf(deployment)]
  const above = new Map(links.map(({ replica, primary }) => [replica, primary]))
  return links.flatMap(({ replica, primary }) => {
    const chain = new Set([primary])
    for (const node of chain) chain.add(above.get(node) ?? node)
    const top = [...chain].at(-1)!
    return emptied.has(top.address) ? [] : [{ replica, primary: top }]
  })
}

/** The safeguards replace it where they know more of the copies. */
export const COMPARE_FIRST: RemedyStep = { text: replicationRuleMessages.compareKeysFirst, needsDecision: true }

/** Comes before any step that may bring up a link. */
export function beforeSync(links: readonly Link[]): RemedyStep[] {
  const isUnsure = links.some((link) => linkState(link) !== 'up' && lossAtSync(link) !== 'none')
  return isUnsure ? [COMPARE_FIRST] : []
}
