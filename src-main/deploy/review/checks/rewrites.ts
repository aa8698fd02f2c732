import { isIP } from 'node:net'
import { asciiLower } from '../../../shared/ascii.ts'
import { type Deployment, isStandIn, sentinelOption, type Server, valueOf } from '../deployment.ts'
import { isBefore } from '../settings/versions.ts'
import { isUnknown } from '../unknown.ts'
import { isAddressOf } from './reach.ts'

/* A sentinel rewrites its configuration file when it starts, and those of its servers at a failover. The next start reads the result. */

/** All settings are written into the main file. Those that may not be given twice then clash with their lines in included files and arguments. */
export function checkRewrite(
  { findings }: Deployment,
  { name, rereadsRewrite, setOutside, isSentinel, version }: Server,
): void {
  if (!rereadsRewrite) return
  if (isSentinel && setOutside.has('sentinel monitor')) findings.add('rewrite-repeats', [name], 'sentinel monitor')
  if (setOutside.has('user') && !isBefore(version, 700)) findings.add('rewrite-repeats', [name], 'user')
  if (setOutside.has('loadmodule')) findings.add('unread-part', [name], 'loadmodule + CONFIG REWRITE')
}

/** A script that asks for the primary at each start gives an address that is not known. */
export function checkRolesKept({ findings }: Deployment, group: readonly Server[]): void {
  if (group.some((server) => !server.isWhole || isUnknown(valueOf(server, 'replicaof') ?? ''))) return
  for (const { name, keepsRole } of group) if (!keepsRole) findings.add('roles-not-kept', [name])
}

/**
 * Sentinel keeps IP addresses unless it announces host names. It knows a replica, and so the old primary after a failover, by what that announces.
 * @param host of the primary, as the sentinel is given it
 */
export function checkWatchedAddresses(
  { findings }: Deployment,
  sentinel: Server,
  host: string,
  [primary, ...replicas]: readonly [Server, ...Server[]],
): void {
  if (!sentinel.keepsRole || !sentinel.isWhole) return
  const keepsNames = ['resolve-hostnames', 'announce-hostnames'].every(
    (option) => asciiLower(sentinelOption(sentinel, option)?.[0] ?? 'no') !== 'no',
  )
  const moves = ({ place }: Server, address: string): boolean =>
    place.kind !== 'host' && isStandIn(place.ip) && isAddressOf(place, address) && (isIP(address) !== 0 || !keepsNames)
  const announcing = replicas.length === 0 ? [] : [primary, ...replicas].filter(({ isWhole }) => isWhole)
  const moving = [
    ...(moves(primary, host) ? [primary] : []),
    ...announcing.filter((server) => moves(server, valueOf(server, 'replica-announce-ip') ?? server.place.ip)),
  ]
  for (const { name } of moving) findings.add('watched-addresses-not-kept', [name])
}
