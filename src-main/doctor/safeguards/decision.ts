import { formatCount, formatSeconds } from '../../shared/format.ts'
import { joinMessages, type Message } from '../../shared/message.ts'
import { replicationFactsIn } from '../../topology/replication/replication-info.ts'
import type { DeploymentKind } from '../deployment.ts'
import type { NodeCommand, RemedyStep } from '../finding.ts'
import type { Member } from '../member.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { quoteSome } from '../rules/cluster/helpers/evidence.ts'
import { hasWritesOf, holdsData, linkDownSeconds, loadedKeyCount } from '../rules/cluster/helpers/members.ts'
import { changePrimary } from '../rules/sentinel/helpers/monitor-anew.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'
import { commandAt } from '../rules/server/helpers/steps.ts'
import type { PossibleLoss } from './possible-loss.ts'

const OTHER_CHOICES = {
  cluster: doctorMessages.keepOtherInCluster,
  sentinel: joinMessages([doctorMessages.keepOtherWithSentinel, ...changePrimary()]),
  replication: doctorMessages.keepOtherByHand,
}

/** Saves the copies at stake, and gives the user what is known of each. */
export function decisionSteps(
  { kept, dropped }: PossibleLoss,
  kind: DeploymentKind,
  savedNodes: readonly string[] = [],
): RemedyStep[] {
  if (dropped.every(({ isDown }) => isDown)) {
    const text = joinMessages([doctorMessages.stoppedMayBeLater(nodeList(dropped)), ...quoteSome(kept, describe)])
    return [{ text, needsDecision: true }]
  }
  const all = [...new Set([...kept, ...dropped])]
  const latest = dropped.find(
    (one) =>
      holdsData(one) && all.every((other) => other.isDown || (hasWritesOf(one, other) && !isEmptyPrimary(other))),
  )
  // A save at a node that may be empty could overwrite a good snapshot.
  const unsaved = dropped.filter((member) => holdsData(member) && !savedNodes.includes(member.address))
  const late = unsaved.filter(mayHaveBetterSnapshot)
  const save = (members: Member[]): NodeCommand[] => commandAt(members, 'BGSAVE', 'SCHEDULE')
  const text = joinMessages([
    doctorMessages.mayLoseWrites(nodeList(dropped), nodeList(kept)),
    ...quoteSome(all, describe),
    latest ? doctorMessages.hasAllWrites(latest.address) : doctorMessages.cannotTell,
    OTHER_CHOICES[kind],
  ])
  return [
    {
      text: doctorMessages.secureCopies(nodeList(dropped)),
      isBackup: true,
      commands: save(unsaved.filter((one) => !late.includes(one))),
    },
    { text, needsDecision: true },
    ...(late.length === 0
      ? []
      : [{ text: doctorMessages.saveAfterCopy(nodeList(late)), commands: save(late), needsDecision: true }]),
  ]
}

/** Its keys may have been deleted, and those are writes too. */
function isEmptyPrimary(member: Member): boolean {
  return member.role === 'primary' && loadedKeyCount(member) === 0
}

/** With an append-only file, a server does not load its RDB file. */
function mayHaveBetterSnapshot({ role, server }: Member): boolean {
  return role === 'primary' && server?.info?.get('aof_enabled') === '1'
}

function describe(member: Member): Message {
  const [name, keyCount] = [nodeList([member]), loadedKeyCount(member)]
  const facts = member.server?.info && replicationFactsIn(member.server.info)
  if (member.isDown) return doctorMessages.copyIsDown(name)
  if (facts === undefined || keyCount === undefined) return doctorMessages.copyIsUnknown(name)
  return doctorMessages.copy(name, formatCount(keyCount), facts.historyId.slice(0, 8), facts.offset, stateOf(member))
}

function stateOf(member: Member): Message {
  const downS = linkDownSeconds(member)
  if (member.role === 'primary') return doctorMessages.isPrimary
  if (member.server?.info?.get('master_link_status') === 'up' && downS === 0) return doctorMessages.isLinked
  return downS === Infinity ? doctorMessages.neverLinked : doctorMessages.unlinkedFor(formatSeconds(downS))
}
