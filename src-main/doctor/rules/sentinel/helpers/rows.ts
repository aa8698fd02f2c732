import { isIP } from 'node:net'
import { numberAt, quoteFields } from '../../../fields.ts'
import { addressIn } from '../../../replication-members.ts'
import type { Fields, MonitoredGroup, ServerSnapshot } from '../../../snapshot.ts'

/** Five of a sentinel's pings. */
const RECENT_REPLY_MS = 5000
/** Several pings in a row. The flag s_down comes only after down-after-milliseconds. */
const REPEATED_ERRORS_MS = 3000
/** Three rounds of INFO. */
const INFO_VALIDITY_MS = 30_000
/** Sentinels make a former primary a replica within 8 s and one round of INFO, which is 10 s. */
export const CONVERSION_MS = 30_000

export function rowsOf({ primary, replicas, sentinels }: MonitoredGroup): Fields[] {
  return [primary, ...replicas, ...sentinels]
}

export function hasFlag(row: Fields, flag: string): boolean {
  return row.get('flags')?.split(',').includes(flag) ?? false
}

export function isDown(row: Fields): boolean {
  return hasFlag(row, 's_down')
}

export function isLinked(row: Fields): boolean {
  return !isDown(row) && !hasFlag(row, 'disconnected')
}

export function hasHostName(row: Fields): boolean {
  const host = row.get('ip') ?? ''
  return /^[a-z]/i.test(host) && isIP(host) === 0
}

/** Sentinels resolve a host name before they compare addresses, and we cannot. */
export function differsByIp(row: Fields, other: Fields): boolean {
  return [row, other].every((each) => isIP(each.get('ip') ?? '') !== 0) && addressIn(row) !== addressIn(other)
}

/** Undefined unless the list is known to be whole. */
export function monitoredNames({ groups, isPasted, refused }: ServerSnapshot): string[] | undefined {
  if (isPasted || refused?.includes('SENTINEL MASTERS')) return undefined
  return groups?.map(({ primary }) => primary.get('name') ?? '')
}

/** The node replies to PING, but not with PONG. The two ages are read one after the other, so equal ones can differ a little. */
export function getsErrors(row: Fields): boolean {
  const replyAgeMs = numberAt(row, 'last-ping-reply') ?? Infinity
  const failingMs = (numberAt(row, 'last-ok-ping-reply') ?? 0) - replyAgeMs
  return replyAgeMs < RECENT_REPLY_MS && failingMs > (isDown(row) ? 500 : REPEATED_ERRORS_MS)
}

/** A sentinel promotes no replica at which it cannot subscribe, or whose INFO is old (sentinelSelectSlave). */
export function lacksRights(replica: Fields, server: ServerSnapshot | undefined): boolean {
  const answers = !isDown(replica) && (numberAt(replica, 'last-ok-ping-reply') ?? Infinity) < RECENT_REPLY_MS
  const isUnwatched = hasFlag(replica, 'disconnected') || (numberAt(replica, 'info-refresh') ?? 0) > INFO_VALIDITY_MS
  return answers && isUnwatched && server?.info?.has('errorstat_NOPERM') === true
}

/** For how long a replica has told the sentinel that it is a primary. */
export function claimsPrimaryForMs(replica: Fields): number | undefined {
  return isLinked(replica) && replica.get('role-reported') === 'master'
    ? numberAt(replica, 'role-reported-time')
    : undefined
}

/** Why sentinelSelectSlave in sentinel.c passes over a replica. */
export function obstacleOf(replica: Fields, primary: Fields): 'unreachable' | 'stale' | 'priority' | undefined {
  const allowedMs =
    (numberAt(primary, 's-down-time') ?? Infinity) + 10 * (numberAt(primary, 'down-after-milliseconds') ?? Infinity)
  if (!isLinked(replica)) return 'unreachable'
  if ((numberAt(replica, 'master-link-down-time') ?? 0) > allowedMs) return 'stale'
  return replica.get('slave-priority') === '0' ? 'priority' : undefined
}

/** A line of evidence: what a sentinel says of a node. */
export function quoteRow(sentinel: { readonly address: string }, row: Fields, ...names: string[]): string {
  const about = row.has('ip') ? addressIn(row) : row.get('name')
  return quoteFields({ address: `${sentinel.address} → ${about}`, info: row }, 'flags', ...names)
}
