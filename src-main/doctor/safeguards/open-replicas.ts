import { formatAddress } from '../../shared/address.ts'
import { loginOutcome } from '../../topology/replication/login.ts'
import { isMoreOpen } from '../../topology/replication/open-access.ts'
import type { Deployment, Shard } from '../deployment.ts'
import type { RemedyPlan, RemedyStep } from '../finding.ts'
import type { Member } from '../member.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { hasSlots } from '../rules/cluster/helpers/members.ts'
import { linkState, toldBy } from '../rules/replication/helpers/links.ts'
import { passwordsOf, rulesOf, usersThatDiffer } from '../rules/replication/helpers/users.ts'
import { nodeList, shortList } from '../rules/server/helpers/node-list.ts'
import type { ServerSnapshot } from '../snapshot.ts'

/** A repaired link gives a replica its primary's data and password, and so whoever can connect to that replica. */
export function beforeLinkingOpenReplicas({ primary, replicas }: Shard): RemedyStep[] {
  // One that is chained gets the data as soon as the one before it does.
  const needsRepair = replicas.some((replica) => {
    const link = { replica: toldBy(replica), primary: toldBy(primary) }
    return linkState(link) !== 'up' || !['accepted', 'unknown'].includes(loginOutcome(link))
  })
  // A remedy may also reverse their roles.
  const nodes = needsRepair ? [primary, ...replicas].filter(({ server }) => server?.users ?? server?.config) : []
  const exposed = moreOpen(nodes, nodes)
  const usersAt = (node: Member): string[] => revokedLogins(toldBy(node), toldBy(primary))
  const outdated = nodes.filter((node) => usersAt(node).length > 0)
  const users = shortList([...new Set(outdated.flatMap(usersAt))])
  return [
    ...(exposed.length > 0 ? [doctorMessages.closeReplicaFirst(nodeList(exposed))] : []),
    ...(outdated.length > 0 ? [doctorMessages.revokeAtReplicaFirst(nodeList(outdated), users)] : []),
  ].map((text) => ({ text, needsDecision: true }))
}

/** The users with a password at the replica that the primary refuses. */
function revokedLogins(replica: ServerSnapshot, primary: ServerSnapshot): string[] {
  return usersThatDiffer(primary, replica).filter((user) => {
    if (!replica.users || !primary.users) return [replica, primary].every(({ config }) => config?.get('requirepass'))
    if (!rulesOf(replica, user).includes('on')) return false
    const rules = rulesOf(primary, user)
    const accepts = (password: string): boolean =>
      rules.includes('nopass') || passwordsOf(primary, user).includes(password)
    return passwordsOf(replica, user).some((password) => !rules.includes('on') || !accepts(password))
  })
}

/** The same for a node to which a plan gives keys. */
export function beforeAddingOpenNode({ plan, isFallback }: RemedyStep, deployment: Deployment): RemedyStep[] {
  const exposed = plan ? exposedBy(plan, deployment) : []
  if (exposed.length === 0) return []
  return [{ text: doctorMessages.closeReplicaFirst(nodeList(exposed)), needsDecision: true, isFallback }]
}

function exposedBy(plan: RemedyPlan, { members }: Deployment): Member[] {
  const known = [...members.values()].filter(({ server }) => server?.users ?? server?.config)
  if (plan.kind === 'rebalance') return moreOpen(known, known.filter(hasSlots))
  if (plan.kind !== 'add-node' && plan.kind !== 'replicate') return []
  return moreOpen(
    known.filter(({ id, address }) =>
      plan.kind === 'replicate' ? id === plan.nodeId : address === formatAddress(plan),
    ),
    known.filter(({ id }) => id === plan.primaryId),
  )
}

function moreOpen(nodes: readonly Member[], others: readonly Member[]): Member[] {
  return nodes.filter((node) => others.some((other) => isMoreOpen(toldBy(node), toldBy(other))))
}
