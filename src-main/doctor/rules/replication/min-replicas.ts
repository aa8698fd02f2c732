import { UNREACHABLE_COUNT } from '../../../trib/import/live/source-lock.ts'
import { settingsBeforeBlock } from '../../../trib/switchover/write-block.ts'
import type { Deployment } from '../../deployment.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { isReplyingWith } from '../server/helpers/counters.ts'
import { beforeWrites } from '../server/helpers/disk-errors.ts'
import { dataServers, isReplica } from '../server/helpers/servers.ts'
import { configSet } from '../server/helpers/steps.ts'

const SETTING = 'min-replicas-to-write'
/** INFO has it only while the setting is in force. */
const GOOD_COUNT = 'min_slaves_good_slaves'

export const minReplicas: Rule = {
  name: 'min-replicas',
  reference: {
    finds:
      'A primary that refuses writes with NOREPLICAS, because fewer replicas keep up than `min-replicas-to-write` asks for.',
    remedy: 'Bring back or add replicas. Failing that, lower the setting.',
  },
  needs: ['INFO', 'CONFIG GET'],
  check: (deployment) => dataServers(deployment).flatMap((server) => problemAt(server, deployment) ?? []),
}

/** Whether a primary refuses writes for that. */
export function lacksReplicas(server: ServerSnapshot): boolean {
  const [goodCount, neededCount] = [numberAt(server.info, GOOD_COUNT), numberAt(server.config, SETTING)]
  if (goodCount === undefined || isReplica(server)) return false
  return neededCount === undefined ? goodCount === 0 || isReplyingWith(server, 'NOREPLICAS') : goodCount < neededCount
}

function problemAt(server: ServerSnapshot, deployment: Deployment): Problem | undefined {
  if (!lacksReplicas(server)) return undefined
  const goodCount = numberAt(server.info, GOOD_COUNT)!
  const former = settingsBeforeBlock(numberAt(server.config, SETTING) ?? 0)
  return {
    severity: 'error',
    nodes: [server.address],
    mark: 'refuses-writes',
    summary: replicationRuleMessages.tooFewReplicas(server.address),
    impact: replicationRuleMessages.noReplicasError,
    cause: former ? replicationRuleMessages.blockedBySwitchover : replicationRuleMessages.fewerThanSetting(goodCount),
    evidence: [quoteFields(server, GOOD_COUNT, SETTING, 'min-replicas-max-lag', 'errorstat_NOREPLICAS')],
    remedy: former ? afterSwitchover(server, former) : restoreWrites(server, goodCount, deployment),
  }
}

function afterSwitchover(server: ServerSnapshot, former: readonly (readonly [string, string])[]): RemedyStep[] {
  const commands = former.flatMap(([name, value]) => configSet([server], name, value))
  return [
    { text: replicationRuleMessages.finishSwitchover, needsDecision: true },
    { text: replicationRuleMessages.liftBlock, commands, isFallback: true },
  ]
}

function restoreWrites(server: ServerSnapshot, goodCount: number, deployment: Deployment): RemedyStep[] {
  if ((numberAt(server.config, SETTING) ?? 0) >= Number(UNREACHABLE_COUNT))
    return [{ text: replicationRuleMessages.lockedByImport }]
  return [
    ...beforeWrites(server, deployment),
    { text: replicationRuleMessages.bringReplicas, startsServer: true },
    { text: replicationRuleMessages.excludeSuccessor, needsDecision: true, isFallback: true },
    {
      text: replicationRuleMessages.lowerMinReplicas,
      commands: configSet([server], SETTING, String(goodCount)),
      isFallback: true,
    },
  ]
}
