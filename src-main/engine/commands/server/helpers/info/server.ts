import { arch, release, type as systemName } from 'node:os'
import { REDIS_VERSION } from '../../../../version.ts'
import { modeOf } from '../../../../node-mode.ts'
import type { CommandContext } from '../../../context.ts'

const SECONDS_A_DAY = 86400
/** Redis's LRU clock has 24 bits, in seconds. */
const LRU_CLOCK_MASK = 0xffffff

export function serverLines({ node }: CommandContext): readonly string[] {
  const nowMs = node.clock.nowMs()
  const uptimeSeconds = Math.max(0, Math.floor((nowMs - node.startedAtMs) / 1000))
  const shutdownLeftMs = node.orderlyShutdown.remainingMs
  const hz = node.config.get('hz')
  return [
    `redis_version:${REDIS_VERSION}`,
    'redis_git_sha1:00000000',
    'redis_git_dirty:0',
    'redis_build_id:0',
    'server_name:slotscope',
    `redis_mode:${modeOf(node)}`,
    `os:${systemName()} ${release()} ${arch()}`,
    'arch_bits:64',
    `monotonic_clock:performance.now`,
    `multiplexing_api:libuv`,
    `node_version:${process.versions.node}`,
    `process_id:${process.pid}`,
    `process_supervised:${node.supervisor ?? 'no'}`,
    `run_id:${node.runId}`,
    `tcp_port:${node.port}`,
    `server_time_usec:${Math.floor(nowMs * 1000)}`,
    `uptime_in_seconds:${uptimeSeconds}`,
    `uptime_in_days:${Math.floor(uptimeSeconds / SECONDS_A_DAY)}`,
    `hz:${hz}`,
    `configured_hz:${hz}`,
    `lru_clock:${Math.floor(nowMs / 1000) & LRU_CLOCK_MASK}`,
    `executable:${process.execPath}`,
    `config_file:${node.config.configFile ?? ''}`,
    'io_threads_active:0',
    ...(shutdownLeftMs === undefined ? [] : [`shutdown_in_milliseconds:${shutdownLeftMs}`]),
    ...listenerLines(node),
  ]
}

/** Each kind of listener has its fixed number (getListensInfoString). */
function listenerLines({ config }: CommandContext['node']): readonly string[] {
  const binds = config
    .get('bind')
    .split(' ')
    .map((address) => `bind=${address}`)
    .join(',')
  const [port, path, tlsPort] = [config.integer('port'), config.get('unixsocket'), config.integer('tls-port')]
  return [
    ...(port === 0 ? [] : [`listener0:name=tcp,${binds},port=${port}`]),
    ...(path === '' ? [] : [`listener1:name=unix,bind=${path}`]),
    ...(tlsPort === 0 ? [] : [`listener2:name=tls,${binds},port=${tlsPort}`]),
  ]
}

/** CPU time of the whole process, which may run other nodes, too. */
export function cpuLines(): readonly string[] {
  const { user, system } = process.cpuUsage()
  const thread = process.threadCpuUsage()
  const seconds = (microseconds: number): string => (microseconds / 1e6).toFixed(6)
  return [
    `used_cpu_sys:${seconds(system)}`,
    `used_cpu_user:${seconds(user)}`,
    'used_cpu_sys_children:0.000000',
    'used_cpu_user_children:0.000000',
    `used_cpu_sys_main_thread:${seconds(thread.system)}`,
    `used_cpu_user_main_thread:${seconds(thread.user)}`,
  ]
}
