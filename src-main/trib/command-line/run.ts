import { shellWord } from '../../shared/quoting/shell-word.ts'
import { TribRefusal } from '../api.ts'
import { parseTribArguments, subcommandFirst, type TribArguments, unknownWord, UsageError } from './arguments.ts'
import type { TribConsole } from './console.ts'
import { helpLines, SUBCOMMAND_WORDS, subcommandHelpLines } from './help.ts'
import { SOURCE_SECRETS } from './options.ts'
import { runSavedPlan } from './saved-plan.ts'
import { TribSession } from './session.ts'
import type { Subcommand } from './subcommand.ts'
import { SUBCOMMANDS } from './subcommands.ts'
import {
  allWaysText,
  confirmProduction,
  openCluster,
  openSource,
  refuseReadOnly,
  type Targets,
  withClusterSeed,
} from './targets.ts'

/** Runs a trib subcommand, from the shell or at a terminal's prompt. @returns the exit code; refusals are printed, not thrown */
export async function runTrib(words: readonly string[], console: TribConsole): Promise<number> {
  const argv = subcommandFirst(words)
  if (words.length === 0 || argv[0] === 'help') return showHelp(argv[1], console)
  if (argv.includes('--help')) return showHelp(argv[0], console)
  try {
    return await run(argv, console)
  } catch (error) {
    if (error instanceof UsageError) {
      console.problem(error.message)
      console.problem('See: slotscope trib help')
      return 2
    }
    if (error instanceof TribRefusal) return showRefusal(error, argv.includes('--json'), console)
    throw error
  }
}

async function run(argv: readonly string[], console: TribConsole): Promise<number> {
  const [name, ...rest] = argv
  const subcommand = SUBCOMMANDS.find((candidate) => candidate.name === name)
  if (name === undefined) throw new UsageError('trib needs a subcommand')
  if (subcommand === undefined)
    throw unknownWord(
      `Unknown trib subcommand '${name}'`,
      name,
      SUBCOMMAND_WORDS.map((one) => one.name),
    )
  const args = await withAnswers(parseTribArguments(subcommand, rest), console)
  const cluster = await openCluster(args, console)
  let source: Targets['source']
  try {
    refuseReadOnly(args, cluster)
    source = await openSource(args, console, cluster)
    const seeded = withClusterSeed(args, cluster)
    await confirmProduction(
      seeded,
      [cluster?.productionName ?? console.productionName, source?.productionName],
      console,
    )
    return await runIn(new TribSession(seeded, console, { cluster, source }), subcommand, console)
  } finally {
    cluster?.path.close()
    source?.path.close()
  }
}

async function runIn(session: TribSession, subcommand: Subcommand, console: TribConsole): Promise<number> {
  const { args } = session
  try {
    for (const option of args.replaced ?? [])
      console.problem(console.paint(`[WARNING] --${option} is given more than once. Only the last one counts.`))
    const planFile = args.options.get('plan')
    const exitCode = await (planFile === undefined ? subcommand.run(session) : runSavedPlan(planFile, session))
    return session.isUnverified && !session.has('accept-missing-keys') ? 1 : exitCode
  } catch (error) {
    throw withAccessAdvice(error, session)
  } finally {
    session.close()
  }
}

/** Adds the options that come from the console: passwords that it is to ask for, and a standing yes. */
async function withAnswers(args: TribArguments, { askSecret, saysYes }: TribConsole): Promise<TribArguments> {
  const options = new Map(args.options)
  if (saysYes === true) options.set('yes', '')
  if (askSecret !== undefined && options.has('askpass')) options.set('pass', await askSecret('Please input password: '))
  if (askSecret !== undefined && options.has('from-askpass'))
    options.set('from-pass', await askSecret('Please input import source node password: '))
  return { ...args, options }
}

/** Journals keep neither passwords nor routes, so resuming or rolling back needs them again. */
function withAccessAdvice(error: unknown, session: TribSession): unknown {
  if (!(error instanceof TribRefusal) || error.operationId === undefined) return error
  const ways = allWaysText(session.args)
  const journalFolder = session.args.options.get('journal-dir')
  const { credentials } = session.sourceAccess
  const advice = [
    ...(ways !== '' ? [`      Both need the options that it was started with. This run had: ${ways}`] : []),
    ...(journalFolder === undefined ? [] : [`      Both need --journal-dir ${shellWord(journalFolder)}`]),
    ...(credentials !== undefined && credentials.renewal === undefined
      ? [`      Both need the source's credentials again: ${SOURCE_SECRETS}.`]
      : []),
  ]
  return advice.length === 0 ? error : new TribRefusal(error.code, [...error.lines, ...advice], error.operationId)
}

function showRefusal(refusal: TribRefusal, json: boolean, console: TribConsole): number {
  if (json) console.print(JSON.stringify({ kind: 'refused', code: refusal.code, message: refusal.message }))
  for (const line of refusal.lines) console.problem(console.paint(line))
  return 1
}

function showHelp(name: string | undefined, console: TribConsole): number {
  const subcommand = SUBCOMMAND_WORDS.find((one) => one.name === name)
  const lines = subcommand === undefined || name === 'help' ? helpLines() : subcommandHelpLines(subcommand)
  for (const line of lines) console.print(line)
  return 0
}
