import { isSentinelInfo } from '../../../client/replies/info.ts'
import { SECRET_SETTING } from '../../../shared/setting-kinds.ts'
import { anyOf } from '../../../shared/text-patterns.ts'
import { numberAt } from '../../fields.ts'
import type { Fields } from '../../snapshot.ts'
import { headingIn } from '../heading.ts'
import type { Identity, Line, Output } from '../output.ts'

const FIELD = /^([A-Za-z][\w|.-]{0,100}): ?(.{0,4000})$/
const SECTION =
  /^(?:# ?\w+(?: \w+)?|Server|Clients|Memory|Persistence|Stats|Replication|CPU|Modules|\w+stats|Cluster|Keyspace|Sentinel|)$/
/** A fragment must begin with one of these, or any YAML would pass for INFO. */
const OF_INFO = anyOf(
  /^(?:redis|valkey)_(?:version|mode):|^(?:run_id|tcp_port|process_id|server_time_usec|loading|maxclients|maxmemory):/,
  /^(?:uptime|connected|blocked|used|mem|maxmemory|allocator|rdb|aof|total|instantaneous|rejected|sync|expired|evicted)_\w+:[^ ]/,
  /^(?:keyspace|latest|master|slave|replica|repl|min|sentinel|cluster|cmdstat|errorstat|client|current)_[\w|-]+:[^ ]/,
  /^role:(?:master|slave)$|^cluster_state:|^slave\d+:ip=|^master\d+:name=|^db\d+:keys=/,
)
const OF_CLUSTER_INFO =
  /^cluster_(?:state|slots_[a-z]+|known_nodes|size|current_epoch|my_epoch|stats_.*)$|^total_cluster_links/

/** INFO and CLUSTER INFO, whole or in part. A field that comes again begins the next output. */
export function readInfo(lines: readonly Line[], start: number): Output | undefined {
  const first = OF_INFO.test(lines[start]!.text) ? FIELD.exec(lines[start]!.text) : null
  if (first === null) return undefined
  const isCluster = OF_CLUSTER_INFO.test(first[1]!)
  const fields = new Map<string, string>()
  let end = start
  for (; end < lines.length; end++) {
    const { text } = lines[end]!
    const [, name, value = ''] = FIELD.exec(text) ?? []
    if (end > start && !name?.includes('_') && headingIn(text)) break
    if (SECTION.test(text)) continue
    if (name === undefined || /^\d+>/.test(value) || /^[A-Z][a-z]*$/.test(name)) break
    if (fields.has(name) && OF_INFO.test(text)) break
    // Since Valkey 9.1, CLUSTER INFO is also a section of INFO.
    const isClusterStart = name === 'cluster_state' && lines[end - 1]?.text !== '# Cluster Info'
    if (isCluster ? !name.includes('cluster') : isClusterStart) break
    if (!SECRET_SETTING.test(name) || /^(?:acl|cmdstat|errorstat|latency)_/.test(name)) fields.set(name, value)
  }
  if (fields.size === 0) return undefined
  return isCluster
    ? { kind: 'CLUSTER INFO', facts: { clusterInfo: fields }, identity: { isSentinel: false }, end }
    : { kind: 'INFO', facts: { info: withMode(fields) }, identity: identityIn(withMode(fields)), end }
}

/** The section Sentinel alone doesn't name the mode. */
function withMode(info: Fields): Fields {
  return (info.has('sentinel_masters') || info.has('master0')) && !isSentinelInfo(info)
    ? new Map([...info, ['redis_mode', 'sentinel']])
    : info
}

function identityIn(info: Fields): Identity {
  const role = info.get('role')
  return {
    runId: /^[0-9a-f]{6}/.test(info.get('run_id') ?? '') ? info.get('run_id') : undefined,
    port: numberAt(info, 'tcp_port') || undefined,
    role: role === undefined ? undefined : role === 'master' ? 'primary' : 'replica',
    isSentinel: isSentinelInfo(info) || (role === undefined ? undefined : false),
  }
}
