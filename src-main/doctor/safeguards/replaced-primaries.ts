import type { DeploymentKind, Shard } from '../deployment.ts'
import type { Problem, RemedyStep } from '../finding.ts'
import type { Member } from '../member.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { isWorking } from '../rules/cluster/helpers/members.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'
import { mayChangeCopies, savedBy } from './step-effects.ts'

/**
 * A fault may be all that keeps a replaced primary from acknowledging writes, and those would be in no backup. So whatever the fault is,
 * clients are kept from each server whose role is in doubt.
 * @param touched the members that the remedy is about, by shard
 */
export function fenceReplaced(
  touched: ReadonlyMap<Shard, readonly Member[]>,
  problem: Problem,
  kind: DeploymentKind,
): RemedyStep[] {
  const doubted = [...touched].flatMap(([shard, members]) => members.filter((one) => mayBeReplaced(one, shard, kind)))
  const changed = problem.remedy
    .filter((step) => mayChangeCopies(step) && (problem.mark === 'refuses-writes' || savedBy(step).length === 0))
    .flatMap(({ commands = [] }) => commands.map(({ node }) => node))
  const needsDecision = doubted.some(({ address }) => changed.includes(address))
  if (doubted.length > 0) return [{ text: doctorMessages.fenceReplaced(nodeList(doubted)), needsDecision }]
  return kind === 'sentinel' && problem.mark === 'refuses-writes' ? [{ text: doctorMessages.checkStillPrimary }] : []
}

function mayBeReplaced(member: Member, { primary }: Shard, kind: DeploymentKind): boolean {
  const { server, failure, role } = member
  if (member !== primary && server?.info?.get('role') === 'master') return true
  // A cluster node that starts, or has been cut off, waits before it accepts writes. One that has hung does not.
  if (kind === 'cluster') return role === 'primary' && member.flagged !== undefined && failure?.reason === 'timeout'
  return kind === 'sentinel' && server?.info?.get('role') !== 'slave' && (!isWorking(member) || failure !== undefined)
}
