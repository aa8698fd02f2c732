import { refuseImportInto } from '../databases.ts'
import { importKeysFrom } from '../subcommands/import.ts'
import { importLiveFrom } from '../subcommands/import-live.ts'
import { nodeOperand, numberOption, seedOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { TribSession } from './session.ts'
import type { Subcommand } from './subcommand.ts'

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
    "Brings a standalone server's keys into the cluster while it goes on serving. With --live, also what clients write there meanwhile.",
  options: [
    option.IMPORT_FROM,
    option.FROM_USER,
    option.FROM_PASS,
    option.FROM_ASKPASS,
    option.FROM_DB,
    option.COPY,
    ...LIVE_OPTIONS,
    ...option.MOVE_OPTIONS,
  ],
  seed: 'alone',
  async run(session) {
    refuseImportInto(session.database)
    if (session.has('live')) return importLive(session)
    const { options } = session.args
    const foreign = LIVE_OPTIONS.find(({ name }) => options.has(name))
    if (foreign !== undefined) throw new UsageError(`--${foreign.name} needs --live`)
    const from = options.get('from')
    if (from === undefined) throw new UsageError('trib import needs --from host:port, the server to import from')
    await importKeysFrom({
      ...session.overwritingRequest(seedOperand(session.args)),
      source: nodeOperand(from),
      db: numberOption(options, 'from-db', 0, 100_000),
      copy: session.has('copy'),
      replace: session.has('replace'),
    })
    return 0
  },
}

async function importLive(session: TribSession): Promise<number> {
  const { options } = session.args
  const [server, sentinel] = [options.get('from'), options.get('from-sentinel')]
  const from = server ?? sentinel
  if (from === undefined)
    throw new UsageError(
      'trib import --live needs --from host:port, the server to import from, or --from-sentinel host:port',
    )
  if (server !== undefined && sentinel !== undefined) throw new UsageError('Give --from or --from-sentinel, not both')
  if (session.has('copy'))
    session.onEvent({
      kind: 'warning',
      text: '--copy changes nothing here: a live import always leaves the keys at the source, which refuses writes after the switch-over.',
    })
  await importLiveFrom({
    ...session.overwritingRequest(seedOperand(session.args)),
    source: {
      address: nodeOperand(from),
      isSentinel: sentinel !== undefined,
      name: options.get('from-name'),
      db: numberOption(options, 'from-db', 0, 100_000) ?? 0,
    },
    replace: session.has('replace'),
  })
  return 0
}
