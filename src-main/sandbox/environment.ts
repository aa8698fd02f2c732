import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { accessIn } from './access/access.ts'
import { tlsFilesIn } from './access/tls-files.ts'
import { factsOf } from './facts.ts'
import type { Sandbox } from './sandbox.ts'

export type Environment = Readonly<Record<string, string | undefined>>

/**
 * The variables that lead a program to a sandbox that is ready. Those that don't apply are undefined, so that they replace inherited ones.
 * @param nodes where it is to connect, if not to the servers themselves
 */
export function environmentOf(sandbox: Sandbox, nodes: readonly NodeAddress[] = primariesFirst(sandbox)): Environment {
  const { name, sentinels, primaryName, password } = factsOf(sandbox)
  const files = accessIn(sandbox.folder!).tls ? tlsFilesIn(sandbox.folder!) : undefined
  const login = password === undefined ? '' : `default:${encodeURIComponent(password)}@`
  return {
    SLOTSCOPE_SANDBOX: name,
    SLOTSCOPE_NODES: nodes.map(formatAddress).join(','),
    REDIS_URL: `${files === undefined ? 'redis' : 'rediss'}://${login}${formatAddress(nodes[0]!)}`,
    SLOTSCOPE_SENTINELS: sentinels.map(formatAddress).join(',') || undefined,
    SLOTSCOPE_PRIMARY_NAME: primaryName,
    SLOTSCOPE_PASSWORD: password,
    REDISCLI_AUTH: password,
    SLOTSCOPE_TLS_CA: files?.caFile,
    SLOTSCOPE_TLS_CERT: files?.certFile,
    SLOTSCOPE_TLS_KEY: files?.keyFile,
  }
}

function primariesFirst({ snapshot }: Sandbox): NodeAddress[] {
  return snapshot.nodes
    .filter(({ role, membership }) => role !== 'sentinel' && (membership === 'member' || snapshot.mode === 'empty'))
    .sort((a, b) => Number(b.role === 'primary') - Number(a.role === 'primary'))
}
