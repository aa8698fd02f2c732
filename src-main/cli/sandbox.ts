import { Option } from 'commander'
import { liveAmong, removeLeftControl } from '../sandbox/control.ts'
import { leftControls, listSandboxes, nodesIn, removeLeftFolders } from '../sandbox/data-folder.ts'
import { endLeftServers } from '../sandbox/left-servers.ts'
import { quietProgram, runProgram } from './arguments.ts'
import { takeDaemonOrder } from './daemon.ts'
import type { CliIo } from './io.ts'
import { addStartOptions, type StartOptions } from './sandbox-options.ts'
import { addRequests } from './sandbox-requests.ts'
import { runInSandbox } from './sandbox-run.ts'
import { bringUp, bringUpDetached, type UpOptions, type UpOrder } from './sandbox-up.ts'
import { nodesInWords } from './sandbox-words.ts'
import { wholeNumber } from './whole-number.ts'

const MAX_PID = 2 ** 31 - 1

/** `slotscope sandbox …`: starts and lists sandboxes. Requests to running ones are in sandbox-requests.ts. */
export async function sandboxCommand(argv: string[], io: CliIo): Promise<number> {
  const order = await takeDaemonOrder<UpOrder>()
  if (order !== undefined) return bringUpDetached(order, io)
  let exitCode = 0
  const program = quietProgram('slotscope sandbox', io).enablePositionalOptions()
  addStartOptions(program.command('up').description('start a cluster on this machine and run it until Ctrl-C'))
    .option('--json', 'print the ready line as JSON', false)
    .option('--detach', 'return when it is ready, and let it run in the background')
    .addOption(
      new Option('--end-with-parent [pid]', 'stop when the process that started it ends, or this one').argParser(
        wholeNumber(1, MAX_PID),
      ),
    )
    .action(async (options: UpOptions) => void (exitCode = await bringUp(options, io)))
  addStartOptions(program.command('run <command...>'))
    .description('start a sandbox, run a command with SLOTSCOPE_NODES and REDIS_URL in its environment, and stop it')
    .usage('[options] -- <command...>')
    .passThroughOptions()
    .action(async (words: string[], options: StartOptions) => void (exitCode = await runInSandbox(words, options, io)))
  program
    .command('list')
    .description('list running sandboxes, and stopped ones with kept data')
    .option('--json', 'print one JSON object per line', false)
    .action(({ json }: { json: boolean }) => list(io, json))
  program
    .command('clean')
    .description('end the servers and delete the files that killed sandboxes have left; kept data stays')
    .action(() => clean(io))
  addRequests(program, io, (code) => (exitCode = code))
  return runProgram(program, argv, () => exitCode)
}

async function clean(io: CliIo): Promise<void> {
  const liveControls = await liveAmong(leftControls())
  await endLeftServers(undefined, liveControls)
  const leftovers = removeLeftFolders(liveControls)
  for (const { name, isRemoved, control } of leftovers) {
    if (control !== undefined) removeLeftControl(control)
    io.stdout.write(
      `${name}: ${isRemoved ? 'removed' : 'not removed, because its description is damaged and it may hold kept data'}\n`,
    )
  }
  if (leftovers.length === 0) io.stdout.write('Nothing to clean.\n')
}

function list(io: CliIo, json: boolean): void {
  const found = listSandboxes()
  if (json) {
    for (const { name, path, pid, description } of found)
      io.stdout.write(`${JSON.stringify({ name, path, pid, ...description })}\n`)
    return
  }
  if (found.length === 0) io.stdout.write('No sandboxes. `slotscope sandbox up` starts one.\n')
  for (const { name, pid, description } of found) {
    const what =
      description === undefined
        ? ''
        : `, ${nodesInWords(nodesIn(description), description.mode)} (${description.engine}) from port ${description.ports[0]}`
    io.stdout.write(`${name}: ${pid === undefined ? 'data kept' : `running as process ${pid}`}${what}\n`)
  }
}
