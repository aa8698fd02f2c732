import { toldRunId } from '../replication/run-id.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { visibleText } from '../../shared/quoting/display-text.ts'
import { addressOf } from '../replication/server-report.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { askList, askText, fieldsOf } from '../ask.ts'
import type { SentinelOpinion } from './sentinel-data.ts'

type Fields = ReadonlyMap<string, string>

/** What one sentinel says. */
export interface SentinelReport {
  /** Empty before Redis 6.2, which has no SENTINEL MYID. */
  readonly sentinelId: string
  readonly groups: readonly GroupReport[]
}

/** What one sentinel says of one primary and of those around it. */
export interface GroupReport {
  readonly name: string
  readonly quorum: number
  readonly downAfterMs: number
  readonly failoverTimeoutMs: number
  readonly isPartlyKnown?: true | undefined
  readonly primary: WatchedServer
  readonly promoted?: NodeAddress | undefined
  readonly replicas: readonly WatchedServer[]
  readonly others: readonly OtherSentinel[]
  readonly opinion: SentinelOpinion
}

/** What sentinels say of one server. */
export interface WatchedServer {
  readonly address: NodeAddress
  /** As the sentinel last read it; empty until it has. */
  readonly runId?: string | undefined
  /** Whom it copies; undefined for a primary. */
  readonly primary: NodeAddress | undefined
  /** SDOWN: a sentinel gets no answer from it. */
  readonly isSuspected: boolean
  /** ODOWN: enough sentinels say so. */
  readonly isDown: boolean
  readonly isConnected: boolean
  /** The user may not ask for them. */
  readonly hasUnlistedReplicas?: true | undefined
  /** Not connected, and not because the sentinel has only just learnt of it. */
  readonly isLost?: boolean | undefined
}

export interface OtherSentinel {
  readonly sentinelId: string
  readonly address: NodeAddress
}

/** More than any sentinel watches in practice. Limits what a hostile server can make us read. */
const MAX_GROUPS = 256
const CONNECTS_WITHIN_MS = 1000

/**
 * Asks a sentinel for everything that it tells this user. Begins with the words that all versions understand: MASTERS and SLAVES.
 * @param wantedName the group that the user named, for a sentinel that doesn't list its groups
 * @throws ConnectFailure
 */
export async function askSentinel(connection: NodeConnection, wantedName?: string): Promise<SentinelReport> {
  const [id, listed] = await Promise.all([
    askText(connection, 'SENTINEL', 'MYID'),
    askList(connection, 'SENTINEL', 'MASTERS'),
  ])
  const masters =
    listed ??
    (await Promise.all((await groupNames(connection, wantedName)).map((name) => masterNamed(name, connection))))
  const groups = await Promise.all(masters.slice(0, MAX_GROUPS).map((master) => groupOf(fieldsOf(master), connection)))
  return { sentinelId: id.ok ? visibleText(id.text) : '', groups: groups.filter((group) => group !== undefined) }
}

/** INFO and ROLE name the groups too. */
async function groupNames(connection: NodeConnection, wantedName: string | undefined): Promise<string[]> {
  const [info, [, inRole] = []] = await Promise.all([
    askText(connection, 'INFO', 'sentinel'),
    askList(connection, 'ROLE'),
  ])
  const inInfo = [...(info.ok ? info.text : '').matchAll(/^master\d+:name=(.+),status=/gm)].map(([, name]) => name!)
  return [
    ...new Set([
      ...(wantedName === undefined ? [] : [wantedName]),
      ...inInfo,
      ...(Array.isArray(inRole) ? inRole.map(String) : []),
    ]),
  ].slice(0, MAX_GROUPS)
}

/** A row as in SENTINEL MASTERS. Client libraries need no more than its address, so that may be all that the user gets. */
async function masterNamed(name: string, connection: NodeConnection): Promise<readonly unknown[]> {
  const row = await askList(connection, 'SENTINEL', 'MASTER', name)
  if (row !== undefined) return row
  const [ip = '', port] = (await askList(connection, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name)) ?? []
  return ['name', name, 'ip', ip, 'port', port]
}

async function groupOf(master: Fields, connection: NodeConnection): Promise<GroupReport | undefined> {
  const name = master.get('name')
  const primary = watchedIn(master, undefined)
  if (name === undefined || primary === undefined) return undefined
  const [slaves, sentinels] = await Promise.all([
    askList(connection, 'SENTINEL', 'SLAVES', name),
    askList(connection, 'SENTINEL', 'SENTINELS', name),
  ])
  const replicas = slaves ?? (await askList(connection, 'SENTINEL', 'REPLICAS', name))
  const others = (sentinels ?? []).map(fieldsOf)
  const promoted =
    master.get('failover-state') === 'reconf_slaves'
      ? replicas?.map(fieldsOf).find((replica) => flagsOf(replica).has('promoted'))
      : undefined
  const promotedAt = promoted && addressOf(promoted.get('ip'), promoted.get('port'))
  return {
    name: visibleText(name),
    quorum: countIn(master, 'quorum'),
    downAfterMs: countIn(master, 'down-after-milliseconds'),
    failoverTimeoutMs: countIn(master, 'failover-timeout'),
    isPartlyKnown: !master.has('flags') || sentinels === undefined || undefined,
    primary: replicas === undefined ? { ...primary, hasUnlistedReplicas: true } : primary,
    promoted: promotedAt,
    replicas: (replicas ?? []).flatMap((replica) => watchedIn(fieldsOf(replica), primary.address) ?? []),
    others: others.flatMap((other) => otherIn(other) ?? []),
    opinion: {
      primary: visibleText(formatAddress(primary.address)),
      isSuspected: primary.isSuspected,
      isDown: primary.isDown,
      isFailingOver: flagsOf(master).has('failover_in_progress'),
      promoted: promotedAt && visibleText(formatAddress(promotedAt)),
      configEpoch: countIn(master, 'config-epoch'),
      othersKnown: others.length,
      agreeingIds: others.filter((other) => flagsOf(other).has('master_down')).map(idIn),
    },
  }
}

export function watchedIn(fields: Fields, primary: NodeAddress | undefined): WatchedServer | undefined {
  const address = addressOf(fields.get('ip'), fields.get('port'))
  const flags = flagsOf(fields)
  return (
    address && {
      address,
      runId: toldRunId(fields),
      primary,
      isSuspected: flags.has('s_down'),
      isDown: flags.has('o_down'),
      isConnected: !flags.has('disconnected'),
      isLost: (flags.has('disconnected') && countIn(fields, 'role-reported-time') > CONNECTS_WITHIN_MS) || undefined,
    }
  )
}

function otherIn(fields: Fields): OtherSentinel | undefined {
  const address = addressOf(fields.get('ip'), fields.get('port'))
  return address && { sentinelId: idIn(fields), address }
}

function idIn(fields: Fields): string {
  return visibleText(fields.get('runid') ?? '')
}

function flagsOf(fields: Fields): ReadonlySet<string> {
  return new Set((fields.get('flags') ?? '').split(','))
}

function countIn(fields: Fields, name: string): number {
  const text = fields.get(name) ?? ''
  return /^\d{1,15}$/.test(text) ? Number(text) : 0
}
