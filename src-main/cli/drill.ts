import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { InvalidArgumentError, Option, type Command } from 'commander'
import { CLIENT_HABITS, LOSS_FAULTS, type RunEngine } from '../drills/drill-data.ts'
import { BUILT_IN_DRILLS } from '../drills/drill/built-in-drills.ts'
import { BadDrill, MAX_DRILL_CHARS } from '../drills/drill/drill-file.ts'
import { builtInDrills } from '../drills/drill/drill-list.ts'
import { systemText } from '../client/connect-failure.ts'
import { textOfFile, UnreadableText } from '../shared/user-text.ts'
import { SANDBOX_ENGINES } from '../sandbox/engines.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { quietProgram, runProgram } from './arguments.ts'
import { rehearse, type Rehearsed, type RunOptions } from './drill-runs.ts'
import type { CliIo } from './io.ts'
import { wholeNumber } from './whole-number.ts'

const KNOWN_DRILLS = `The drills that come with Slotscope are ${[...BUILT_IN_DRILLS.keys()].join(', ')}.`

/** `slotscope drill …`: drills and experiments, each on a sandbox of its own. */
export async function drillCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope drill', io).description(
    'Rehearses bad days on a cluster that is started for it. The exit code is 1 if the cluster has not done what it should.',
  )
  const run = async (settings: () => Rehearsed, options: RunOptions): Promise<void> =>
    void (exitCode = await refusingBadDrills(io, () => rehearse(settings(), options, io)))
  program
    .command('list')
    .description('list the drills that come with Slotscope')
    .action(() => {
      for (const { name, title } of builtInDrills()) io.stdout.write(`${name.padEnd(24)} ${title.en}\n`)
    })
  program
    .command('show <name>')
    .description('print such a drill as YAML, to make one of your own from it')
    .action((name: string) => {
      const yaml = BUILT_IN_DRILLS.get(name)
      if (yaml === undefined) io.stderr.write(`slotscope drill: there is no such drill. ${KNOWN_DRILLS}\n`)
      else io.stdout.write(yaml)
      exitCode = Number(yaml === undefined)
    })
  addRun(program, run)
  addExperiments(program, run)
  return runProgram(program, argv, () => exitCode)
}

function addRun(program: Command, run: (settings: () => Rehearsed, options: RunOptions) => Promise<void>): void {
  const command = program
    .command('run <drill> [command...]')
    .description(
      'run a drill, given by its name or its YAML file, and score it; with a command, score that application too',
    )
    .usage('[options] <drill> [-- <command...>]')
  withEngines(command)
    .addOption(new Option('--port <n>', 'the first port to which clients connect').argParser(wholeNumber(1024, 55_000)))
    .option('--health <url>', 'answers with 2xx while the application is ready and well')
    .option('--error-text <text>', 'count the lines of the application’s output that contain this as its errors')
    .option('--junit <file>', 'also write the results as JUnit XML')
    .action((name: string, words: string[], options: RunOptions & { port?: number; health?: string }) => {
      const { port, health: healthUrl, errorText } = options
      if (options.junit !== undefined && isSameFile(options.junit, name))
        command.error('error: --junit would overwrite the drill')
      if (options.junit !== undefined) clearEarlierResults(options.junit)
      if (errorText === '') command.error('error: --error-text needs a text')
      if (words.length === 0 && (healthUrl ?? errorText) !== undefined)
        command.error('error: --health and --error-text need a command after --')
      const given = words.length === 0 ? { port } : { application: { port, healthUrl } }
      return run(() => ({ kind: 'drill', yaml: drillText(name), isGuided: false, ...given }), {
        ...options,
        command: words.length === 0 ? undefined : words,
      })
    })
}

/** So that they don't pass for those of a drill that is refused. Any other file stays until the drill begins: the arguments may be swapped. */
function clearEarlierResults(path: string): void {
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile() === true
  if (isFile && /^(<\?xml[^>]*>\n)?<testsuites/.test(readFileSync(path, 'latin1'))) writeFileSync(path, '')
}

function isSameFile(path: string, otherPath: string): boolean {
  const [one, other] = [path, otherPath].map((each) => statSync(each, { bigint: true, throwIfNoEntry: false }))
  return one && other ? one.dev === other.dev && one.ino === other.ino : resolve(path) === resolve(otherPath)
}

function addExperiments(
  program: Command,
  run: (settings: () => Rehearsed, options: RunOptions) => Promise<void>,
): void {
  withEngines(
    program.command('stopwatch').description('time each step of a failover, beside what the node timeout predicts'),
  )
    .addOption(
      new Option('--fault <fault>', 'how the primary is lost').choices(['kill', 'pause', 'cut']).default('kill'),
    )
    .addOption(nodeTimeout())
    .action((options) =>
      run(() => ({ kind: 'stopwatch', fault: options.fault, nodeTimeoutMs: options.nodeTimeout }), options),
    )
  withEngines(program.command('write-loss').description('find out which acknowledged writes a fault loses, and why'))
    .addOption(
      new Option('--fault <fault>', 'what happens to the primary').choices(LOSS_FAULTS).default('minority-cut'),
    )
    .addOption(nodeTimeout())
    .addOption(
      new Option('--wait <n>', 'count a write only when WAIT has confirmed it for so many replicas')
        .argParser(wholeNumber(0, 1))
        .default(0),
    )
    .addOption(new Option('--min-replicas <n>', 'min-replicas-to-write').argParser(wholeNumber(0, 1)).default(0))
    .action((options) =>
      run(
        () => ({
          kind: 'write-loss',
          fault: options.fault,
          nodeTimeoutMs: options.nodeTimeout,
          waitReplicas: options.wait,
          minReplicasToWrite: options.minReplicas,
        }),
        options,
      ),
    )
  withEngines(program.command('resharding').description('show what a client meets while slots move'))
    .addOption(new Option('--slots <n>', 'how many move').argParser(wholeNumber(1, 5000)).default(2000))
    .addOption(
      new Option('--keys <n>', 'how many the cluster has').argParser(wholeNumber(1000, 1_000_000)).default(100_000),
    )
    .addOption(
      new Option('--client <habit>', 'after MOVED it learns that slot, reloads its table, or forgets')
        .choices(CLIENT_HABITS)
        .default('learns'),
    )
    .action((options) =>
      run(
        () => ({ kind: 'resharding', slotCount: options.slots, keyCount: options.keys, habit: options.client }),
        options,
      ),
    )
}

function withEngines(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--engine <engines>',
        `${SANDBOX_ENGINES.join(', ')}; several, with commas between them, stand side by side`,
      )
        .argParser(engines)
        .default(['embedded'], 'embedded'),
    )
    .option('--json', 'print one JSON object for each run', false)
}

function nodeTimeout(): Option {
  return new Option('--node-timeout <ms>', 'cluster-node-timeout').argParser(wholeNumber(500, 30_000)).default(2000)
}

function engines(text: string): RunEngine[] {
  return text.split(/, ?/).map((word) => {
    const engine = SANDBOX_ENGINES.find((known) => known === word)
    if (engine === undefined) throw new InvalidArgumentError(`The engines are ${SANDBOX_ENGINES.join(', ')}.`)
    return engine
  })
}

/** @throws BadDrill */
function drillText(nameOrPath: string): string {
  try {
    if (BUILT_IN_DRILLS.has(nameOrPath)) return BUILT_IN_DRILLS.get(nameOrPath)!
    if (statSync(nameOrPath).size > 4 * MAX_DRILL_CHARS)
      throw new BadDrill(`A drill may have at most ${MAX_DRILL_CHARS} characters.`)
    return textOfFile(readFileSync(nameOrPath))
  } catch (error) {
    if (error instanceof UnreadableText) throw new BadDrill(error.message)
    if (!(error instanceof Error && 'code' in error)) throw error
    throw new BadDrill(`Cannot read ${nameOrPath}: ${systemText(error as NodeJS.ErrnoException)}. ${KNOWN_DRILLS}`)
  }
}

async function refusingBadDrills(io: CliIo, act: () => Promise<number>): Promise<number> {
  try {
    return await act()
  } catch (error) {
    if (!(error instanceof BadDrill)) throw error
    io.stderr.write(`slotscope drill: ${safeLine(error.message)}\n`)
    return 1
  }
}
