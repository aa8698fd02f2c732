import type { LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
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
 * @param isDryRun try it only where a save has failed
 * @throws TribRefusal TARGET_REFUSES
 */
export async function refuseUnwritableNodesFiles(
  steps: readonly Step[],
  members: readonly LoadedNode[],
  isDryRun = false,
): Promise<void> {
  if (!changesTopology(steps)) return
  const errors = await Promise.all(members.map(({ node }) => unlessGone(() => saveErrorAt(node, isDryRun))))
  const lines = errors.flatMap((error, i) => (error ? [preflightMessages.wouldExit(members[i]!.node.name, error)] : []))
  if (lines.length > 0) throw new TribRefusal('TARGET_REFUSES', lines)
}

async function saveErrorAt(node: TribNode, isDryRun: boolean): Promise<string | undefined> {
  if (isDryRun && !hasDiskError(await infoOf(node, 'persistence'))) return undefined
  const reply = await node.send(['CLUSTER', 'SAVECONFIG'])
  return reply.type === 'error' && reply.message.includes('error saving') ? reply.message : undefined
}
