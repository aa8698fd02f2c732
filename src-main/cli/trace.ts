import { createInterface } from 'node:readline'
import { type Command, Option } from 'commander'
import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText } from '../shared/text.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { ClusterClient } from '../client/router/cluster-client.ts'
import { isLocalError } from '../client/local-error.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { storyOf } from '../trace/hop-story.ts'
import { spoilTable } from '../lab/outdated-client.ts'
import type { CommandTrace } from '../client/router/hop-trace.ts'
import type { OpenTarget } from '../client/target.ts'
import { namesServers } from '../shared/way-options.ts'
import { TopologyWatch } from '../topology/topology-watch.ts'
import { traceMermaid } from '../trace/trace-mermaid.ts'
import { runProgram } from './arguments.ts'
import { nodeTarget } from './cluster-target.ts'
import type { CliIo } from './io.ts'
import { DEFAULT_TARGET, namedTarget, targetProgram, tellFailure, type TargetOptions } from './target-options.ts'

interface TraceOptions extends TargetOptions {
  readonly mode: 'follow' | 'smart'
  readonly allowForeignHosts?: boolean
  readonly table?: 'shifted' | 'single'
  readonly mermaid?: boolean
}

/** `slotscope trace [command…]`: runs one command, or each line of standard input, and prints every hop. */
export async function traceCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program: Command = targetProgram('trace', io)
    .description(
      'Runs a command, or one per line from standard input, and shows which nodes were asked, what they replied and why.',
    )
    .addOption(
      new Option('--mode <mode>', 'follow: like redis-cli -c; smart: route by the slot table')
        .choices(['follow', 'smart'])
        .default('follow'),
    )
    .addOption(
      new Option(
        '--table <how>',
        "route by a slot table that is wrong on purpose, and watch MOVED correct it: shifted gives each shard's slots to the next shard, single gives all slots to one node",
      ).choices(['shifted', 'single']),
    )
    .option('--mermaid', 'print a Mermaid sequence diagram of all commands at the end')
    .option('--allow-foreign-hosts', 'follow a redirect from this machine to another one')
    .argument('[command...]', 'the command and its arguments')
    .passThroughOptions()
    .action(async (command: string[], options: TraceOptions) => {
      exitCode = await traceAll(program, command, options, io)
    })
  return runProgram(program, argv, () => exitCode)
}

async function traceAll(
  program: Command,
  command: readonly string[],
  options: TraceOptions,
  io: CliIo,
): Promise<number> {
  try {
    const seed = namedTarget(options) ?? (namesServers(options) ? undefined : DEFAULT_TARGET)
    const target = await nodeTarget(program, seed, options, io)
    return await traceOver(target, command, options, io).finally(() => target.path.close())
  } catch (error) {
    return tellFailure(error, io)
  }
}

async function traceOver(
  { seed, credentials, path, db, sentinelGroup }: OpenTarget,
  command: readonly string[],
  options: TraceOptions,
  io: CliIo,
): Promise<number> {
  if (sentinelGroup !== undefined) {
    io.stderr.write(
      'slotscope trace: this connection leads to sentinels. For their primary, use slotscope cli --trace.\n',
    )
    return 1
  }
  const directory = new TopologyWatch({ seed, credentials, path })
  const mode = options.table === undefined ? options.mode : 'smart'
  const client = new ClusterClient({ seed, mode, credentials, directory, path, db })
  const traces: CommandTrace[] = []
  client.traceLog.subscribe((trace) => (options.mermaid === true ? void traces.push(trace) : tell(trace, options, io)))
  try {
    // This only provides names of nodes and shards. If the node cannot be reached, the trace itself says so.
    await directory.refresh().catch(() => undefined)
    await client.connect()
    if (options.table !== undefined) spoilTable(client, options.table, directory.topology)
    return command.length > 0 ? await traceOne(client, command.map(bytesFromText), io) : await traceLines(client, io)
  } finally {
    if (traces.length > 0) io.stdout.write(`${traceMermaid(traces)}\n`)
    client.close()
    directory.stop()
  }
}

async function traceLines(client: ClusterClient, io: CliIo): Promise<number> {
  let exitCode = 0
  for await (const line of createInterface({ input: io.stdin, terminal: false })) {
    const args = splitInlineArguments(bytesFromText(line))
    if (args === undefined) io.stderr.write('Invalid argument(s)\n')
    else if (args.length > 0) exitCode = Math.max(exitCode, await traceOne(client, args, io))
  }
  return exitCode
}

async function traceOne(client: ClusterClient, args: readonly Bytes[], io: CliIo): Promise<number> {
  try {
    const { reply, trace } = await client.sendTraced(args)
    return trace.stopped === undefined && !isLocalError(reply) ? 0 : 1
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    io.stderr.write(`${error.message}\n`)
    return 1
  }
}

function tell(trace: CommandTrace, options: TraceOptions, io: CliIo): void {
  io.stdout.write(options.json === true ? `${JSON.stringify(trace)}\n` : `${storyOf(trace).join('\n')}\n`)
}
