import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { logRuleMessages } from '../../messages/log-rules.ts'
import type { Rule } from '../../rule.ts'
import { clustersOf } from './helpers/clusters.ts'
import { quoteSome } from './helpers/evidence.ts'
import { loadedKeyCount } from './helpers/members.ts'
import { quoteKeyCount } from './helpers/saving.ts'

/** With fewer, a shard can be empty by chance. */
const MIN_KEYS = 20
const VOTE_REQUESTS = 'cluster_stats_messages_auth-req_sent'

export const emptySuccessor: Rule = {
  name: 'empty-successor',
  reference: {
    finds: `A primary that was elected since its start and has no keys, while most other primaries have ${MIN_KEYS} or more.`,
    remedy: 'Keep the files of the former primary, check whether keys are missing, and restore those.',
  },
  kinds: ['cluster'],
  needs: ['INFO', 'CLUSTER INFO'],
  check: (deployment) =>
    clustersOf(deployment).flatMap(({ serving }) => {
      const primaries = serving.map(({ primary }) => primary)
      const filled = primaries.filter((primary) => (loadedKeyCount(primary) ?? 0) >= MIN_KEYS)
      if (filled.length * 2 <= primaries.length) return []
      return primaries.filter(isElectedAndEmpty).map((primary) => problemOf(primary, filled))
    }),
}

function isElectedAndEmpty(primary: Member): boolean {
  return loadedKeyCount(primary) === 0 && Boolean(numberAt(primary.server?.clusterInfo, VOTE_REQUESTS))
}

function problemOf(primary: Member, filled: readonly Member[]): Problem {
  return {
    severity: 'warning',
    nodes: [primary.address],
    summary: clusterRuleMessages.emptySuccessor(primary.address),
    impact: logRuleMessages.keysMayBeMissing,
    cause: clusterRuleMessages.emptySuccessorCause,
    evidence: [quoteFields(primary.server!, VOTE_REQUESTS), ...quoteSome([primary, ...filled], quoteKeyCount)],
    remedy: [{ text: logRuleMessages.restoreMissing }],
  }
}
