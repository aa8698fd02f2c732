import { joinMessages } from '../../../../shared/message.ts'
import type { NodeCommand, RemedyStep } from '../../../finding.ts'
import { serverRuleMessages } from '../../../messages/server.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { addressesOf, hasLostDirectory } from './servers.ts'

export const MB = 1024 * 1024

type Node = Pick<ServerSnapshot, 'address' | 'info' | 'config' | 'modules' | 'users'>

/** They are part of the server, and not loaded by an option. */
const BUILT_IN_MODULES = new Set(['lua', 'vectorset'])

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

/** Follows CONFIG SET. A server that was started without a file refuses CONFIG REWRITE, and one without its directory would drop `dir` from the file. */
export function keepSettings(nodes: readonly Node[]): RemedyStep {
  const withFile = nodes.filter((node) => node.info?.get('config_file') && !hasLostDirectory(node))
  if (withFile.length === 0 || withFile.some(mayRepeatOptions)) return { text: serverRuleMessages.keepSettings }
  return {
    text: withFile.some(mayHavePassword)
      ? joinMessages([serverRuleMessages.rewriteSettings, serverRuleMessages.rewriteAffectsPasswords])
      : serverRuleMessages.rewriteSettings,
    commands: commandAt(withFile, 'CONFIG', 'REWRITE'),
  }
}

/** A rewrite copies `--loadmodule` and `--user` from the command line into the file, and a server that gets them twice does not start. */
function mayRepeatOptions({ modules, users, config }: Node): boolean {
  const hasOwnUsers = (users?.size ?? 0) > 1 && !config?.get('aclfile')
  return hasOwnUsers || [...(modules?.keys() ?? [])].some((name) => !BUILT_IN_MODULES.has(name))
}

function mayHavePassword({ config }: Node): boolean {
  return config === undefined || ['requirepass', 'masterauth'].some((name) => config.get(name))
}

/** A size as settings take it, rounded up. */
export function megabytes(sizeBytes: number): string {
  return `${Math.ceil(sizeBytes / MB)}mb`
}
