import { loginOutcome } from '../../topology/replication/login.ts'
import type { Shard } from '../deployment.ts'
import type { RemedyStep } from '../finding.ts'
import type { Member } from '../member.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { linkState, toldBy } from '../rules/replication/helpers/links.ts'
import { rulesOf } from '../rules/replication/helpers/users.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'

/** A repaired link gives a replica its primary's data and password, and so whoever can connect to that replica. */
export function beforeLinkingOpenReplicas({ primary, replicas }: Shard): RemedyStep[] {
  if (primary.server?.users === undefined || isOpen(primary)) return []
  const exposed = replicas.filter(isOpen).filter((replica) => {
    const link = { replica: toldBy(replica), primary: toldBy(primary) }
    return linkState(link) !== 'up' || loginOutcome(link) !== 'accepted'
  })
  return exposed.length === 0
    ? []
    : [{ text: doctorMessages.closeReplicaFirst(nodeList(exposed)), needsDecision: true }]
}

function isOpen(member: Member): boolean {
  const rules = rulesOf(toldBy(member), 'default')
  return rules.includes('on') && rules.includes('nopass')
}
