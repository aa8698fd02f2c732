import { asciiUpper } from '../../shared/ascii.ts'
import { replyItems } from '../../resp/reply-value.ts'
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
import { durationText } from '../transcript/lines.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import type { ComingMove, Finding } from './coming-move.ts'
import { streamWithPendingEntries } from './stream-entries.ts'
import { refuseWithoutDisk, replicasToWrite } from './takes-writes.ts'
import { refuseThreadedWrites, threadedWritesObstacle } from './threaded-writes.ts'

/** Clocks that NTP keeps are closer than this. */
const SAME_CLOCK_MS = 250

export async function checkVersion({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  for (const node of [source, target]) {
    const { untestedName } = await serverFacts(node)
    if (untestedName === undefined) continue
    const fact = `${node.name} runs ${untestedName}, which is newer than any server that trib was tested on.`
    return migration === 'atomic'
      ? { warning: fact }
      : { obstacle: fact, warning: `${fact} Keys move one by one, by MIGRATE.` }
  }
  return {}
}

/** An atomic migration completes although its target refuses what it sends, and the target may lose a replica at any moment. */
export async function checkWrites({ source, target }: ComingMove): Promise<Finding> {
  await refuseWithoutDisk(target)
  if ((await commonDialect(source, target)) === undefined || (await replicasToWrite(target)) === undefined) return {}
  return { obstacle: `${target.name} may refuse writes while too few replicas follow it (min-replicas-to-write).` }
}

export async function checkMsetex({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  const calls = await MsetexCalls.at(source)
  if (calls.count === 0) return {}
  if (calls.count === undefined) {
    if ((await commonDialect(source, target)) === undefined) return {}
    const fact = `This user may not ask ${source.name} whether clients send MSETEX or other commands that an atomic migration drops.`
    return migration === 'atomic' ? { warning: fact } : { obstacle: fact }
  }
  const obstacle = `Clients have sent MSETEX to ${source.name}, which an atomic migration drops.`
  if (await calls.areRouted()) return { obstacle }
  await calls.refuseRunning()
  return {
    obstacle,
    warning: `${source.name} does not redirect MSETEX, which clients have sent. What they write with it to a moving slot may be lost.`,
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
  const fact = `Clients send ${write.command} to ${source.name}, which an atomic migration may drop.`
  return migration === 'atomic' && !write.isDropped ? { warning: fact } : { obstacle: fact }
}

/** An atomic migration sends a stream as commands, and XCLAIM drops a pending entry whose message was deleted. */
export async function checkPendingEntries(
  source: TribNode,
  moves: readonly ComingMove[],
  { migration }: MoveSettings,
): Promise<Finding> {
  const key = await streamWithPendingEntries(source, new Set(moves.flatMap(({ slots }) => slots)))
  if (key === undefined) return {}
  const fact = `Stream ${keyText(key)} has pending entries, and an atomic migration drops those whose message was deleted.`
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
      obstacle: `${node.name} may leave arriving keys out of its AOF (${preamble === undefined ? 'this user may not read aof-use-rdb-preamble' : 'aof-use-rdb-preamble no'}).`,
    }
  }
  return {}
}

/** An atomic migration sends the time at which a key expires, and the target reads that by its own clock. */
export async function checkClocks({ source, target }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) === undefined) return {}
  const aheadMs = await clockDifferenceMs(source, target)
  if (aheadMs === undefined)
    return { obstacle: `This user may not compare the clocks of ${source.name} and ${target.name} (TIME).` }
  if (Math.abs(aheadMs) <= SAME_CLOCK_MS) return {}
  const obstacle = `The clock of ${target.name} is ${durationText(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of ${source.name}.`
  return { obstacle, warning: `${obstacle} Keys move one by one, so that they keep their time to live.` }
}

/** A client may write its first key to another database at any moment. */
export async function checkDatabases({ source, target }: ComingMove): Promise<Finding> {
  await refuseMissingDatabases(source, target)
  return (await source.hasManyDatabases())
    ? {
        obstacle: `${source.name} has several databases, and servers mix up writes to them when slots move as a whole.`,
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
        obstacle: `Replica ${replica.name} has no atomic migration, and would keep the keys that leave its master.`,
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
  const obstacle = `${target.name} has ${hiddenCount} key(s) of slots that it does not serve.`
  return { obstacle, warning: `${obstacle} Keys move one by one, so that none of them is deleted.` }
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
    if (name !== undefined)
      return { obstacle: `${node.name} has no command ${asciiUpper(name)}, which an atomic migration may send.` }
  }
  return {}
}

/** None if this user may not ask. */
async function lackingCommands(node: TribNode, names: readonly string[]): Promise<string[]> {
  const infos = replyItems(await node.send(['COMMAND', 'INFO', ...names]))
  return infos?.length === names.length ? names.filter((_, i) => (replyItems(infos[i]!)?.length ?? 0) === 0) : []
}
