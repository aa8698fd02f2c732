import { formatBytes } from '../../../shared/format.ts'
import type { Shard } from '../../deployment.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf, serversOf } from '../server/helpers/servers.ts'
import { KEEP_SETTINGS } from '../server/helpers/steps.ts'
import {
  BUFFER_LIMIT,
  bufferLimitOf,
  DEFAULT_LIMIT_BYTES,
  fullSyncSeconds,
  raiseBacklog,
  raiseBufferLimit,
  writtenBytesPerS,
} from './helpers/buffers.ts'
import { toldBy } from './helpers/links.ts'
import { emptiedPrimaries } from './helpers/only-copy.ts'

const SHORT_BACKLOG_S = 5
/** Such a limit is too small for the data even if nobody writes just now. */
const TINY_LIMIT_BYTES = DEFAULT_LIMIT_BYTES / 8
const TINY_LIMIT_SHARE = 0.25

export const replicationBuffers: Rule = {
  name: 'replication-buffers',
  reference: {
    finds:
      'A backlog that holds less than 5 s of the present writes, and a replica buffer limit that the writes during a full sync would exceed, or that is below both 32 MB and a quarter of the data. A sync is estimated at 50 MB a second, or twice the last snapshot’s time.',
    remedy: 'Raise `repl-backlog-size` or `client-output-buffer-limit` on all nodes of the shard.',
  },
  backup: 'needless',
  needs: ['INFO', 'CONFIG GET'],
  check(deployment) {
    const emptied = emptiedPrimaries(deployment)
    const shards = deployment.shards.filter(
      ({ primary, replicas }) => replicas.length > 0 && !emptied.has(primary.address) && !movesKeys(toldBy(primary)),
    )
    return CHECKS.flatMap(
      (check) =>
        problemOf(
          check,
          shards.filter(({ primary }) => check.isTooSmall(toldBy(primary))),
        ) ?? [],
    )
  },
}

const CHECKS = [
  {
    isTooSmall: hasShortBacklog,
    summary: replicationRuleMessages.backlogTooSmall,
    impact: replicationRuleMessages.breakCostsFullSync,
    raise: raiseBacklog,
  },
  {
    isTooSmall: hasLowLimit,
    summary: replicationRuleMessages.bufferLimitTooSmall,
    impact: replicationRuleMessages.nextSyncMayLoop,
    raise: raiseBufferLimit,
  },
]

/** A reshard says nothing about the usual rate of writes. */
function movesKeys({ info, earlier, migrationCount }: ServerSnapshot): boolean {
  const hasGrown = (field: string): boolean => info?.get(field) !== (earlier?.info ?? info)?.get(field)
  return Boolean(migrationCount) || ['cmdstat_migrate', 'cmdstat_restore-asking'].some(hasGrown)
}

function hasShortBacklog(primary: ServerSnapshot): boolean {
  return (numberAt(primary.info, 'repl_backlog_size') ?? Infinity) < writtenBytesPerS(primary) * SHORT_BACKLOG_S
}

function hasLowLimit(primary: ServerSnapshot): boolean {
  const limit = bufferLimitOf(primary)
  if (limit === undefined) return false
  const [bytesPerS, syncS] = [writtenBytesPerS(primary), fullSyncSeconds(primary)]
  const tinyBytes = Math.min(TINY_LIMIT_BYTES, (numberAt(primary.info, 'used_memory') ?? 0) * TINY_LIMIT_SHARE)
  return limit.hardBytes < Math.max(tinyBytes, bytesPerS * syncS) || limit.softBytes < bytesPerS * (syncS - limit.softS)
}

function problemOf({ summary, impact, raise }: (typeof CHECKS)[number], shards: readonly Shard[]): Problem | undefined {
  if (shards.length === 0) return undefined
  const primaries = shards.map(({ primary }) => toldBy(primary))
  const nodesOf = ({ primary, replicas }: Shard): ServerSnapshot[] => serversOf([primary, ...replicas])
  const steps = shards.map((shard) => raise(toldBy(shard.primary), nodesOf(shard)))
  return {
    severity: 'warning',
    nodes: addressesOf(primaries),
    summary: summary(nodeList(primaries)),
    impact,
    cause: replicationRuleMessages.sizedForLess,
    evidence: primaries.flatMap((primary) => [
      replicationRuleMessages.writeRate(
        primary.address,
        formatBytes(writtenBytesPerS(primary)),
        fullSyncSeconds(primary),
      ),
      quoteFields(primary, 'used_memory', 'repl_backlog_size', BUFFER_LIMIT),
    ]),
    remedy: [{ text: steps[0]!.text, commands: steps.flatMap(({ commands = [] }) => commands) }, KEEP_SETTINGS],
  }
}
