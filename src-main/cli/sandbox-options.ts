import { Option, type Command } from 'commander'
import type { AccessOptions } from '../sandbox/access/access.ts'
import { SANDBOX_ENGINES, type SandboxEngine } from '../sandbox/engines.ts'
import { SANDBOX_MODES, type SandboxModeName } from '../sandbox/modes/modes.ts'
import { ATOMIC_DIALECTS, type AtomicDialects } from '../sandbox/options.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { Sandbox } from '../sandbox/sandbox.ts'
import type { SandboxSnapshot } from '../sandbox/snapshot.ts'
import type { CliIo } from './io.ts'
import { wholeNumber } from './whole-number.ts'

/** What `sandbox up` and `sandbox run` have in common. */
export interface StartOptions extends AccessOptions {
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
}

export function addStartOptions(command: Command): Command {
  return command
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
}

/** @param onStopped is also called if another process stops it (`slotscope sandbox stop`) */
export function sandboxOf(options: StartOptions, io: CliIo, onStopped?: () => void): Sandbox {
  const reportCrash = crashReporter(io)
  return new Sandbox({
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
      if (snapshot.status === 'stopped') onStopped?.()
    },
  })
}

/** Prints why a sandbox has not started. @returns the exit code */
export function refusedStart(failure: unknown, io: Pick<CliIo, 'stderr'>): number {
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
