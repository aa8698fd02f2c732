import { join } from 'node:path'
import { asciiLower } from '../shared/ascii.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import { pathOfProfile } from '../profiles/profile-path.ts'
import { ProfileStore } from '../profiles/profile-store.ts'
import type { ConnectionProfile } from '../profiles/profile.ts'
import { firstToAnswer } from '../client/transport/seeds.ts'
import { appDataFolder } from '../shared/system/app-data.ts'
import { askPassword } from './ask-password.ts'
import { BadArgument } from './cli-once.ts'
import type { CliOptions } from './cli-options.ts'
import { askSeed } from './cli-seed.ts'
import type { CliIo } from './io.ts'

const DIAL_LIMIT_MS = 5000

/**
 * Fills the options from the saved connection of this name. -n, --user, --sentinel and --sentinel-user win over it. Its secrets are in the
 * app's keychain, which only the app can read. The caller closes `options.path`.
 * @throws BadArgument
 */
export async function useSavedConnection(name: string, options: CliOptions, io: CliIo): Promise<void> {
  const profile = profileNamed(name, io)
  if ((options.sentinel ?? profile.sentinelGroup) !== undefined)
    refuseMisfits(name, options, options.sentinel ?? profile.sentinelGroup)
  const { tunnel, seeds, db = 0, trustsAnnounced } = profile
  const needsSshPassword = tunnel !== undefined && tunnel.keyFile === undefined && tunnel.useAgent !== true
  const sshPassword = needsSshPassword
    ? await askPassword(io, `Password of ${tunnel.username}@${tunnel.host}: `)
    : undefined
  options.username ??= profile.username
  options.sentinel ??= profile.sentinelGroup
  options.sentinelUsername ??= profile.sentinelUsername
  options.cluster = options.sentinel === undefined
  if (!options.given.includes('-n')) options.db = db
  try {
    options.path = pathOfProfile(
      { ...profile, trustsAnnounced: trustsAnnounced || options.allowsForeignHosts },
      { sshPassword },
    )
    const first = options.cluster && seeds.length > 1 ? await answeringSeed(seeds, options.path) : seeds[0]!
    Object.assign(options, { host: first.host, port: first.port, moreSeeds: seeds.filter((seed) => seed !== first) })
  } catch (error) {
    throw error instanceof ConnectFailure ? new BadArgument(error.message, 'stderr') : error
  }
  if (options.sentinel === undefined) await fitToSeed(name, options)
}

/** A connection without a group may lead to a cluster, to a server without cluster mode, or to sentinels: the app saves their group only when it opens it. */
async function fitToSeed(name: string, options: CliOptions): Promise<void> {
  const { mode, groups = [] } = (await askSeed(options)) ?? {}
  if (mode === 'standalone') options.cluster = options.given.includes('-c')
  if (mode === 'sentinel' && groups.length === 1) Object.assign(options, { sentinel: groups[0], cluster: false })
  else if (mode === 'sentinel' && asciiLower(options.command[0]) !== 'sentinel') {
    const choices = groups.length === 0 ? 'They name none.' : `There are: ${JSON.stringify(groups.toSorted())}`
    throw new BadArgument(
      `The saved connection '${name}' leads to sentinels. Say which primary is meant: --sentinel <name>. ${choices}`,
      'stderr',
    )
  }
  refuseMisfits(name, options, options.sentinel)
}

/** Options that would have no effect on this connection. */
function refuseMisfits(name: string, { given }: CliOptions, group: string | undefined): void {
  const word = given.find((each) =>
    group === undefined ? each.startsWith('--sentinel-') : each === '-c' || each === '--cluster',
  )
  if (word === undefined) return
  throw new BadArgument(
    group === undefined
      ? `Option ${word} needs --sentinel <name>, since the saved connection '${name}' has no Sentinel group.`
      : `Option ${word} does not go with the saved connection '${name}', which leads to sentinels.`,
    'stderr',
  )
}

function profileNamed(name: string, { env }: CliIo): ConnectionProfile {
  const profiles = readSaved(join(appDataFolder({ env }), 'connections.json'))
  const nameOf = (profile: ConnectionProfile): string => profile.name ?? formatAddress(profile.seeds[0]!)
  const named = profiles.filter((profile) => nameOf(profile) === name)
  if (named.length > 1)
    throw new BadArgument(
      `${named.length} saved connections are named '${name}'. Rename one of them in the app.`,
      'stderr',
    )
  if (named.length === 0)
    throw new BadArgument(
      `No saved connection is named '${name}'. ${profiles.length === 0 ? 'None is saved.' : `There are: ${JSON.stringify(profiles.map(nameOf))}`}`,
      'stderr',
    )
  return named[0]!
}

function readSaved(file: string): readonly ConnectionProfile[] {
  try {
    return new ProfileStore(file).list()
  } catch (error) {
    throw new BadArgument(`${file}: ${error instanceof Error ? error.message : String(error)}`, 'stderr')
  }
}

function answeringSeed(seeds: readonly NodeAddress[], path: NetworkPath): Promise<NodeAddress> {
  return firstToAnswer(seeds, async (seed) => {
    ;(await path.dial(seed, DIAL_LIMIT_MS)).destroy()
    return seed
  })
}
