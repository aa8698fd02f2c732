import type { Bytes } from '../../../shared/bytes.ts'
import type { ServerRole } from './instance.ts'

/** What a sentinel reads from a server's INFO. A fact that INFO doesn't give is undefined. */
export interface InfoFacts {
  readonly runId: Bytes | undefined
  readonly role: ServerRole | undefined
  /** The replicas that a primary lists. */
  readonly replicas: readonly { readonly host: Bytes; readonly port: number }[]
  /** 0 while the link is up, negative if it never was. */
  readonly primaryLinkDownMs: number
  readonly primaryHost: Bytes | undefined
  readonly primaryPort: number | undefined
  readonly isPrimaryLinkUp: boolean | undefined
  readonly priority: number | undefined
  readonly offset: bigint | undefined
  readonly isAnnounced: boolean | undefined
}

/** `ip=127.0.0.1,port=7001,…` since Redis 2.8, `127.0.0.1,7001,online` before. */
const REPLICA = /^(?:.*ip=([^,]*),(?:.*,)?port=(\d+)|([^,=]+),(\d+),)/

/** Reads INFO's `name:value` lines (sentinelRefreshInstanceInfo). */
export function readInfo(text: Bytes): InfoFacts {
  const fields = new Map<Bytes, Bytes>()
  const replicas: { host: Bytes; port: number }[] = []
  for (const line of text.split('\r\n')) {
    const colon = line.indexOf(':')
    if (colon < 0) continue
    const [name, value] = [line.slice(0, colon), line.slice(colon + 1)]
    const replica = /^slave\d+$/.test(name) ? REPLICA.exec(value) : null
    if (replica !== null) replicas.push({ host: (replica[1] ?? replica[3])!, port: Number(replica[2] ?? replica[4]) })
    fields.set(name, value)
  }
  const role = fields.get('role')
  const integer = (name: Bytes): number | undefined =>
    /^-?\d+$/.test(fields.get(name) ?? '') ? Number(fields.get(name)) : undefined
  const linkStatus = fields.get('master_link_status')
  return {
    runId: /^[0-9a-f]{40}/i.exec(fields.get('run_id') ?? '')?.[0],
    role: role === 'master' || role === 'slave' ? role : undefined,
    replicas,
    primaryLinkDownMs: (integer('master_link_down_since_seconds') ?? 0) * 1000,
    primaryHost: fields.get('master_host'),
    primaryPort: integer('master_port'),
    isPrimaryLinkUp: linkStatus === undefined ? undefined : linkStatus === 'up',
    priority: integer('slave_priority'),
    offset: /^\d+$/.test(fields.get('slave_repl_offset') ?? '') ? BigInt(fields.get('slave_repl_offset')!) : undefined,
    isAnnounced: integer('replica_announced') === undefined ? undefined : integer('replica_announced') !== 0,
  }
}
