import type { Deployment } from '../deployment.ts'
import type { RemedyStep } from '../finding.ts'

const PROMOTION = /^(REPLICAOF NO ONE|CLUSTER FAILOVER)/
const PRIORITY = /^CONFIG SET replica-priority [^0]/
const HARMLESS =
  /^(CLUSTER (NODES|LINKS)|CONFIG SET (replica-priority 0|master(user|auth) no-sync|cluster-replica-no-failover yes))$/
const PROTECTION =
  /^CONFIG SET (replica-priority 0|master(user|auth) no-sync|(cluster-replica-no-failover|replica-ignore-disk-write-errors) yes)$/
const SAVE = /^(BG)?SAVE/
const PERSISTENCE = /^CONFIG SET (appendonly yes|save .)/
const SENTINEL_FAILOVER = /^SENTINEL FAILOVER/

export function persistedBy(step: RemedyStep): string[] {
  return nodesSent(PERSISTENCE, step)
}

export function forcesFailover(step: RemedyStep): boolean {
  return [PROMOTION, SENTINEL_FAILOVER].some((command) => nodesSent(command, step).length > 0)
}

export function allowsElection(step: RemedyStep): boolean {
  return [PRIORITY, /^CONFIG SET cluster-replica-no-failover no/].some((command) => nodesSent(command, step).length > 0)
}

export function changesTopology(step: RemedyStep): boolean {
  return step.plan !== undefined || nodesSent(/^(CLUSTER (?!NODES|LINKS)|CONFIG SET cluster-announce)/, step).length > 0
}

/** Since Redis 7.2 a node also saves a change of its own flags. */
export function writesNodesFile(step: RemedyStep): boolean {
  return changesTopology(step) || nodesSent(/^CONFIG SET cluster-/, step).length > 0
}

export function isRejoin({ plan }: RemedyStep): boolean {
  return plan?.kind === 'fix' && plan.nodes !== undefined
}

/** It prevents a loss that could happen while the backup is made. */
export function isUrgent(step: RemedyStep): boolean {
  return nodesSent(PROTECTION, step).length > 0
}

export function savedBy(step: RemedyStep): string[] {
  return nodesSent(SAVE, step)
}

export function promotedBy(step: RemedyStep, { members }: Deployment): string[] {
  const planned = step.plan?.kind === 'failover' ? members.get(step.plan.nodeId) : undefined
  const hasLostPrimary = (node: string): boolean => members.get(members.get(node)?.primaryId ?? '')?.isDown === true
  return planned
    ? [planned.address]
    : [...nodesSent(PROMOTION, step), ...nodesSent(PRIORITY, step).filter(hasLostPrimary)]
}

/** To read, or to bar a replica from elections, is always safe. Any other command may bring a link up or start a failover. */
export function mayChangeCopies(step: RemedyStep): boolean {
  return step.plan !== undefined || nodesSent(HARMLESS, step).length < (step.commands?.length ?? 0)
}

function nodesSent(command: RegExp, { commands = [] }: RemedyStep): string[] {
  return commands.filter(({ args }) => command.test(args.join(' '))).map(({ node }) => node)
}
