import { joinMessages } from '../../shared/message.ts'
import type { Deployment, DeploymentKind, Shard } from '../deployment.ts'
import type { RemedyStep, Severity } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { hasSlots, isWorking } from '../rules/cluster/helpers/members.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'
import { forcesFailover, isRejoin } from './step-effects.ts'

/**
 * With no writes after it, a second snapshot has every acknowledged one, whatever the doctor has failed to see. It follows the backup,
 * since the clients' load may be all that keeps a replica from copying an empty primary.
 */
export const STOP_WRITES: RemedyStep = { text: doctorMessages.stopWrites, isRoutine: true }

/** A node that we cannot ask may be a primary behind a partition. A dead replica is no reason to stop the writes, so the user checks. */
export function stopWritesIfSplit({ members }: Deployment): RemedyStep[] {
  const unseen = [...members.values()].filter(({ isDown, failure }) => isDown || failure !== undefined)
  if (unseen.length === 0) return []
  return [{ ...STOP_WRITES, text: joinMessages([doctorMessages.mayBeSplit(nodeList(unseen)), STOP_WRITES.text]) }]
}

/** Whether a failover may be due, or may have happened out of sight. A repair in any shard can then set off the rest. */
export function hasDoubtfulRoles({ primary, replicas }: Shard, kind: DeploymentKind): boolean {
  if (replicas.some(({ server }) => server?.info?.get('role') === 'master')) return true
  if (kind === 'cluster' && primary.listings.length > 0 && !hasSlots(primary)) return false
  return !isWorking(primary) || primary.failure !== undefined
}

/** A planned failover does not count: it pauses the writes itself. */
export function mayReplacePrimary(step: RemedyStep, severity: Severity): boolean {
  const isForced = forcesFailover(step) || (step.plan?.kind === 'failover' && step.plan.mode !== 'plain')
  return isForced || (severity === 'error' && (isRejoin(step) || step.needsDecision === true))
}
