import type { Message } from '../../shared/message.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import type { Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

const DISK_STATES = ['rdb_last_bgsave_status', 'aof_last_write_status', 'aof_last_bgrewrite_status']
const TOPOLOGY_STEPS = new Set<Step['do']>([
  'move-slots',
  'add-slots',
  'set-owner',
  'tell-owner',
  'meet',
  'rejoin',
  'replicate',
  'forget',
  'failover',
])

export function failedDiskStates(info: ReadonlyMap<string, string> | undefined): string[] {
  return DISK_STATES.filter((name) => info?.get(name) === 'err')
}

export function changesTopology(steps: readonly Step[]): boolean {
  return steps.some((step) => TOPOLOGY_STEPS.has(step.do))
}

export function hasDiskError(info: ReadonlyMap<string, string> | undefined): boolean {
  return failedDiskStates(info).length > 0
}

/**
 * Every node writes nodes.conf at each vote or change of the topology, and exits if it cannot (clusterSaveConfigOrDie), with all the keys
 * that it could not save. CLUSTER SAVECONFIG tries the same, and only replies with an error.
 * A dry run tries it only where a save has failed.
 * @throws TribRefusal TARGET_REFUSES
 */
export async function refuseUnwritableNodesFiles(
  { kind, steps }: Pick<OperationPlan, 'kind' | 'steps'>,
  members: readonly LoadedNode[],
  isDryRun = false,
): Promise<void> {
  if (!changesTopology(steps)) return
  const faults = await Promise.all(
    members.map(({ node }) => unlessGone(() => faultAt(node, isDryRun, kind === 'spread'))),
  )
  const lines = faults.filter((fault) => fault !== undefined)
  if (lines.length > 0) throw new TribRefusal('TARGET_REFUSES', lines)
}

async function faultAt(node: TribNode, isDryRun: boolean, needsProof: boolean): Promise<Message | undefined> {
  const hasFailed = hasDiskError(await infoOf(node, 'persistence'))
  if (isDryRun && !hasFailed) return undefined
  const reply = await node.send(['CLUSTER', 'SAVECONFIG'])
  if (reply.type !== 'error') return undefined
  if (reply.message.includes('error saving')) return preflightMessages.wouldExit(node.name, reply.message)
  return !isDryRun && (hasFailed || needsProof)
    ? preflightMessages.nodesFileUntested(node.name, reply.message)
    : undefined
}
