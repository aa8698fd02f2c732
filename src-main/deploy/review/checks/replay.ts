import { type Deployment, isOn, type Server, valueOf } from '../deployment.ts'
import { isBefore } from '../settings/versions.ts'
import { hasAllCommands } from './logins.ts'

/* A server runs its append-only file, and a replica the stream of its primary, like the commands of a client. */

/** Commands that a server never writes in place of another, as it writes DEL for a key that expires, or SREM for SPOP. */
const NEVER_EMITTED =
  / (acl|bgrewriteaof|bgsave|client|config|debug|eval|evalsha|failover|flushall|flushdb|keys|lastsave|latency|memory|migrate|module|monitor|save|scan|shutdown|slowlog|swapdb|sync)$/
/** These are listed with their lines. */
const LISTED = / (cluster|psync|replconf|info|ping|replicaof|slaveof)$/
/** The first versions that are known to load transactions whatever the user default may do. */
const LOADS_WITHOUT_RIGHTS = { redis: 806, valkey: 901 } as const

export function checkReplay({ findings, servers }: Deployment, server: Server): void {
  const appends = isOn(server, 'appendonly')
  if (server.isSentinel || (!appends && servers.length === 1)) return
  for (const name of server.directives.keys())
    if (name.startsWith('rename-command ') && !NEVER_EMITTED.test(name) && !LISTED.test(name))
      findings.add('unread-part', [server.name], name)
  const { version } = server
  if (
    appends &&
    (version === undefined || version.number < LOADS_WITHOUT_RIGHTS[version.server]) &&
    isDefaultLimited(server)
  )
    findings.add('default-cannot-load', [server.name])
}

function isDefaultLimited(server: Server): boolean {
  const written = server.users?.findLast(([name]) => name === 'default')?.slice(1)
  if (written === undefined) return false
  // Before Redis 7, a line of redis.conf adds to the rights that the user has.
  const rules =
    isBefore(server.version, 700) && valueOf(server, 'aclfile') === undefined ? ['~*', '+@all', ...written] : written
  return (
    !hasAllCommands(rules) ||
    !/^(allkeys|(%RW)?~\*)$/i.test(rules.findLast((rule) => /^(allkeys|(%RW)?~\*|resetkeys|reset)$/i.test(rule)) ?? '')
  )
}
