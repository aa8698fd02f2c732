import { formatAddress } from '../../shared/address.ts'
import { loginOutcome, needsNoLogin } from '../../topology/replication/login.ts'
import type { Deployment, Shard } from '../deployment.ts'
import type { RemedyStep } from '../finding.ts'
import type { Member } from '../member.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { linkState, toldBy } from '../rules/replication/helpers/links.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'

/** A repaired link gives a replica its primary's data and password, and so whoever can connect to that replica. */
export function beforeLinkingOpenReplicas({ primary, replicas }: Shard): RemedyStep[] {
  if (isOpen(primary) !== false) return []
  // One that is chained gets the data as soon as the one before it does.
  const needsRepair = replicas.some((replica) => {
    const link = { replica: toldBy(replica), primary: toldBy(primary) }
    return linkState(link) !== 'up' || !['accepted', 'unknown'].includes(loginOutcome(link))
  })
  const exposed = needsRepair ? replicas.filter(isOpen) : []
  return exposed.length === 0
    ? []
    : [{ text: doctorMessages.closeReplicaFirst(nodeList(exposed)), needsDecision: true }]
}

/** The same for a node that a plan adds. */
export function beforeAddingOpenNode({ plan, isFallback }: RemedyStep, { members }: Deployment): RemedyStep[] {
  if (plan?.kind !== 'add-node') return []
  const primary = members.get(plan.primaryId)
  const exposed = [...members.values()].filter((one) => one.address === formatAddress(plan) && isOpen(one))
  if (exposed.length === 0 || primary === undefined || isOpen(primary) !== false) return []
  return [{ text: doctorMessages.closeReplicaFirst(nodeList(exposed)), needsDecision: true, isFallback }]
}

function isOpen(member: Member): boolean | undefined {
  return needsNoLogin(toldBy(member))
}
