import { joinMessages, type Message } from '../../../../shared/message.ts'
import type { Shard } from '../../../deployment.ts'
import type { RemedyStep } from '../../../finding.ts'
import type { Member } from '../../../member.ts'
import { clusterRuleMessages } from '../../../messages/cluster.ts'
import { nodeList } from '../../server/helpers/node-list.ts'
import { commandAt } from '../../server/helpers/steps.ts'
import { holdsData, keyCountOf } from './members.ts'

/** The choice between starting a stopped primary and promoting its replica. */
export const RESTART_WITH_DATA: RemedyStep = { text: clusterRuleMessages.restartOnlyWithData }

/** Comes before a step by which these nodes drop their keys. */
export function saveSteps(members: readonly Member[]): RemedyStep[] {
  const holders = members.filter((member) => keyCountOf(member) !== 0 || holdsData(member))
  return holders.length === 0
    ? []
    : [
        {
          text: clusterRuleMessages.saveKeys(nodeList(holders)),
          commands: commandAt(holders, 'BGSAVE'),
          needsDecision: true,
          isBackup: true,
        },
      ]
}

/** A replica that cannot take over may still have later data than the files of its stopped primary. */
export function restartSteps({ primary, replicas }: Shard): RemedyStep[] {
  const holders = replicas.filter((replica) => holdsData(replica) !== false)
  return [
    ...saveSteps(holders.filter(holdsData)),
    ...(holders.length > 0 ? [{ text: clusterRuleMessages.secureReplicas(nodeList(holders)) }] : []),
    { text: clusterRuleMessages.startPrimary(primary.address), startsServer: true },
  ]
}

/** A step by which `holder` drops its keys in favour of those of `owner`. It is a last resort if the owner lacks most of them. */
export function droppingStep(step: RemedyStep, holder: Member, owner: Member): RemedyStep {
  if ((keyCountOf(owner) ?? Infinity) >= (keyCountOf(holder) ?? 0) / 2) return step
  return {
    ...step,
    text: joinMessages([clusterRuleMessages.onlyAfterRestore(owner.address, holder.address), step.text]),
    isFallback: true,
  }
}

export function quoteKeyCount(member: Member): Message[] {
  const count = keyCountOf(member)
  return count === undefined ? [] : [clusterRuleMessages.keyCount(member.address, count)]
}
