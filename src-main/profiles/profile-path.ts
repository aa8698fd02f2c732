import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { ConnectFailure, type ConnectFailureReason } from '../client/connect-failure.ts'
import { type Credentials, givenCredentials, type TlsSettings } from '../client/credentials.ts'
import { clientMessages } from '../client/messages.ts'
import type { OpenTarget } from '../client/target.ts'
import type { NodeAddress } from '../shared/address.ts'
import { NetworkPath } from '../client/transport/network-path.ts'
import type { ConnectionProfile, ConnectionSecrets } from './profile.ts'
import { ReadOnlyGuard } from '../client/transport/read-only-guard.ts'
import { SshTunnel } from '../client/transport/ssh-tunnel.ts'

/** @throws ConnectFailure naming a key or certificate file that cannot be read */
export function targetOfProfile(profile: ConnectionProfile, secrets: ConnectionSecrets): OpenTarget {
  return {
    seed: profile.seeds[0]!,
    moreSeeds: profile.seeds.slice(1),
    path: pathOfProfile(profile, secrets),
    credentials: credentialsOf(profile, secrets),
    db: profile.db,
    sentinelGroup: profile.sentinelGroup,
    sentinelCredentials: credentialsOf({ username: profile.sentinelUsername }, { password: secrets.sentinelPassword }),
  }
}

/** The network path to a profile's cluster. Reads the key and certificate files. @throws ConnectFailure naming a file that cannot be read */
export function pathOfProfile(profile: ConnectionProfile, secrets: ConnectionSecrets): NetworkPath {
  return new NetworkPath({
    seeds: profile.seeds,
    tls: tlsOf(profile, secrets),
    tunnel: tunnelOf(profile, secrets),
    natMap: profile.natMap,
    trustsAnnounced: profile.trustsAnnounced,
    guard: new ReadOnlyGuard(profile.readOnly),
  })
}

/** Undefined if there is nothing to log in with. A user name alone means an ACL user with `nopass`, for whom any password will do. */
export function credentialsOf(
  { username }: Pick<ConnectionProfile, 'username'>,
  { password }: ConnectionSecrets,
): Credentials | undefined {
  return givenCredentials(username, password)
}

function tlsOf({ tls, seeds }: ConnectionProfile, { tlsPassphrase }: ConnectionSecrets): TlsSettings | undefined {
  if (tls === undefined) return undefined
  const read = (path: string | undefined): Buffer | undefined => fileOf(path, 'tls', seeds[0]!)
  return {
    ca: read(tls.caFile),
    cert: read(tls.certFile),
    key: read(tls.keyFile),
    passphrase: tlsPassphrase,
    servername: tls.servername,
    rejectUnauthorized: tls.skipVerify !== true,
  }
}

function tunnelOf(
  { tunnel }: ConnectionProfile,
  { sshPassword, sshPassphrase }: ConnectionSecrets,
): SshTunnel | undefined {
  if (tunnel === undefined) return undefined
  const { host, port, username, keyFile, useAgent, hostKey } = tunnel
  return new SshTunnel({
    host,
    port,
    username,
    hostKey,
    password: sshPassword,
    privateKey: fileOf(keyFile, 'tunnel', tunnel),
    passphrase: sshPassphrase,
    usesAgent: useAgent,
    agentSocket: useAgent === true ? agentSocket() : undefined,
  })
}

/** OpenSSH's agent sets SSH_AUTH_SOCK to its socket. On Windows the socket has a fixed name. */
function agentSocket(): string | undefined {
  return process.env['SSH_AUTH_SOCK'] || (process.platform === 'win32' ? '\\\\.\\pipe\\openssh-ssh-agent' : undefined)
}

function fileOf(path: string | undefined, reason: ConnectFailureReason, at: NodeAddress): Buffer | undefined {
  if (path === undefined || path === '') return undefined
  try {
    return readFileSync(path.startsWith('~/') ? join(homedir(), path.slice(2)) : path)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : String(error)
    throw new ConnectFailure(reason, { host: at.host, port: at.port }, clientMessages.profileFileUnreadable(path, code))
  }
}
