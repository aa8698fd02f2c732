import type { Message } from '../../shared/message.ts'
import type { DeploymentKind, Shard } from '../deployment.ts'
import type { RemedyStep, Severity } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { nodeList } from '../rules/server/helpers/node-list.ts'
import { configSet } from '../rules/server/helpers/steps.ts'
import type { ServerSnapshot } from '../snapshot.ts'
import { forcesFailover } from './step-effects.ts'

const [MIN_REPLICAS, MAX_LAG] = ['min-replicas-to-write', 'min-replicas-max-lag']
const BLOCKING = '99'

/** Surrounds a forced promotion whose old primary still runs. What that one acknowledges after its last save would be nowhere. */
export function keepingLastWrites(promotion: RemedyStep, primary: ServerSnapshot): RemedyStep[] {
  const { address, config } = primary
  // A lag of 0 turns the other setting off.
  const names = config?.get(MAX_LAG) === '0' ? [MIN_REPLICAS, MAX_LAG] : [MIN_REPLICAS]
  const refuse = names.flatMap((name) => configSet([primary], name, BLOCKING))
  const allow = names.flatMap((name) => {
    const value = config?.get(name) ?? BLOCKING
    return configSet([primary], name, value === BLOCKING ? '<former-value>' : value)
  })
  return [
    { text: doctorMessages.stillTakesWrites(address), needsDecision: true },
    { text: doctorMessages.refuseWrites(address), commands: refuse },
    promotion,
    { text: doctorMessages.allowWrites(address), commands: allow },
  ].map((step) => ({ ...step, isFallback: promotion.isFallback }))
}

/** Unlike `trib`, a bare command does not look whether the primary has come back and taken writes since the diagnosis. */
export function beforeForcedCommand(step: RemedyStep): RemedyStep[] {
  return forcesFailover(step)
    ? [{ text: doctorMessages.checkStillDown, needsDecision: true, isFallback: step.isFallback }]
    : []
}

/** Any repair of the sentinels can complete a quorum, and they do not stop the writes at a primary that they replace. */
export function beforeSentinelRepair(shards: readonly Shard[]): RemedyStep[] {
  const doubted = shards
    .map(({ primary }) => primary)
    .filter(({ flagged, server }) => flagged && server?.info?.get('role') === 'master')
  return doubted.length === 0
    ? []
    : [{ text: doctorMessages.mayReplaceRunning(nodeList(doubted)), needsDecision: true }]
}

/** On the minority side of a partition, the refusal of writes is all that keeps them from being lost. */
export function beforeReopening(shards: readonly Shard[]): RemedyStep[] {
  const unheard = shards.flatMap(({ replicas }) => replicas).filter(({ server }) => !server?.info)
  return unheard.length === 0 ? [] : [{ text: doctorMessages.mayBeReplaced(nodeList(unheard)), needsDecision: true }]
}

/** For the failovers that a remedy asks for only in words. A cluster pauses writes during a planned one. */
export function failoverCautions(kind: DeploymentKind, severity: Severity): Message[] {
  if (kind !== 'cluster') return [doctorMessages.stopWritesForFailover]
  return severity === 'error' ? [doctorMessages.lacksLaterWrites] : []
}
