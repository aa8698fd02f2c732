import { isLinked } from '../../../topology/moved-nodes.ts'
import { ownLine } from '../../cluster-members.ts'
import type { Member } from '../../member.ts'
import { membershipRuleMessages } from '../../messages/membership.ts'
import type { Rule } from '../../rule.ts'
import { quoteMember, quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { isHandshake, peerListings } from './helpers/bus.ts'

export const sharedEndpoint: Rule = {
  name: 'shared-endpoint',
  reference: {
    finds:
      'Nodes that work on the bus, while another node answers at the address that they give to clients. The doctor cannot check them there.',
    remedy: 'Let each node announce an address of its own.',
  },
  kinds: ['cluster'],
  needs: [],
  hiddenBy: ['addresses-changed', 'lost-identity', 'duplicate-node-id', 'merged-clusters', 'loopback-address'],
  check({ source, servers, members }) {
    if (source !== 'live') return []
    const answered = new Set(servers.filter(ownLine).flatMap(({ address, aliases = [] }) => [address, ...aliases]))
    const hidden = [...members.values()].filter((one) => !one.server && answered.has(one.address) && worksOnBus(one))
    if (hidden.length === 0) return []
    return [
      {
        severity: 'error',
        nodes: addressesOf(hidden),
        summary: membershipRuleMessages.sharedEndpoint(nodeList(hidden)),
        impact: membershipRuleMessages.sharedEndpointImpact,
        cause: membershipRuleMessages.sharedEndpointCause,
        evidence: quoteSome(hidden, quoteMember),
        remedy: [{ text: membershipRuleMessages.announceOwnEndpoint }],
      },
    ]
  },
}

function worksOnBus(member: Member): boolean {
  const lines = peerListings(member).map(({ line }) => line)
  return !isHandshake(member) && lines.every(isLinked) && lines.some(({ pingSentAtMs }) => pingSentAtMs === 0)
}
