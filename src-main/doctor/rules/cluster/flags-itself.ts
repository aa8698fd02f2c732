import { isCurrentView, ownLine } from '../../cluster-members.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import { hasSlots } from './helpers/members.ts'

export const flagsItself: Rule = {
  name: 'flags-itself',
  reference: {
    finds: 'A running node whose own line has the flag `fail`. It is an error if the node has slots.',
    remedy: 'Remove the flag from its nodes.conf while it is stopped.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES'],
  explains: ['cluster-down'],
  check: ({ servers }) =>
    servers.filter(isCurrentView).flatMap((server) => {
      const line = ownLine(server)
      if (!line?.flags.has('fail')) return []
      return {
        severity: hasSlots(line) ? 'error' : 'warning',
        nodes: [server.address],
        summary: clusterRuleMessages.flagsItself(server.address),
        impact: clusterRuleMessages.flagsItselfImpact,
        cause: clusterRuleMessages.flagsItselfCause,
        evidence: [clusterRuleMessages.listed(server.address, `${line.nodeId} ${[...line.flags].join()}`)],
        remedy: [{ text: clusterRuleMessages.removeOwnFlag, startsServer: true }],
      }
    }),
}
