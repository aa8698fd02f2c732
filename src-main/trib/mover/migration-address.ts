import { isIP } from 'node:net'
import type { Credentials } from '../../client/credentials.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { moveMessages } from '../messages/move.ts'
import type { TribNode } from '../trib-node.ts'
import { refuseOtherRoute } from './route-probe.ts'

/** MIGRATE takes AUTH since 4.0.7, and AUTH2 with a user name since 6.0. */
const AUTH_SINCE = 4_000_007
const AUTH2_SINCE = 6_000_000
const LOOPBACK = /^(127\.|::1$)/
const WILDCARD = /^[0.:]+$/

/**
 * The address at which a source reaches a target with MIGRATE: the host as the source knows it, and the port that it will connect to.
 * Whether that is the TLS port depends on the source's own `tls-cluster`, while CLUSTER NODES shows the port that suits the connection on
 * which it is asked.
 * @throws TribRefusal before anything has changed, ConnectFailure
 */
export async function migrationAddress(
  source: TribNode,
  target: TribNode,
  targetId: string,
  credentials?: Credentials,
): Promise<NodeAddress> {
  const known = (await source.view()).lines.find(({ nodeId }) => nodeId === targetId)
  if (known === undefined) throw new TribRefusal('MOVE_FAILED', [moveMessages.targetUnknown(source.name, target.name)])
  const listed = known.address.host === '' ? target.address : known.address
  const { host = listed.host, isCertain } = await innerHost(target)
  const address = { host, port: (await portFor(source, target)) ?? listed.port }
  if (!isCertain) await refuseOtherRoute(source, target, address, credentials)
  return address
}

/** The host that nodes use among themselves, if it is not the listed one. Valkey 8 and later may list another one for clients, and then never tell this one. */
async function innerHost(
  target: TribNode,
): Promise<{ readonly host?: string | undefined; readonly isCertain: boolean }> {
  const outer = await Promise.all(
    ['cluster-announce-client-ipv4', 'cluster-announce-client-ipv6'].map((name) => settingOf(target, name)),
  )
  if (outer.every((host) => host === '')) return { isCertain: true }
  if (outer.every((host) => host === undefined))
    return { isCertain: (await serverFacts(target)).release?.startsWith('Valkey') === false }
  const [announced = '', bound = ''] = await Promise.all(
    ['cluster-announce-ip', 'bind'].map((name) => settingOf(target, name)),
  )
  return isIP(announced) === 0 ? { host: boundHost(bound), isCertain: false } : { host: announced, isCertain: true }
}

/** A wildcard would lead the source to its own machine, and so would loopback, unless the target listens nowhere else. */
function boundHost(bind: string): string | undefined {
  const hosts = bind.split(' ').map((host) => host.replace(/^-/, ''))
  const host = hosts.find((one) => !LOOPBACK.test(one)) ?? hosts[0]!
  return isIP(host) === 0 || WILDCARD.test(host) ? undefined : host
}

/** Undefined if the servers don't say. Then the listed port is the best guess. */
async function portFor(source: TribNode, target: TribNode): Promise<number | undefined> {
  const usesTls = await settingOf(source, 'tls-cluster')
  const [plain, secure] = await Promise.all([settingOf(target, 'port'), settingOf(target, 'tls-port')])
  if (usesTls === undefined || plain === undefined || secure === undefined) return undefined
  const [announcedPlain, announcedSecure] = await Promise.all([
    settingOf(target, 'cluster-announce-port'),
    settingOf(target, 'cluster-announce-tls-port'),
  ])
  const port =
    usesTls === 'yes' ? (portOf(announcedSecure) ?? portOf(secure)) : (portOf(announcedPlain) ?? portOf(plain))
  if (port !== undefined) return port
  throw new TribRefusal('MOVE_FAILED', [moveMessages.portMissing(source.name, usesTls === 'yes', usesTls, target.name)])
}

function portOf(text: string | undefined): number | undefined {
  return text === undefined || text === '0' ? undefined : Number(text)
}

/**
 * Checks this in advance, because an old source would refuse MIGRATE only once the slot is open.
 * @throws TribRefusal
 */
export async function refuseOldAuthentication(source: TribNode, credentials: Credentials | undefined): Promise<void> {
  if (credentials?.password === undefined) return
  const { redisVersion } = await serverFacts(source)
  const since = credentials.username === undefined ? AUTH_SINCE : AUTH2_SINCE
  if (redisVersion === undefined || redisVersion >= since) return
  const takes = credentials.username === undefined ? moveMessages.takesPassword : moveMessages.takesUser
  throw new TribRefusal('MOVE_FAILED', [moveMessages.tooOldToLogIn(source.name, takes)])
}
