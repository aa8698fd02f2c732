import { existsSync } from 'node:fs'
import { isServerUrl } from '../contract/server-url.ts'
import type { Side } from '../keys/compare/sides.ts'
import { placeOfProfile } from '../profiles/profile-facts.ts'
import { checkedProfile } from '../services/connection-import/checked-profile.ts'
import { connectionOfAddresses } from '../services/connection-import/url-list.ts'
import { checkGroup, checkKeyspace } from '../services/keyspace-check.ts'
import { formatAddress } from '../shared/address.ts'
import { asciiLower } from '../shared/ascii.ts'
import { AppError } from '../shared/error.ts'
import { english } from '../shared/message.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import { TopologyWatch } from '../topology/topology-watch.ts'
import { backupSide } from '../trib/backup/backup-side.ts'
import { BadTarget } from './access/bad-target.ts'
import { nameOfProfile, storeOf } from './access/saved-profile.ts'
import { openTarget, type ShellTarget, type TargetRequest } from './access/shell-target.ts'
import type { CliIo } from './io.ts'

export interface SideOperand {
  readonly role: 'SOURCE' | 'TARGET'
  readonly text: string
  readonly db: number | undefined
  readonly allowsForeignHosts: boolean | undefined
}

const HAS_PORT = /^[^/\\]*:\d+(,|$)/

/**
 * Opens a file, a folder, a saved connection, or the deployment at an address or a URL.
 * @param cleanUp gets what must be closed, also if this throws
 * @throws BadTarget, AppError
 */
export async function openSide(operand: SideOperand, cleanUp: (() => void)[], io: CliIo): Promise<Side> {
  const request = requestOf(operand, io)
  if (request === undefined) return backupSide(operand.text, operand.db)
  const { role, allowsForeignHosts } = operand
  const target = await openTarget({ ...request, allowsForeignHosts, isSecond: role === 'SOURCE' }, io)
  cleanUp.push(() => target.path.close())
  if (request.connection === undefined && (operand.db ?? target.db) !== (target.db ?? operand.db))
    throw new BadTarget(`--${asciiLower(role)}-db contradicts the URL.`)
  const db = operand.db ?? target.db
  const name = request.connection ?? english(placeOfProfile(target.profile))
  return { name, db, cluster: await connectionsTo(target, db ?? 0, cleanUp) }
}

/** @returns undefined for a path. No message repeats a URL, which may have a password. */
function requestOf({ role, text }: SideOperand, io: CliIo): TargetRequest | undefined {
  const isAddress = isServerUrl(text) || HAS_PORT.test(text)
  const isSaved = !isServerUrl(text) && storeOf(io).list().map(nameOfProfile).includes(text)
  if (existsSync(text) && (isSaved || isAddress))
    throw new BadTarget(`${role} names both a file and a connection. Write the file with ./ before it, or rename it.`)
  if (existsSync(text)) return undefined
  if (isSaved) return { seeds: [], connection: text }
  if (!isAddress) {
    const shown = /[@=]|:\/\//.test(text) ? role : `${role} '${safeLine(text)}'`
    throw new BadTarget(`${shown} is no file, folder or saved connection, and no HOST:PORT or redis:// URL.`)
  }
  try {
    const found = connectionOfAddresses(text)
    const { profile, warnings } = checkedProfile(found)
    for (const warning of warnings) io.stderr.write(`Warning: ${role}: ${safeLine(english(warning))}\n`)
    return { seeds: [], profile, password: found.secrets?.password, sentinelPassword: found.secrets?.sentinelPassword }
  } catch (error) {
    throw error instanceof AppError ? new BadTarget(`${role}: ${safeLine(error.message)}`) : error
  }
}

async function connectionsTo(target: ShellTarget, db: number, cleanUp: (() => void)[]): Promise<ClusterConnections> {
  const watch = new TopologyWatch({ ...target, allowStandalone: true })
  cleanUp.push(() => watch.stop())
  const { kind, sentinelGroups = [] } = await watch.start()
  const watched = kind === 'sentinel' ? sentinelGroups.map(({ name }) => name) : undefined
  const group = target.sentinelGroup ?? (watched?.length === 1 ? watched[0] : undefined)
  checkGroup(group, watched, formatAddress(target.seed))
  const cluster = new ClusterConnections({ ...target, watch }, { db, group })
  cleanUp.push(() => cluster.close())
  await checkKeyspace(cluster)
  // Whoever names a replica wants to know what that has.
  const isReplica = kind !== 'cluster' && cluster.destinationOf().typedReplica !== undefined
  return isReplica ? cluster.in({ db, group, fromReplica: true }) : cluster
}
