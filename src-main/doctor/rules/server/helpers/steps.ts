import type { NodeCommand, RemedyStep } from '../../../finding.ts'
import { serverRuleMessages } from '../../../messages/server.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { addressesOf } from './servers.ts'

export const MB = 1024 * 1024

type Node = Pick<ServerSnapshot, 'address'>

export function commandAt(nodes: readonly Node[], ...args: string[]): NodeCommand[] {
  return addressesOf(nodes).map((node) => ({ node, args }))
}

export function configSet(nodes: readonly Node[], name: string, value: string): NodeCommand[] {
  return commandAt(nodes, 'CONFIG', 'SET', name, value)
}

/** They keep replicas from being promoted by an election or by sentinels. */
export function barCommands(replicas: readonly Node[], isCluster: boolean): NodeCommand[] {
  return isCluster
    ? configSet(replicas, 'cluster-replica-no-failover', 'yes')
    : configSet(replicas, 'replica-priority', '0')
}

/**
 * Follows CONFIG SET. It has no CONFIG REWRITE, whose effect depends on a file and a command line that the doctor cannot see: it can keep
 * a server from starting, expose passwords, and pin the default user against later edits of `requirepass`.
 */
export const KEEP_SETTINGS: RemedyStep = { text: serverRuleMessages.keepSettings }

/** A size as settings take it, rounded up. */
export function megabytes(sizeBytes: number): string {
  return `${Math.ceil(sizeBytes / MB)}mb`
}
