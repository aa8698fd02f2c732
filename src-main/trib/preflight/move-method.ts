import { asciiUpper } from '../../shared/ascii.ts'
import { describesCommands, lackingCommands } from '../command-calls.ts'
import { refuseMissingDatabases } from '../databases.ts'
import { infoOf } from '../import/live/info-of.ts'
import { commonDialect, offeredDialects } from '../mover/atomic/offered-dialect.ts'
import { PROVEN_COMMANDS, SNAPSHOT_COMMANDS } from '../mover/atomic/proven-commands.ts'
import { UnsafeWrites } from '../mover/atomic/unsafe-writes.ts'
import { clockDifferenceMs } from '../mover/clock-difference.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { MsetexCalls } from '../mover/msetex-calls.ts'
import { readNodeKeys } from '../node-keys.ts'
import { settingOf } from '../node-settings.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { durationText } from '../transcript/lines.ts'
import type { TribNode } from '../trib-node.ts'
import type { ComingMove, Finding } from './coming-move.ts'
import { pendingEntriesObstacle } from './stream-entries.ts'
import { refuseWithoutDisk, replicasToWrite } from './takes-writes.ts'
import { refuseThreadedWrites, threadedWritesObstacle } from './threaded-writes.ts'

/** Clocks that NTP keeps are closer than this. */
const SAME_CLOCK_MS = 250

export async function checkVersion({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  for (const node of [source, target]) {
    const { untestedName } = await serverFacts(node)
    if (untestedName === undefined) continue
    const fact = preflightMessages.untestedServer(node.name, untestedName)
    return migration === 'atomic'
      ? { warning: fact }
      : { obstacle: fact, warning: preflightMessages.movesByMigrate(fact) }
  }
  return {}
}

/** An atomic migration completes although its target refuses what it sends, and the target may lose a replica at any moment. */
export async function checkWrites({ source, target }: ComingMove): Promise<Finding> {
  await refuseWithoutDisk(target)
  if ((await commonDialect(source, target)) === undefined || (await replicasToWrite(target)) === undefined) return {}
  return { obstacle: preflightMessages.mayRefuseWrites(target.name) }
}

export async function checkMsetex({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  const calls = await MsetexCalls.at(source)
  if (calls.count === 0) return {}
  if (calls.count === undefined) {
    if ((await commonDialect(source, target)) === undefined) return {}
    const fact = preflightMessages.commandsUnknown(source.name)
    return migration === 'atomic' ? { warning: fact } : { obstacle: fact }
  }
  const obstacle = preflightMessages.msetexDropped(source.name)
  if (await calls.areRouted()) return { obstacle }
  await calls.refuseRunning()
  return {
    obstacle,
    warning: preflightMessages.msetexNotRedirected(source.name),
  }
}

export async function checkThreads({ source }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  const obstacle = await threadedWritesObstacle(source)
  if (obstacle !== undefined) await refuseThreadedWrites(source)
  return migration === 'atomic' ? {} : { obstacle }
}

/** For a source whose slots would otherwise move as a whole. */
export async function checkUnsafeWrites(source: TribNode, { migration }: MoveSettings): Promise<Finding> {
  const write = await UnsafeWrites.running(source)
  if (write === undefined) return {}
  const fact = preflightMessages.commandDropped(write.command, source.name)
  return migration === 'atomic' && !write.isDropped ? { warning: fact } : { obstacle: fact }
}

/** An atomic migration sends a stream as commands, and XCLAIM drops a pending entry whose message was deleted. */
export async function checkPendingEntries(
  source: TribNode,
  moves: readonly ComingMove[],
  { migration }: MoveSettings,
): Promise<Finding> {
  const fact = await pendingEntriesObstacle(source, new Set(moves.flatMap(({ slots }) => slots)))
  if (fact === undefined) return {}
  return migration === 'atomic' ? { warning: fact } : { obstacle: fact }
}

/** Valkey leaves slots that it is importing out of an AOF without an RDB preamble, if that is rewritten meanwhile. */
export async function checkAof({ source, target, targetReplicas }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) !== 'valkey') return {}
  for (const node of [target, ...targetReplicas]) {
    const preamble = await settingOf(node, 'aof-use-rdb-preamble')
    if (
      preamble === 'yes' ||
      (await settingOf(node, 'appendonly')) === 'no' ||
      (await infoOf(node, 'persistence')).get('aof_enabled') === '0'
    )
      continue
    return {
      obstacle: preflightMessages.aofMayLackKeys(node.name, preamble),
    }
  }
  return {}
}

/** An atomic migration sends the time at which a key expires, and the target reads that by its own clock. */
export async function checkClocks({ source, target }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) === undefined) return {}
  const aheadMs = await clockDifferenceMs(source, target)
  if (aheadMs === undefined) return { obstacle: preflightMessages.clocksUnknown(source.name, target.name) }
  if (Math.abs(aheadMs) <= SAME_CLOCK_MS) return {}
  const obstacle = preflightMessages.clocksDiffer(target.name, durationText(Math.abs(aheadMs)), aheadMs, source.name)
  return { obstacle, warning: preflightMessages.keepsExpiries(obstacle) }
}

/** A client may write its first key to another database at any moment. */
export async function checkDatabases({ source, target }: ComingMove): Promise<Finding> {
  await refuseMissingDatabases(source, target)
  return (await source.hasManyDatabases())
    ? {
        obstacle: preflightMessages.severalDatabases(source.name),
      }
    : {}
}

/** An older replica does not know the command with which its primary deletes whole slots. It would keep their keys, and could bring them back. */
export async function checkSourceReplicas({ source, target, sourceReplicas = [] }: ComingMove): Promise<Finding> {
  const dialect = sourceReplicas.length === 0 ? undefined : await commonDialect(source, target)
  if (dialect === undefined) return {}
  for (const replica of sourceReplicas) {
    if (!(await offeredDialects(replica)).has(dialect))
      return {
        obstacle: preflightMessages.replicaNotAtomic(replica.name),
      }
  }
  return {}
}

/** An atomic import deletes what the target has of its slots, and a node that hides keys doesn't say which slots they belong to. */
export async function checkTotal(target: TribNode, moves: readonly ComingMove[]): Promise<Finding> {
  const dialects = await Promise.all(moves.map(({ source }) => commonDialect(source, target)))
  if (dialects.every((dialect) => dialect === undefined)) return {}
  const { myself } = await target.view()
  const { hiddenCount } = await readNodeKeys(target, myself)
  if (hiddenCount === 0) return {}
  const obstacle = preflightMessages.strayKeys(target.name, hiddenCount)
  return { obstacle, warning: preflightMessages.keepsStrayKeys(obstacle) }
}

/** Without COMMAND INFO, neither the source's unsafe writes nor the commands that the target lacks can be found. */
export async function checkCommandTable(
  { source, target, targetReplicas }: ComingMove,
  { migration }: MoveSettings,
): Promise<Finding> {
  if ((await commonDialect(source, target)) === undefined) return {}
  for (const node of [source, target, ...targetReplicas]) {
    if (await describesCommands(node)) continue
    const fact = preflightMessages.commandTableUnknown(node.name)
    return migration === 'atomic' ? { warning: fact } : { obstacle: fact }
  }
  return {}
}

/** An atomic migration sends keys and writes as commands, and completes although the target knows none of that name (`rename-command`). */
export async function checkCommands({ source, target, targetReplicas }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) === undefined) return {}
  const names = [...new Set([...SNAPSHOT_COMMANDS, ...PROVEN_COMMANDS])]
  const lackingAtSource = await lackingCommands(source, names)
  for (const node of [target, ...targetReplicas]) {
    const name = (await lackingCommands(node, names)).find(
      (one) => SNAPSHOT_COMMANDS.includes(one) || !lackingAtSource.includes(one),
    )
    if (name !== undefined) return { obstacle: preflightMessages.commandMissing(node.name, asciiUpper(name)) }
  }
  return {}
}
