import type { NodeAddress } from '../../shared/address.ts'
import { namesServers } from '../../shared/way-options.ts'
import { refuseImportInto } from '../databases.ts'
import type { WantedSource } from '../import/live/find-source.ts'
import { importKeysFrom } from '../subcommands/import.ts'
import { importLiveFrom } from '../subcommands/import-live.ts'
import { nodeOperand, numberOption, seedOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { TribSession } from './session.ts'
import type { Subcommand } from './subcommand.ts'
import { shellWord } from '../../shared/quoting/shell-word.ts'
import { allWaysText, waysIn } from './targets.ts'

const LIVE_OPTIONS = [
  option.LIVE,
  option.FROM_SENTINEL,
  option.FROM_NAME,
  option.FROM_SENTINEL_USER,
  option.FROM_SENTINEL_PASS,
]

export const importCommand: Subcommand = {
  name: 'import',
  operands: 'host:port',
  summary:
    'Brings the keys of a server or of another cluster into the cluster while it goes on serving. With --live, also what clients write there meanwhile.',
  options: [
    option.IMPORT_FROM,
    ...option.SOURCE_WAYS,
    option.FROM_USER,
    option.FROM_PASS,
    option.FROM_ASKPASS,
    option.FROM_DB,
    option.COPY,
    option.MATCH,
    ...LIVE_OPTIONS,
    ...option.MOVE_OPTIONS,
  ],
  seed: 'alone',
  async run(session) {
    refuseImportInto(session.database)
    tellSourceWay(session)
    if (session.has('live')) return importLive(session)
    const { options } = session.args
    const foreign = LIVE_OPTIONS.find(({ name }) => options.has(name))
    if (foreign !== undefined) throw new UsageError(`--${foreign.name} needs --live`)
    const { address, isSentinel, db } = wantedSource(session)
    if (address === undefined)
      throw new UsageError('trib import needs --from host:port, the server to import from, or --from-connection')
    if (isSentinel) throw new UsageError('The source is a connection to sentinels, which needs --live')
    await importKeysFrom({
      ...session.overwritingRequest(seedOperand(session.args)),
      source: address,
      db,
      copy: session.has('copy'),
      pattern: patternOf(session),
      replace: session.has('replace'),
    })
    return 0
  },
}

async function importLive(session: TribSession): Promise<number> {
  const { address, ...source } = wantedSource(session)
  if (address === undefined)
    throw new UsageError(
      'trib import --live needs --from host:port, the server to import from, or --from-sentinel host:port',
    )
  if (session.has('copy'))
    session.onEvent({
      kind: 'warning',
      text: '--copy changes nothing here: a live import always leaves the keys at the source, which refuses writes after the switch-over.',
    })
  const outcome = await importLiveFrom({
    ...session.overwritingRequest(seedOperand(session.args)),
    source: { ...source, address },
    pattern: patternOf(session),
    replace: session.has('replace'),
  })
  const user = session.args.options.get('from-user')
  const login = user === undefined ? '' : `--from-user ${shellWord(user)} --from-askpass`
  const ways = [allWaysText(session.args), login].filter(Boolean).join(' ')
  if (outcome === 'done' && ways !== '')
    session.onEvent({ kind: 'note', text: `To go back, give trib rollback these options too: ${ways}` })
  return 0
}

/** An empty variable in a script must not choose all keys. @throws UsageError */
function patternOf({ args }: TribSession): string | undefined {
  const pattern = args.options.get('match')
  if (pattern === '') throw new UsageError('--match needs a pattern')
  return pattern === '*' ? undefined : pattern
}

/** Both addresses are printed alike, though they may be meant from different machines. */
function tellSourceWay({ sourceWay, isClusterRouted, onEvent }: TribSession): void {
  if (sourceWay !== undefined) onEvent({ kind: 'step', text: `The source is reached with ${sourceWay.options}` })
  else if (isClusterRouted)
    onEvent({
      kind: 'warning',
      text: "The source is reached directly from this machine, not by the cluster's route. For a route to it, give --from-connection, --from-ssh, --from-proxy or --from-kube.",
    })
}

/** Options win over what a connection says. @throws UsageError */
function wantedSource({
  args,
  source,
}: TribSession): Omit<WantedSource, 'address'> & { address: NodeAddress | undefined } {
  const { options } = args
  const [server, sentinel] = [options.get('from'), options.get('from-sentinel')]
  if (server !== undefined && sentinel !== undefined) throw new UsageError('Give --from or --from-sentinel, not both')
  const typed = server ?? sentinel
  const named = namesServers(waysIn(args, 'from-')) ? source : undefined
  const group = server === undefined ? named?.sentinelGroup : undefined
  const address = typed === undefined ? named?.seed : nodeOperand(typed)
  const isSentinelPod = address !== undefined && Boolean(source?.path?.pods?.sentinelsBeside(address).length)
  return {
    address,
    isSentinel: (sentinel ?? group) !== undefined || isSentinelPod,
    name: options.get('from-name') ?? group,
    db: numberOption(options, 'from-db', 0, 100_000) ?? named?.db ?? 0,
  }
}
