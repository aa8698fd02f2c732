import { setTimeout as delay } from 'node:timers/promises'
import { asciiUpper } from '../../shared/ascii.ts'
import { carryOut, type ChangeRequest } from '../change/change.ts'
import { type ClusterView, type LoadedNode, type MissingNode, loadCluster } from '../cluster-view.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import { english, type Message } from '../../shared/message.ts'
import { replicationFactsIn } from '../../topology/replication/replication-info.ts'
import { infoOf } from '../import/live/info-of.ts'
import { forgottenPrimaries, missingPrimaries, refuseServingPrimaries } from '../lost-primaries.ts'
import { repairMessages } from '../messages/repair.ts'
import { TribRefusal } from '../refusal.ts'
import { copiesRestarted, hasOtherSource, missedSeconds } from '../replica-age.ts'
import { replicaHolding } from '../replica-link.ts'

/** How long fix waits for replicas to take over by themselves. An election takes them a few times the node timeout. */
const ELECTION_MS = 4000

interface PromotionRequest extends ChangeRequest {
  readonly withUnreachable?: boolean | undefined
}

/**
 * Makes replicas primaries if their own primary is gone: with FORCE while most primaries are there to vote, else with TAKEOVER if the user allows that.
 * @returns the primaries that were replaced, or would be in a dry run
 */
export async function promoteReplicas(view: ClusterView, request: PromotionRequest): Promise<ClusterNodeLine[]> {
  if (orphansOf(view, request).length === 0) return []
  const later = await afterElection(view, request)
  try {
    await refuseServingPrimaries(later, orphansOf(later, request))
    if (orphansOf(later, request).length > 0 && request.withUnreachable !== true) refuseMinority(later)
    const replaced: ClusterNodeLine[] = []
    for (const { line: dead, replicas } of orphansOf(later, request)) {
      const choice = bestSuccessor(later, dead, replicas, request)
      await Promise.allSettled([choice])
      // One that wins its election while it is rated seems to have none of its primary's keys.
      if (await hasTakenOver(replicas)) continue
      if (await promote(later, dead, await choice, request)) replaced.push(dead)
    }
    return replaced
  } finally {
    later.close()
  }
}

interface Orphan extends MissingNode {
  readonly replicas: readonly LoadedNode[]
}

interface Successor extends LoadedNode {
  readonly hasNeverSynced: boolean
  /** It has had a link after its primary was lost. */
  readonly isForeign: boolean
  /** It had lost its link before its primary failed. */
  readonly isStale: boolean
  readonly ratedRunIds: readonly string[]
}

/** A primary that was getting its first slot has keys, too. No election replaces it, so it counts only if the user says that it is gone. */
function orphansOf(view: ClusterView, { withUnreachable }: PromotionRequest): Orphan[] {
  return [...missingPrimaries(view), ...forgottenPrimaries(view)].flatMap((missing) => {
    const { line } = missing
    if (line.slotRanges.length === 0 && withUnreachable !== true) return []
    const replicas = view.loaded.filter(({ myself }) => myself.primaryId === line.nodeId)
    return replicas.length === 0 ? [] : [{ ...missing, replicas }]
  })
}

/**
 * The replica that has come furthest. To promote one that has never synced, had lost its link earlier or has had one since, gives keys up, as covering its slots would.
 * @throws TribRefusal NOT_REPAIRED unless the user has allowed that
 */
async function bestSuccessor(
  view: ClusterView,
  dead: ClusterNodeLine,
  replicas: readonly LoadedNode[],
  request: PromotionRequest,
): Promise<Successor> {
  const { withUnreachable } = request
  const witnesses = view.loaded.map(({ node }) => node)
  const ratedRunIds = await Promise.all(
    replicas.map(async ({ node }) => (await infoOf(node, 'server')).get('run_id') ?? ''),
  )
  const all = await Promise.all(
    replicas.map(async (replica) => {
      const { offset = 0, historyId } = replicationFactsIn(await infoOf(replica.node, 'replication')) ?? {}
      const hasNeverSynced = (await replicaHolding(replica.node)) === 'never-synced'
      return {
        ...replica,
        offset,
        historyId,
        hasNeverSynced,
        isForeign:
          (await hasOtherSource(replica.node, dead.nodeId, witnesses)) &&
          !(await copiesRestarted(replica.node, dead, request)),
        missedS: hasNeverSynced ? 0 : await missedSeconds(replica.node, dead.nodeId, witnesses),
      }
    }),
  )
  // The link may also be to the primary itself, and then another replica lacks its latest writes.
  const foreign = all.find(({ isForeign }) => isForeign)
  if (foreign && withUnreachable !== true)
    throw new TribRefusal('NOT_REPAIRED', [repairMessages.replicaHasOtherSource(dead.nodeId, foreign.node.name)])
  const own = all.filter(({ isForeign, hasNeverSynced }) => !isForeign && !hasNeverSynced)
  const rated = foreign && own.length > 0 ? own : all
  // Offsets begin again when a primary restarts, so they only compare within one replication history.
  const latest = rated.sort(
    (a, b) =>
      Number(a.hasNeverSynced) - Number(b.hasNeverSynced) || Math.sign(a.missedS - b.missedS) || b.offset - a.offset,
  )[0]!
  const best = rated
    .filter(({ historyId }) => historyId === latest.historyId)
    .reduce((one, other) => (other.offset > one.offset && !other.hasNeverSynced ? other : one))
  const missedS = Math.min(best.missedS, latest.missedS)
  if ((!best.hasNeverSynced && missedS === 0) || withUnreachable === true)
    return { ...best, ratedRunIds, isStale: missedS > 0 || foreign !== undefined }
  if (missedS > 0) {
    const gap = missedS === Infinity ? repairMessages.neverLinked : repairMessages.linkLostEarlier(missedS)
    throw new TribRefusal('NOT_REPAIRED', [repairMessages.replicaStale(dead.nodeId, best.node.name, gap)])
  }
  throw new TribRefusal('NOT_REPAIRED', [repairMessages.replicaNeverSynced(dead.nodeId, best.node.name)])
}

async function hasTakenOver(replicas: readonly LoadedNode[]): Promise<boolean> {
  const views = await Promise.all(replicas.map(({ node }) => node.view()))
  return views.some(({ myself }) => myself.role === 'primary')
}

async function afterElection(view: ClusterView, request: PromotionRequest): Promise<ClusterView> {
  const endsAt = performance.now() + ELECTION_MS
  for (;;) {
    const later = await loadCluster(view.loaded[0]!.node.address, request)
    if (orphansOf(later, request).length === 0 || performance.now() > endsAt) return later
    later.close()
    await delay(200)
  }
}

function primariesIn({ loaded, missing }: ClusterView): { readonly voters: number; readonly lost: number } {
  const voters = loaded.filter(({ myself }) => myself.role !== 'replica' && myself.slotRanges.length > 0).length
  return { voters, lost: missing.filter(({ line }) => line.role === 'primary' && line.slotRanges.length > 0).length }
}

/** From the smaller side of a partition, primaries that go on serving look the same as lost ones. */
function refuseMinority(view: ClusterView): void {
  const { voters, lost } = primariesIn(view)
  if (voters > lost) return
  throw new TribRefusal('NOT_REPAIRED', [repairMessages.noMajority(voters, voters + lost)])
}

function riskOf({ hasNeverSynced, isForeign, isStale }: Successor, hasMajority: boolean): Message {
  if (hasNeverSynced || isForeign) return repairMessages.allKeysLost
  if (isStale) return repairMessages.staleWritesLost
  return hasMajority ? repairMessages.lastWritesLost : repairMessages.partitionWritesLost
}

async function promote(
  view: ClusterView,
  dead: ClusterNodeLine,
  successor: Successor,
  request: ChangeRequest,
): Promise<boolean> {
  const { node, myself, hasNeverSynced, isForeign, ratedRunIds } = successor
  const { voters, lost } = primariesIn(view)
  // A node that has forgotten the primary does not vote for its replica.
  const isKnown = view.loaded.every(({ lines }) => lines.some(({ nodeId }) => nodeId === dead.nodeId))
  const mode = voters > lost && dead.slotRanges.length > 0 && isKnown ? 'force' : 'takeover'
  const { onEvent, confirm, isDryRun } = request
  const found = isForeign
    ? repairMessages.primaryGoneOtherSource(dead.nodeId, node.name)
    : repairMessages.primaryGone(dead.nodeId, node.name, hasNeverSynced)
  const risk = riskOf(successor, voters > lost)
  onEvent({ kind: 'repair', why: found, risk })
  onEvent({ kind: 'step', text: found })
  onEvent({ kind: 'note', text: `    Command: CLUSTER FAILOVER ${asciiUpper(mode)} at ${node.name}` })
  onEvent({ kind: 'note', text: `    Risk: ${english(risk)}` })
  if (isDryRun !== true && confirm !== undefined && !(await confirm("Make it the master? (type 'yes' to accept): ")))
    return false
  await carryOut(
    view,
    {
      kind: 'fix',
      steps: [{ do: 'failover', nodeId: myself.nodeId, mode, primaryId: dead.nodeId, onlyIfDown: true, ratedRunIds }],
    },
    request,
  )
  return true
}
