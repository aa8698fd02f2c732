import { joinMessages, type Message } from '../../../../shared/message.ts'
import { replicationRuleMessages } from '../../../messages/replication.ts'
import { sentinelRuleMessages } from '../../../messages/sentinel.ts'

/**
 * SENTINEL MONITOR starts at epoch 0. A single sentinel that still has the group switches the others back to its primary, and they make
 * the chosen one copy that. So every remedy that changes what sentinels monitor takes these steps, in this order.
 */
export function monitorAnew(...meanwhile: Message[]): Message[] {
  return [
    joinMessages([replicationRuleMessages.allOrNone, replicationRuleMessages.removeGroup]),
    ...meanwhile,
    replicationRuleMessages.monitorAgain,
  ]
}

/** @param repairs what would start a sync or a failover if it were done before the roles are right */
export function changePrimary(...repairs: Message[]): Message[] {
  return monitorAnew(joinMessages([sentinelRuleMessages.changeRoles, replicationRuleMessages.keepRoles]), ...repairs)
}
