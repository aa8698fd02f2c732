import { ownLine } from '../../cluster-members.ts'
import { quoteFields } from '../../fields.ts'
import { membershipRuleMessages } from '../../messages/membership.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'

const SETTING = 'cluster-preferred-endpoint-type'

export const unknownEndpoint: Rule = {
  name: 'unknown-endpoint',
  reference: {
    finds: `Nodes that announce no host name, while \`${SETTING}\` is \`hostname\`. Clients get \`?\` as their address.`,
    remedy: `Set \`cluster-announce-hostname\`, or \`${SETTING} ip\`.`,
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES', 'CONFIG GET'],
  check({ servers }) {
    const preferring = servers.filter(({ config }) => config?.get(SETTING) === 'hostname')
    const listedIds = new Set(preferring.flatMap(({ view = [] }) => view.map(({ nodeId }) => nodeId)))
    const nameless = servers.filter(
      (server) =>
        server.config?.get('cluster-announce-hostname') === '' && listedIds.has(ownLine(server)?.nodeId ?? ''),
    )
    if (nameless.length === 0) return []
    return [
      {
        severity: 'error',
        nodes: addressesOf(nameless),
        summary: membershipRuleMessages.nameless(nodeList(nameless)),
        impact: membershipRuleMessages.namelessImpact,
        cause: membershipRuleMessages.namelessCause,
        evidence: quoteSome(preferring, (server) => quoteFields(server, SETTING)),
        remedy: [{ text: membershipRuleMessages.announceName }],
      },
    ]
  },
}
