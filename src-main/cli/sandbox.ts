import { Option, type Command } from 'commander'
import type { AccessOptions } from '../sandbox/access/access.ts'
import { listSandboxes, nodesIn } from '../sandbox/data-folder.ts'
import { SANDBOX_ENGINES, type SandboxEngine } from '../sandbox/engines.ts'
import type { NodeRole } from '../sandbox/modes/mode.ts'
import { primaryNameOf, SANDBOX_MODES, type SandboxModeName } from '../sandbox/modes/modes.ts'
import { ATOMIC_DIALECTS, type AtomicDialects } from '../sandbox/options.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { Sandbox } from '../sandbox/sandbox.ts'
import type { SandboxNode, SandboxSnapshot } from '../sandbox/snapshot.ts'
import { quietProgram, runProgram } from './arguments.ts'
import type { CliIo } from './io.ts'
import { type AccessFacts, accessFacts, connectingLines } from './sandbox-access.ts'
import { addRequests } from './sandbox-requests.ts'
import { untilSignalled } from './until-signalled.ts'
import { wholeNumber } from './whole-number.ts'
import { greatest, least } from '../shared/extremes.ts'
import { plural } from '../shared/plural.ts'

interface UpOptions extends AccessOptions {
  readonly name?: string
  readonly masters?: number
  readonly replicas?: number
  readonly chain?: boolean
  readonly port?: number
  readonly engine?: SandboxEngine
  readonly mode?: SandboxModeName
  readonly nodeTimeout?: number
  readonly atomicSlotMigration?: AtomicDialects
  readonly relay?: boolean
  readonly keep: boolean
  readonly json: boolean
}

/** `slotscope sandbox …`: starts and lists sandboxes. Requests to running ones are in sandbox-requests.ts. */
export async function sandboxCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope sandbox', io)
  const up = program.command('up').description('start a cluster on this machine and run it until Ctrl-C')
  addUpOptions(up).action(async (options: UpOptions) => {
    exitCode = await runSandbox(options, io)
  })
  program
    .command('list')
    .description('list running sandboxes, and stopped ones with kept data')
    .option('--json', 'print one JSON object per line', false)
    .action(({ json }: { json: boolean }) => list(io, json))
  addRequests(program, io, (code) => (exitCode = code))
  return runProgram(program, argv, () => exitCode)
}

const ROLE_WORDS = [
  ['primary', 'primary', 'primaries'],
  ['replica', 'replica', 'replicas'],
  ['sentinel', 'sentinel', 'sentinels'],
] as const

function addUpOptions(up: Command): Command {
  return up
    .option('--name <name>', 'name of the sandbox (default: "sandbox-1", or the next free number)')
    .addOption(
      new Option(
        '--mode <mode>',
        'what the nodes form; "empty" starts the nodes of a cluster without joining them (default: "cluster")',
      ).choices(Object.keys(SANDBOX_MODES)),
    )
    .addOption(
      new Option('--masters <n>', 'number of primaries (default: 3 in a cluster; other modes have one)').argParser(
        wholeNumber(1, 100),
      ),
    )
    .addOption(
      new Option(
        '--replicas <n>',
        'number of replicas per primary (default: 1 in a cluster, 2 in other modes)',
      ).argParser(wholeNumber(0, 5)),
    )
    .option('--chain', 'with --mode replication: each replica copies from the one before it')
    .addOption(
      new Option('--port <n>', 'first client port (default: the first free ports from 7000)').argParser(
        wholeNumber(1024, 55_535),
      ),
    )
    .addOption(
      new Option('--engine <engine>', 'which kind of nodes to run (default: "embedded")').choices([...SANDBOX_ENGINES]),
    )
    .addOption(
      new Option(
        '--node-timeout <ms>',
        "cluster-node-timeout, or Sentinel's down-after-milliseconds (default: 5000)",
      ).argParser(wholeNumber(100, 600_000)),
    )
    .addOption(
      new Option(
        '--atomic-slot-migration <dialect>',
        'embedded nodes offer Valkey 9\'s CLUSTER MIGRATESLOTS, Redis 8.4\'s CLUSTER MIGRATION, or both (default: "none")',
      ).choices([...ATOMIC_DIALECTS]),
    )
    .option('--relay', 'put real servers behind a relay, so that their links can be cut or slowed')
    .option('--tls', 'speak only TLS, with certificates of an authority made for this sandbox')
    .addOption(new Option('--password <password>', 'password of the default user').env('SLOTSCOPE_SANDBOX_PASSWORD'))
    .option('--acl <file>', 'ACL file with the users of every node')
    .option('--keep', 'keep the data when it stops; the next start with this name uses it again', false)
    .option('--json', 'print the ready line as JSON', false)
}

async function runSandbox(options: UpOptions, io: CliIo): Promise<number> {
  const { signalled, cancel } = untilSignalled()
  const reportCrash = crashReporter(io)
  const sandbox = new Sandbox({
    name: options.name,
    masters: options.masters,
    replicas: options.replicas,
    chain: options.chain,
    port: options.port,
    engine: options.engine,
    mode: options.mode,
    nodeTimeoutMs: options.nodeTimeout,
    atomicSlotMigration: options.atomicSlotMigration,
    relay: options.relay,
    tls: options.tls,
    password: options.password,
    acl: options.acl,
    keep: options.keep,
    onChange: (snapshot) => {
      reportCrash(snapshot)
      // Stopped from another process (`slotscope sandbox stop`), so there is no signal to wait for.
      if (snapshot.status === 'stopped') cancel()
    },
  })
  void signalled.then(() => sandbox.stop())
  try {
    const ready = await sandbox.start()
    const access = accessFacts(sandbox.folder)
    const lines = options.json
      ? [readyJson(ready, access)]
      : [readyLine(ready), ...(access === undefined ? [] : connectingLines(access, ready))]
    io.stdout.write(`${lines.join('\n')}\n`)
  } catch (failure) {
    return refused(failure, io, cancel)
  }
  await signalled
  await sandbox.stop()
  return 0
}

function refused(failure: unknown, io: CliIo, cancel: () => void): number {
  cancel()
  if (!(failure instanceof SandboxRefusal)) throw failure
  if (failure.code === 'CANCELLED') return 0
  io.stderr.write(`slotscope sandbox: ${failure.message}\n`)
  return failure.code === 'BAD_OPTIONS' ? 2 : 1
}

/** Reports each crash of a node once, with its reason. */
function crashReporter(io: CliIo): (snapshot: SandboxSnapshot) => void {
  const reported = new Set<number>()
  return ({ nodes, status }) => {
    for (const node of nodes) {
      if (node.status !== 'crashed') reported.delete(node.port)
      else if (status === 'ready' && !reported.has(node.port)) {
        reported.add(node.port)
        io.stderr.write(`node ${node.port} crashed: ${node.reason ?? 'unknown reason'}\n`)
      }
    }
  }
}

function readyLine({ name, engine, mode, nodes, readyMs }: SandboxSnapshot): string {
  const ports = nodes.map((node) => node.port)
  const where = `${nodes[0]?.host}:${least(ports)}-${greatest(ports)}`
  return `Sandbox "${name}" is ready in ${readyMs} ms: ${nodesInWords(nodes, mode)} (${engine}) on ${where}. Ctrl-C stops it.`
}

/** "1 primary, 2 replicas and 3 sentinels" */
function inWords(roles: readonly NodeRole[]): string {
  const counts = ROLE_WORDS.map(
    ([role, one, many]) => [roles.filter((each) => each === role).length, one, many] as const,
  )
  const parts = counts
    .filter(([count, one]) => count > 0 || one === 'replica')
    .map(([count, one, many]) => plural(count, one, many))
  return `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`
}

/** "3 primaries and 3 replicas, with 2 nodes that are no members" */
function nodesInWords(nodes: readonly SandboxNode[], mode: SandboxModeName | undefined): string {
  if (mode === 'empty') return `${nodes.length} nodes that are not a cluster yet`
  const members = nodes.filter(({ membership }) => membership === 'member')
  const others = nodes.length - members.length
  const beside = others === 0 ? '' : `, with ${plural(others, 'node that is no member', 'nodes that are no members')}`
  return `${inWords(members.map(({ role }) => role))}${beside}`
}

function readyJson(
  { sandboxId, name, engine, mode, readyMs, nodes }: SandboxSnapshot,
  access: AccessFacts | undefined,
): string {
  return JSON.stringify({
    event: 'ready',
    sandboxId,
    name,
    engine,
    mode,
    primaryName: primaryNameOf(mode),
    ms: readyMs,
    ...access,
    nodes: nodes.map(({ nodeId, role, host, port }) => ({ id: nodeId, role, host, port })),
  })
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
