import { availableParallelism } from 'node:os'
import { type AccessOptions, OPEN_ACCESS, type SandboxAccess } from './access/access.ts'
import type { SandboxEngine } from './engines.ts'
import { sandboxMessages } from './messages.ts'
import type { Amount, ModePlan } from './modes/mode.ts'
import { SANDBOX_MODES, type SandboxModeName } from './modes/modes.ts'
import { SandboxRefusal } from './refusal.ts'
import type { SandboxSnapshot, SandboxStepProgress } from './snapshot.ts'

/** Whose commands for atomic slot migration embedded nodes offer: Valkey 9's, Redis 8.4's, both, or none, like Redis 8.0. */
export const ATOMIC_DIALECTS = ['none', 'valkey', 'redis', 'both'] as const
export type AtomicDialects = (typeof ATOMIC_DIALECTS)[number]

export interface SandboxOptions extends AccessOptions {
  /** "sandbox-1" or the next free number when left out. */
  readonly name?: string | undefined
  /** Primaries of a cluster; 3 when left out, and at least 3 (a cluster with fewer cannot fail over). Other modes have one. */
  readonly masters?: number | undefined
  /** Replicas of each primary; when left out, 1 in a cluster and 2 in other modes. */
  readonly replicas?: number | undefined
  /** Only for the mode replication: each replica copies from the one before it instead of from the primary. */
  readonly chain?: boolean | undefined
  /** First of consecutive client ports; when left out, the first free run from 7000 on. */
  readonly port?: number | undefined
  readonly engine?: SandboxEngine | undefined
  /** What the nodes form; a cluster by default. 'empty' starts the nodes of a cluster without joining them. */
  readonly mode?: SandboxModeName | undefined
  /** cluster-node-timeout, or Sentinel's down-after-milliseconds; 5000 when left out, short enough to watch a failure being noticed. */
  readonly nodeTimeoutMs?: number | undefined
  /** Only for embedded nodes; none when left out. */
  readonly atomicSlotMigration?: AtomicDialects | undefined
  /** Only for real servers: their connections pass a relay in this process, so that links can be cut or slowed. Kept data remember it. */
  readonly relay?: boolean | undefined
  /** Worker threads for embedded nodes; when left out, chosen by the number of nodes and cores. */
  readonly threads?: number | undefined
  /** Keep the data when the sandbox stops. A later start under the same name uses it again. */
  readonly keep?: boolean | undefined
  /** Folder for the sandboxes' data, instead of the one under the user's app data. */
  readonly folder?: string | undefined
  readonly onChange?: ((snapshot: SandboxSnapshot) => void) | undefined
  readonly onProgress?: ((progress: SandboxStepProgress) => void) | undefined
}

export interface SandboxPlan extends ModePlan {
  readonly engine: SandboxEngine
  readonly mode: SandboxModeName
  readonly atomicSlotMigration: AtomicDialects
  readonly threads: number
  readonly relay: boolean
  readonly keep: boolean
  /** Nodes write down every change at once. Without that, one that is killed would come back empty, and its replicas would copy that. */
  readonly appendOnly: boolean
  readonly access: SandboxAccess
}

/** The options with every default filled in. */
export function planOf(options: SandboxOptions, access = OPEN_ACCESS): SandboxPlan {
  const {
    engine = 'embedded',
    mode = 'cluster',
    chain = false,
    nodeTimeoutMs = 5_000,
    atomicSlotMigration = 'none',
    keep = false,
  } = options
  const { masters = SANDBOX_MODES[mode].masters.usual, replicas = SANDBOX_MODES[mode].replicas.usual } = options
  const threads = options.threads ?? defaultThreadCount(nodeCount({ masters, replicas, mode }))
  const relay = options.relay === true && engine !== 'embedded'
  return {
    masters,
    replicas,
    chain,
    engine,
    mode,
    nodeTimeoutMs,
    atomicSlotMigration,
    threads,
    relay,
    keep,
    appendOnly: keep,
    access,
  }
}

export function nodeCount({ masters, replicas, mode }: Pick<SandboxPlan, 'masters' | 'replicas' | 'mode'>): number {
  return masters * (replicas + 1) + SANDBOX_MODES[mode].sentinels
}

const WORDS = {
  chain: 'chain of replicas',
  nodeTimeoutMs: 'node timeout',
  atomicSlotMigration: 'atomic slot migration',
} as const

/** @throws SandboxRefusal BAD_OPTIONS if the mode can't do what the options ask for */
export function checkOptions(options: SandboxOptions): void {
  const { mode = 'cluster', masters, replicas, chain = false, nodeTimeoutMs, atomicSlotMigration = 'none' } = options
  const asked = {
    chain,
    nodeTimeoutMs: nodeTimeoutMs !== undefined,
    atomicSlotMigration: atomicSlotMigration !== 'none',
  }
  checkAmount(mode, masters, SANDBOX_MODES[mode].masters, ['primary', 'primaries'])
  checkAmount(mode, replicas, SANDBOX_MODES[mode].replicas, ['replica for each primary', 'replicas for each primary'])
  for (const name of ['chain', 'nodeTimeoutMs', 'atomicSlotMigration'] as const) {
    if (asked[name] && !SANDBOX_MODES[mode].takes.includes(name))
      throw new SandboxRefusal('BAD_OPTIONS', sandboxMessages.optionUnsupported(mode, WORDS[name]))
  }
  if (options.acl !== undefined && SANDBOX_MODES[mode].sentinels > 0) {
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      `the mode "${mode}" takes a password but no ACL file, because sentinels don't know the commands in its rules`,
    )
  }
}

function checkAmount(
  mode: SandboxModeName,
  amount: number | undefined,
  { least, most }: Amount,
  what: readonly [one: string, many: string],
): void {
  if (amount === undefined || (amount >= least && amount <= most)) return
  const [bound, words] = amount < least ? [least, 'at least'] : [most, 'at most']
  throw new SandboxRefusal(
    'BAD_OPTIONS',
    sandboxMessages.amountOutOfRange(mode, words, bound, what[bound === 1 ? 0 : 1], amount),
  )
}

/**
 * Two nodes in different threads are connected by two sockets. With more nodes than this, they would need more file descriptors than
 * systems allow.
 */
const MAX_NODES_ON_SOCKETS = 128

/**
 * The fewest threads that still make use of the machine. Starting a thread costs tens of milliseconds and megabytes, and the nodes of a
 * small sandbox are idle most of the time. One core stays free for the thread that serves the page.
 */
export function defaultThreadCount(nodes: number, cores = availableParallelism()): number {
  const nodesPerThread = 3
  if (nodes > MAX_NODES_ON_SOCKETS) return 1
  return Math.max(1, Math.min(Math.ceil(nodes / nodesPerThread), Math.max(2, cores - 1)))
}

/** On two cores, the tests need one. A second thread for the nodes would then only make them start later. */
export function besideTests(options: SandboxOptions, cores = availableParallelism()): SandboxOptions {
  return cores <= 2 && options.threads === undefined ? { ...options, threads: 1 } : options
}
