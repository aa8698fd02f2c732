import { refusalOf } from '../../client/commands/command-effect.ts'
import { readTypedAddress } from '../../client/transport/typed-address.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { asciiTrim } from '../../shared/ascii.ts'
import { safeText } from '../../shared/quoting/screen-safety.ts'
import { givenWays, namesServers, WAY_OPTIONS, type WayOptions, wayWords } from '../../shared/way-options.ts'
import { TribRefusal } from '../api.ts'
import { shellWord } from '../../shared/quoting/shell-word.ts'
import { tlsOptions, type TribArguments, UsageError } from './arguments.ts'
import type { NamedTarget, TribConsole, WantedTarget } from './console.ts'
import { TLS_OPTION_NAMES, YES } from './options.ts'
import { lacksSeed, withSeedOperand } from './seed-place.ts'

/* What --connection, --kube, --ssh and the like name: the cluster, and with --from- in front the source of an import. */

export interface Targets {
  readonly cluster?: NamedTarget | undefined
  readonly source?: NamedTarget | undefined
}

export function waysIn({ options }: TribArguments, prefix = ''): WayOptions {
  return Object.fromEntries(WAY_OPTIONS.map(({ key, name }) => [key, options.get(`${prefix}${name}`)]))
}

/** Those of the cluster and of the source, as they could be typed again. */
export function allWaysText(args: TribArguments): string {
  const ways = [...wayWords(waysIn(args)), ...wayWords(waysIn(args, 'from-'), '--from-')]
  const tls = TLS_OPTION_NAMES.filter((name) => args.options.has(name)).flatMap((name) =>
    [`--${name}`, args.options.get(name)!].filter(Boolean),
  )
  return [...ways, ...(ways.length > 0 ? tls : [])].map(shellWord).join(' ')
}

/** The caller closes the path. @throws UsageError, TribRefusal */
export async function openCluster(args: TribArguments, console: TribConsole): Promise<NamedTarget | undefined> {
  const { options, operands, subcommand } = args
  const ways = waysIn(args)
  if (givenWays(ways).length === 0) return undefined
  const tlsOption = TLS_OPTION_NAMES.find((name) => options.has(name))
  if (ways.connection !== undefined && tlsOption !== undefined)
    throw new UsageError(`Options --connection and --${tlsOption} are mutually exclusive.`)
  if (subcommand.name === 'failover' && operands.length === 0)
    throw new UsageError('trib failover needs the replica: its address or its id')
  return opened(console, '', {
    ...ways,
    seeds: addressesIn(operands),
    username: options.get('user'),
    password: options.get('pass'),
    tls: options.has('tls') ? tlsOptions(options) : undefined,
    // Without a saved connection, trib follows the cluster wherever it leads, as redis-cli does.
    allowsForeignHosts: ways.connection === undefined,
    needsSeed: namesServers(ways) && lacksSeed(args),
  })
}

/** The caller closes the path. @throws UsageError, TribRefusal */
export async function openSource(
  args: TribArguments,
  console: TribConsole,
  cluster: NamedTarget | undefined,
): Promise<NamedTarget | undefined> {
  const { options } = args
  const ways = waysIn(args, 'from-')
  if (givenWays(ways).length === 0) return undefined
  const typed = addressesIn([options.get('from') ?? '', options.get('from-sentinel') ?? ''])
  return opened(console, 'from-', {
    ...ways,
    seeds: typed,
    isSecond: true,
    username: options.get('from-user'),
    password: options.get('from-pass'),
    sentinelUsername: options.get('from-sentinel-user'),
    sentinelPassword: options.get('from-sentinel-pass'),
    guard: (cluster ?? console.access)?.path?.guard,
    needsSeed: namesServers(ways) && typed.length === 0,
  })
}

/** Puts a node of the named cluster where the operands name none. */
export function withClusterSeed(args: TribArguments, cluster: NamedTarget | undefined): TribArguments {
  return cluster !== undefined && namesServers(waysIn(args)) ? withSeedOperand(args, cluster.seed) : args
}

/** The guard would stop it too, but only at its first write. `call` gets the guard's answer for each node. @throws TribRefusal */
export function refuseReadOnly(args: TribArguments, cluster: NamedTarget | undefined): void {
  if (cluster?.isReadOnly === true && args.subcommand.name !== 'call' && !onlyLooks(args))
    throw new TribRefusal('BAD_ARGUMENT', ['[ERR] Nothing was changed: this connection is read-only.'])
}

/** As in the window, a change in production takes the connection's name. @throws TribRefusal */
export async function confirmProduction(
  args: TribArguments,
  names: readonly (string | undefined)[],
  console: TribConsole,
): Promise<void> {
  const { options, subcommand } = args
  if (options.has('yes') || onlyLooks(args)) return
  const yes = subcommand.options.includes(YES) ? '--yes' : '--cluster-yes'
  for (const name of names.filter((one) => one !== undefined)) {
    const shown = safeText(name)
    const answer = options.has('json')
      ? undefined
      : await console.ask(`'${shown}' is a production connection. Type its name to go on: `)
    if (answer === undefined || asciiTrim(answer) !== asciiTrim(name))
      throw new TribRefusal('DECLINED', [
        `[ERR] Nothing was changed: '${shown}' is a production connection. Type its name, or give ${yes}.`,
      ])
  }
}

function onlyLooks({ subcommand: { name }, options, operands }: TribArguments): boolean {
  if (name === 'call') return refusalOf(operands.slice(1), undefined) === undefined
  if (name === 'resume') return operands.length === 0
  return ['check', 'info', 'backup'].includes(name) || options.has('dry-run') || options.has('simulate')
}

function opened({ openTarget }: TribConsole, prefix: string, wanted: WantedTarget): Promise<NamedTarget> {
  if (openTarget !== undefined) return openTarget(wanted)
  throw new UsageError(
    `--${prefix}${givenWays(wanted)[0]!.name} only works in a shell. Here trib uses the connection that is open.`,
  )
}

export function addressesIn(words: readonly string[]): NodeAddress[] {
  return words
    .flatMap((word) => readTypedAddress(word) ?? [])
    .map(({ host, port }) => ({ host: host || '127.0.0.1', port }))
}
