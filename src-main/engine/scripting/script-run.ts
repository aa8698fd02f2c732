import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import { diskRefusalOfScript, diskTroubleOf } from '../dispatch/disk-refusal.ts'
import { type Destinations, EVERYWHERE } from '../dispatch/propagation.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { ReplyError } from '../reply-error.ts'
import type { ScriptFlags } from './script-flags.ts'
import type { ScriptingNode } from './scripting-node.ts'

/** One running script or function (scriptRunCtx). */
export interface ScriptRun {
  readonly caller: Client
  /** The SHA-1 of a script, or the name of a function. */
  readonly name: string
  /** The request that runs it, as shown by FUNCTION STATS. */
  readonly command: readonly Bytes[]
  readonly isReadOnly: boolean
  readonly allowsCrossSlot: boolean
  /** It declares that it may use memory above maxmemory. */
  readonly allowsOutOfMemory: boolean
  readonly startedMs: number
  /** The only slot the script may touch, unless it may cross slots: that of its first declared key, or of the first key it uses. */
  slot: number | undefined
  /** It ran a write command. From now on, it must not be stopped from outside. */
  hasWritten: boolean
  /** Where its changes go from now on (redis.set_repl). */
  changesGoTo: Destinations
}

/**
 * Starts a run, or refuses it (scriptPrepareForRun).
 * @throws ReplyError in Redis's words.
 */
export function prepareRun(
  node: ScriptingNode,
  run: {
    readonly caller: Client
    readonly name: string
    readonly command: readonly Bytes[]
    readonly flags: ScriptFlags | undefined
    readonly isReadOnlyCommand: boolean
    readonly keys: readonly Bytes[]
  },
): ScriptRun {
  const { caller, flags, isReadOnlyCommand } = run
  const isStale =
    node.replication.role === 'replica' &&
    node.replication.linkStatus === 'down' &&
    !node.config.boolean('replica-serve-stale-data')
  if (flags === undefined && isStale)
    throw new ReplyError("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.")
  if (flags !== undefined)
    requireAllowed(node, flags, { isStale, isReadOnlyCommand, obeysPrimary: caller.isPrimaryStream })
  const allowsCrossSlot = flags?.has('allow-cross-slot-keys') ?? true
  const [firstKey] = run.keys
  return {
    caller,
    name: run.name,
    command: run.command,
    isReadOnly: isReadOnlyCommand || (flags?.has('no-writes') ?? false),
    allowsCrossSlot,
    allowsOutOfMemory: flags?.has('allow-oom') ?? false,
    startedMs: node.clock.monotonicMs(),
    slot: allowsCrossSlot || firstKey === undefined ? undefined : keySlot(firstKey),
    hasWritten: false,
    changesGoTo: EVERYWHERE,
  }
}

function requireAllowed(
  node: ScriptingNode,
  flags: ScriptFlags,
  { isStale, isReadOnlyCommand, obeysPrimary }: { isStale: boolean; isReadOnlyCommand: boolean; obeysPrimary: boolean },
): void {
  if (flags.has('no-cluster') && node.cluster !== undefined)
    throw new ReplyError("ERR Can not run script on cluster, 'no-cluster' flag is set.")
  if (isStale && !flags.has('allow-stale')) {
    throw new ReplyError(
      "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and 'allow-stale' flag is not set on the script.",
    )
  }
  if (flags.has('no-writes')) return
  const isReplica = node.replication.role === 'replica'
  if (isReplica && node.config.boolean('replica-read-only') && !obeysPrimary) {
    throw new ReplyError('READONLY Can not run script with write flag on readonly replica')
  }
  const diskRefusal = obeysPrimary ? undefined : diskRefusalOfScript(diskTroubleOf(node))
  if (diskRefusal !== undefined) throw new ReplyError(diskRefusal)
  if (node.evictor.isOn && node.evictor.wasFull && !flags.has('allow-oom') && !obeysPrimary) {
    throw new ReplyError("OOM allow-oom flag is not set on the script, can not run it when used memory > 'maxmemory'")
  }
  if (isReadOnlyCommand) throw new ReplyError('ERR Can not execute a script with write flag using *_ro command.')
  if (!isReplica && node.replication.lacksGoodReplicas)
    throw new ReplyError('NOREPLICAS Not enough good replicas to write.')
}
