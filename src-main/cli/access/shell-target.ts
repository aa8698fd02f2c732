import { ConnectFailure, failureOfReply } from '../../client/connect-failure.ts'
import { givenCredentials, type TlsSettings } from '../../client/credentials.ts'
import { NodeConnection } from '../../client/node-connection.ts'
import { type OpenTarget, seedsOf } from '../../client/target.ts'
import type { ReadOnlyGuard } from '../../client/transport/read-only-guard.ts'
import { firstToAnswer } from '../../client/transport/seeds.ts'
import { profileOfKube, withCurrentPods } from '../../profiles/profile-kube.ts'
import { targetOfProfile } from '../../profiles/profile-path.ts'
import type { ConnectionProfile, ConnectionSecrets } from '../../profiles/profile.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { givenWays, type WayOptions } from '../../shared/way-options.ts'
import type { CliIo } from '../io.ts'
import { BadTarget } from './bad-target.ts'
import { nameOfProfile, savedProfile } from './saved-profile.ts'
import { askFor, type SecretSources, secretsOf } from './secrets.ts'
import { waysOf } from './ways.ts'

/* The one way from any subcommand's options to its servers, whenever one of the way options is given. */

export interface TargetRequest extends WayOptions, Pick<SecretSources, 'readsPipe' | 'isSecond'> {
  /** The addresses that were typed. `connection` and `kube` bring their own. */
  readonly seeds: readonly NodeAddress[]
  /** What a URL has said, in place of `seeds`. */
  readonly profile?: ConnectionProfile | undefined
  readonly username?: string | undefined
  /** Only one that was typed. */
  readonly password?: string | undefined
  readonly sentinelUsername?: string | undefined
  readonly sentinelPassword?: string | undefined
  readonly tls?: TlsSettings | undefined
  readonly allowsForeignHosts?: boolean | undefined
  /** See `withStartPod`. */
  readonly isDiagnosis?: boolean | undefined
  /** Takes the place of the connection's own. */
  readonly guard?: ReadOnlyGuard | undefined
}

export interface ShellTarget extends OpenTarget {
  readonly profile: ConnectionProfile
  /** The name of a saved connection that is marked as production. */
  readonly productionName: string | undefined
}

const ANSWER_WITHIN_MS = 5000
const NO_SEED: NodeAddress = { host: '127.0.0.1', port: 6379 }

/** The caller closes the path. @throws BadTarget, and AppError for a connection that can't be used */
export async function openTarget(request: TargetRequest, io: CliIo): Promise<ShellTarget> {
  refuseConflicts(request)
  const {
    ways: { kube, ...ways },
    proxyPassword,
  } = waysOf(request)
  const profile = withLogin({ ...(await profileOf(request, kube, io)), ...ways }, request)
  const { password, sentinelPassword } = request
  const secrets = await secretsOf(profile, io, { ...request, given: { password, sentinelPassword, proxyPassword } })
  const name = request.connection
  const open = async (login: ConnectionSecrets): Promise<ShellTarget> => {
    const started =
      profile.kube === undefined
        ? profile
        : await (await import('../../profiles/kube-start.ts')).withStartPod(profile, login, request)
    const productionName = profile.environment === 'production' ? name : undefined
    const guard = profile.readOnly ? undefined : request.guard
    return { ...targetOfProfile(started, login, { ...request, guard }), profile: started, productionName }
  }
  const target = await open(secrets)
  const mayAsk = name !== undefined && secrets.password === undefined && io.stdin.isTTY === true
  if (!mayAsk || target.credentials?.renewal !== undefined || !(await asksForPassword(target))) return target
  const typed = await askFor(nameOfProfile(profile), io)
  if (profile.kube === undefined) return { ...target, credentials: givenCredentials(profile.username, typed) }
  // Only now can the pods be asked how they are related.
  target.path.close()
  return open({ ...secrets, password: typed })
}

function refuseConflicts(request: TargetRequest): void {
  const names = givenWays(request).map(({ name }) => name)
  const route = names.find((name) => ['kube', 'ssh', 'proxy'].includes(name))
  if (request.connection !== undefined && route !== undefined)
    throw new BadTarget(`Options --connection and --${route} are mutually exclusive.`)
  const logins = names.filter((name) => ['password-command', 'aws-iam'].includes(name)).map((name) => `--${name}`)
  if (request.password !== undefined) logins.push('a password')
  if (logins.length > 1) throw new BadTarget(`Give only one of ${logins.join(' and ')}.`)
}

async function profileOf(
  request: TargetRequest,
  kube: ConnectionProfile['kube'],
  io: CliIo,
): Promise<ConnectionProfile> {
  if (request.connection !== undefined) return withCurrentPods(await savedProfile(request.connection, io))
  if (kube !== undefined) return profileOfKube(kube)
  if (request.profile !== undefined) return request.profile
  const seeds = request.seeds.length > 0 ? request.seeds : [NO_SEED]
  return { seeds, environment: 'none', readOnly: false, trustsAnnounced: false, natMap: [] }
}

/** A login on the command line replaces the saved one. */
function withLogin(profile: ConnectionProfile, request: TargetRequest): ConnectionProfile {
  const { username, password, passwordCommand, awsIam, sentinelUsername, allowsForeignHosts } = request
  return {
    ...profile,
    ...((password ?? awsIam) !== undefined && { passwordCommand: undefined }),
    ...((password ?? passwordCommand) !== undefined && { iam: undefined }),
    username: username ?? profile.username,
    sentinelUsername: sentinelUsername ?? profile.sentinelUsername,
    trustsAnnounced: profile.trustsAnnounced || allowsForeignHosts === true,
  }
}

/** Any other failure is left to the subcommand, which will meet it too. */
async function asksForPassword(target: OpenTarget): Promise<boolean> {
  let connection: NodeConnection | undefined
  try {
    const { path, credentials } = target
    const address = await answeringSeed(target)
    connection = await NodeConnection.open({ address, path, credentials, onlyReads: true })
    const reply = await connection.send(['PING'], ANSWER_WITHIN_MS)
    return reply.type === 'error' && failureOfReply(reply.message, address)?.reason === 'no-auth'
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return error.reason === 'no-auth' || error.reason === 'wrong-password'
  } finally {
    connection?.close()
  }
}

/** For subcommands that start from one address. @throws ConnectFailure if there are several, and none answers */
export async function answeringSeed(target: OpenTarget): Promise<NodeAddress> {
  const seeds = seedsOf(target)
  if (seeds.length === 1) return target.seed
  return firstToAnswer(seeds, async (seed) => {
    // A server that hangs still accepts connections. Any reply will do, also NOAUTH.
    const connection = await NodeConnection.open({
      address: seed,
      path: target.path,
      onlyReads: true,
      reachesStray: true,
      connectTimeoutMs: ANSWER_WITHIN_MS,
    })
    await connection.send(['PING'], ANSWER_WITHIN_MS).finally(() => connection.close())
    return seed
  })
}
