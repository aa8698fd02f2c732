import { isOfOtherShard } from '../../../topology/replication/other-shard.ts'
import { ownLine } from '../../cluster-members.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { membershipRuleMessages } from '../../messages/membership.ts'
import { primaryIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import { isPaused, pauseSync } from '../../safeguards/pause-sync.ts'
import type { Sample, ServerSnapshot } from '../../snapshot.ts'
import { holdsData } from '../cluster/helpers/members.ts'
import { serversOf } from '../server/helpers/servers.ts'

export const misdirectedReplica: Rule = {
  name: 'misdirected-replica',
  reference: {
    finds:
      'A replica with data and no link whose primary’s old address now belongs to a node of another shard. It copies that node as soon as that one can serve a sync.',
    remedy: 'Block its login until it follows its own primary, or has taken over.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES', 'INFO'],
  holdsOtherRemedies: true,
  onlyProtects: true,
  check({ members, servers }) {
    const ids = new Map(
      servers.flatMap((each) =>
        [each.address, each.localAddress ?? each.address].map((at) => [at, ownLine(each)?.nodeId]),
      ),
    )
    const isMisdirected = ({ info, view = [] }: Sample): boolean =>
      info?.get('master_link_status') === 'down' && isOfOtherShard(ids.get(primaryIn(info) ?? '') ?? '', view)
    return serversOf([...members.values()].filter((member) => holdsData(member) !== false))
      .filter(
        (server) =>
          !isPaused(server) && isMisdirected(server) && (!server.earlier?.view || isMisdirected(server.earlier)),
      )
      .map(problemOf)
  },
}

function problemOf(replica: ServerSnapshot): Problem {
  return {
    severity: 'error',
    nodes: [replica.address],
    summary: membershipRuleMessages.dialsOtherShard(replica.address, primaryIn(replica.info)!),
    impact: membershipRuleMessages.dialsOtherShardImpact,
    cause: membershipRuleMessages.wrongPrimaryCause,
    evidence: [quoteFields(replica, 'master_host', 'master_port', 'master_link_status', 'masteruser')],
    remedy: [
      pauseSync({ replica, primary: { address: primaryIn(replica.info)! } }),
      { text: membershipRuleMessages.restoreLoginLater(replica.address) },
    ],
  }
}
