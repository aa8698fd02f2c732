import { greatest } from '../../../shared/extremes.ts'
import { formatSeconds } from '../../../shared/format.ts'
import { listedReplicas } from '../../../trib/mover/replicas-word.ts'
import type { Deployment } from '../../deployment.ts'
import { numberAt, quoteFields, ratePerSecond } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { addressesOf, dataServers, replicasAt } from './helpers/servers.ts'
import { MB } from './helpers/steps.ts'

const RUNNING_TIMES = ['rdb_current_bgsave_time_sec', 'aof_current_rewrite_time_sec']
const LAST_TIMES = ['rdb_last_bgsave_time_sec', 'aof_last_rewrite_time_sec']
const PROGRESS = 'current_save_keys_processed'
const PATIENCE_S = 120
const SLOWEST_BYTES_PER_S = 5 * MB
const TIMES_THE_LAST = 5

export const saveStalled: Rule = {
  name: 'save-stalled',
  reference: {
    finds:
      'A snapshot or AOF rewrite that shows no progress, and has taken two minutes longer than it would at 5 MB/s and than five times the last one. It is an error if a replica waits for it.',
    remedy: 'Repair the disk, or end the child process. Do not restart the server.',
  },
  backup: 'harmful',
  needs: ['INFO'],
  explains: ['replica-link-down'],
  check: (deployment) => dataServers(deployment).flatMap((server) => problemAt(server, deployment) ?? []),
}

function problemAt(server: ServerSnapshot, deployment: Deployment): Problem | undefined {
  const { address, info } = server
  const longestS = (fields: readonly string[]): number => greatest(fields.map((name) => numberAt(info, name) ?? 0))
  const bySizeS = (numberAt(info, 'used_memory') ?? Infinity) / SLOWEST_BYTES_PER_S
  const runningS = longestS(RUNNING_TIMES)
  const isOverdue = runningS > PATIENCE_S + Math.max(bySizeS, TIMES_THE_LAST * longestS(LAST_TIMES))
  if (info === undefined || !isOverdue || ratePerSecond(server, PROGRESS)) return undefined
  const isAwaited = listedReplicas(info).some(({ isOnline }) => !isOnline)
  return {
    severity: isAwaited ? 'error' : 'warning',
    nodes: [address],
    affected: isAwaited ? addressesOf(replicasAt(deployment, address)) : [],
    summary: serverRuleMessages.saveStalled(address, formatSeconds(runningS)),
    impact: serverRuleMessages.whileSaveStalls,
    cause: serverRuleMessages.saveStalledCause,
    evidence: [quoteFields(server, ...RUNNING_TIMES, ...LAST_TIMES, PROGRESS, 'used_memory')],
    remedy: [{ text: serverRuleMessages.checkSaveChild }, { text: serverRuleMessages.endSaveChild, isFallback: true }],
  }
}
