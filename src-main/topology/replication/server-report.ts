import { parseAddress, type NodeAddress } from '../../shared/address.ts'
import { parseInfoFields, isSentinelInfo } from '../../client/replies/info.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { askHello, askList, askText } from '../ask.ts'
import { historyIdsIn } from './replication-info.ts'
import { isJustStarted, NO_RUN_ID, ownRunId } from './run-id.ts'

type Fields = ReadonlyMap<string, string>

/** In the INFO of `slotscope proxy --single`, whose other fields are those of one node among several. */
export const SINGLE_ENDPOINT_FIELD = 'slotscope_single_endpoint'

/** What a server without cluster mode says of itself and its neighbours. */
export interface ServerReport {
  /** Changes with each start. Empty if the user may not run INFO. */
  readonly runId: string
  /** It has none, although it answers INFO. */
  readonly lacksRunId?: boolean
  readonly isJustStarted?: boolean
  /** Its replication id, and the one before its last promotion. */
  readonly historyIds?: readonly string[] | undefined
  readonly isSentinel: boolean
  /** Whom it copies; undefined for a primary. */
  readonly primary: NodeAddress | undefined
  /** It is a replica, but the user may not ask it for its primary. */
  readonly hidesPrimary?: boolean
  /** Whether it says that it follows its primary. */
  readonly isLinkUp: boolean
  readonly replicas: readonly { readonly address: NodeAddress; readonly isOnline: boolean }[]
}

/** Asks a server for INFO, and for ROLE or at last HELLO in case the user may not run INFO. @throws ConnectFailure */
export async function askServer(connection: NodeConnection): Promise<ServerReport> {
  const info = await askText(connection, 'INFO')
  if (info.ok) return reportOfInfo(parseInfoFields(info.text))
  // Not together with INFO: it crashes a Kvrocks 2.14 that is loading a full sync.
  const role = (await askList(connection, 'ROLE')) ?? []
  if (role.length > 0) return reportOfRole(role)
  const hello = await askHello(connection)
  return {
    runId: '',
    isSentinel: hello.mode === 'sentinel',
    primary: undefined,
    hidesPrimary: hello.role === 'replica',
    isLinkUp: true,
    replicas: [],
  }
}

/** To compare with what a sentinel says. */
export function runIdOf({ runId, lacksRunId }: ServerReport): string {
  return lacksRunId ? NO_RUN_ID : runId
}

export function reportOfInfo(info: Fields): ServerReport {
  const primary = addressOf(info.get('master_host'), info.get('master_port'))
  return {
    runId: info.get('run_id') ?? '',
    ...(ownRunId(info) === NO_RUN_ID && { lacksRunId: true }),
    ...(info.has('uptime_in_seconds') && isJustStarted(info) && { isJustStarted: true }),
    historyIds: info.has('master_replid') ? historyIdsIn(info) : undefined,
    isSentinel: isSentinelInfo(info),
    primary: info.get('role') === 'slave' ? primary : undefined,
    isLinkUp: info.get('master_link_status') !== 'down',
    replicas: replicasIn(info),
  }
}

/** `master OFFSET [[IP PORT OFFSET]…]`, `slave IP PORT STATE OFFSET` or `sentinel [NAME…]` */
export function reportOfRole([role, second, third, fourth]: readonly unknown[]): ServerReport {
  const rows = role === 'master' && Array.isArray(third) ? third : []
  return {
    runId: '',
    isSentinel: role === 'sentinel',
    primary: role === 'slave' ? addressOf(second, third) : undefined,
    isLinkUp: role !== 'slave' || fourth === 'connected',
    replicas: rows.flatMap((row: unknown) => {
      const address = Array.isArray(row) ? addressOf(row[0], row[1]) : undefined
      return address === undefined ? [] : [{ address, isOnline: true }]
    }),
  }
}

/** `slave0:ip=10.0.0.2,port=6379,state=online,…` */
function replicasIn(info: Fields): ServerReport['replicas'] {
  const rows = [...info]
    .filter(([name]) => /^slave\d+$/.test(name))
    .map(([, value]) => parseInfoFields(value.replaceAll(',', '\n').replaceAll('=', ':')))
  return rows.flatMap((row) => {
    const address = addressOf(row.get('ip'), row.get('port'))
    return address === undefined ? [] : [{ address, isOnline: row.get('state') === 'online' }]
  })
}

/** An address whose parts a server named; undefined if it has no host or no valid port. */
export function addressOf(host: unknown, port: unknown): NodeAddress | undefined {
  const address = typeof host === 'string' && host !== '' ? parseAddress(`${host}:${String(port)}`) : undefined
  return address && { host: address.host, port: address.port }
}
