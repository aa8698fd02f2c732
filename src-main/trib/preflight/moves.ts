import { refuseMissingDatabases } from '../databases.ts'
import { librariesIfListed, notIn } from '../function-libraries.ts'
import { infoOf } from '../import/live/info-of.ts'
import { countsBySlot } from '../key-sample.ts'
import { clockDifferenceMs } from '../mover/clock-difference.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { commonDialect, offeredDialects } from '../mover/atomic/offered-dialect.ts'
import { whyAskedForKeys } from '../mover/move-way.ts'
import { MsetexCalls } from '../mover/msetex-calls.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { readNodeKeys } from '../node-keys.ts'
import { settingOf } from '../node-settings.ts'
import { slotsOf } from '../plan/slot-ranges.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../server-facts.ts'
import { keyText } from '../transcript/key-text.ts'
import { durationText } from '../transcript/lines.ts'
import type { TribNode } from '../trib-node.ts'
import { refuseEarlyFieldExpiry } from './clocks.ts'
import { refuseForbiddenKeys, refuseWithoutRestore, refuseWithoutSelect } from './key-rights.ts'
import { refuseReplicaWithoutModules } from './module-keys.ts'
import { areAlike, isLikeItsPrimary, modulesLacking, noWayBackWarning, payloadsOf, readabilityAt, refuseUnreadable, refuseUnreadableAtReplica } from './readable.ts'
import { keysToMeasure, refuseWithoutRoom, roomAt, sizeOfKeys, smallestReplica, unknownRoom, unmeasuredWarning, type Room } from './room.ts'
import { refuseWithoutDisk, replicasToWrite } from './takes-writes.ts'
import { refuseThreadedWrites, threadedWritesObstacle } from './threaded-writes.ts'

/** Slots that are about to move, with the nodes that have the two roles now. */
export interface ComingMove {
  readonly source: TribNode
  readonly target: TribNode
  readonly targetReplicas: readonly TribNode[]
  readonly sourceReplicas?: readonly TribNode[] | undefined
  readonly slots: readonly number[]
  /** It joins as part of the same plan, and gets the cluster's functions then. */
  readonly isNewcomer?: boolean | undefined
}

/** What the preflight found that is no reason to refuse. */
export interface Preflight {
  /** By slot: why it must not move as a whole. */
  readonly keyByKey: ReadonlyMap<number, string>
  readonly warnings: readonly string[]
}

/** An atomic import ignores `maxmemory`, and a size is only an estimate. Above this share of the room, the target is asked key by key. */
const SAFE_SHARE_OF_ROOM = 0.5
/** Clocks that NTP keeps are closer than this. */
const SAME_CLOCK_MS = 250

/**
 * Asks the servers whether these moves can be done without losing a key. Changes nothing.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function preflightMoves(moves: readonly ComingMove[], settings: MoveSettings, signal?: AbortSignal): Promise<Preflight> {
  const keyByKey = new Map<number, string>()
  const warnings = new Set<string>()
  const take = (some: readonly ComingMove[], { obstacle, warning }: Finding): void => {
    if (obstacle !== undefined) for (const { slots } of some) for (const slot of slots) keyByKey.set(slot, obstacle)
    if (warning !== undefined) warnings.add(warning)
  }
  for (const move of moves) for (const check of [checkVersion, checkWrites, checkMsetex, checkThreads, checkAof, checkFields, checkClocks, checkDatabases, checkRights, checkTypes, checkReplicas, checkSourceReplicas, checkWayBack, checkFunctions]) take([move], await check(move, settings))
  for (const [target, own] of Map.groupBy(moves, (move) => move.target)) {
    take(own, await checkRoom(target, own, settings, signal))
    take(own, await checkReplicaRoom(target, own, settings, signal))
    take(own, await checkTotal(target, own))
  }
  for (const [source, own] of Map.groupBy(moves, (move) => move.source)) take(own, await checkLastSlot(source, own))
  for (const move of moves) if (move.slots.some((slot) => keyByKey.has(slot)) && (await mayGoAtomically(move, settings))) await refuseWithoutRights(move)
  return { keyByKey, warnings: [...warnings] }
}

interface Finding {
  /** Why the slots must not move as a whole. */
  readonly obstacle?: string | undefined
  readonly warning?: string | undefined
}

async function checkVersion({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  for (const node of [source, target]) {
    const { untestedName } = await serverFacts(node)
    if (untestedName === undefined) continue
    const fact = `${node.name} runs ${untestedName}, which is newer than any server that trib was tested on.`
    return migration === 'atomic' ? { warning: fact } : { obstacle: fact, warning: `${fact} Keys move one by one, by MIGRATE.` }
  }
  return {}
}

/** An atomic migration completes although its target refuses what it sends, and the target may lose a replica at any moment. */
async function checkWrites({ source, target }: ComingMove): Promise<Finding> {
  await refuseWithoutDisk(target)
  if ((await commonDialect(source, target)) === undefined || (await replicasToWrite(target)) === undefined) return {}
  return { obstacle: `${target.name} may refuse writes while too few replicas follow it (min-replicas-to-write).` }
}

async function checkMsetex({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  const calls = await MsetexCalls.at(source)
  if (calls.count === 0) return {}
  if (calls.count === undefined) return migration === 'atomic' || (await commonDialect(source, target)) === undefined ? {} : { obstacle: `This user may not ask ${source.name} whether clients send MSETEX, which an atomic migration drops.` }
  const obstacle = `Clients have sent MSETEX to ${source.name}, which an atomic migration drops.`
  if (await calls.areRouted()) return { obstacle }
  await calls.refuseRunning()
  return { obstacle, warning: `${source.name} does not redirect MSETEX, which clients have sent. What they write with it to a moving slot may be lost.` }
}

async function checkThreads({ source }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  const obstacle = await threadedWritesObstacle(source)
  if (obstacle !== undefined) await refuseThreadedWrites(source)
  return migration === 'atomic' ? {} : { obstacle }
}

/** Valkey leaves slots that it is importing out of an AOF without an RDB preamble, if that is rewritten meanwhile. */
async function checkAof({ source, target, targetReplicas }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) !== 'valkey') return {}
  for (const node of [target, ...targetReplicas]) {
    const preamble = await settingOf(node, 'aof-use-rdb-preamble')
    if (preamble === 'yes' || (await settingOf(node, 'appendonly')) === 'no' || (await infoOf(node, 'persistence')).get('aof_enabled') === '0') continue
    return { obstacle: `${node.name} may leave arriving keys out of its AOF (${preamble === undefined ? 'this user may not read aof-use-rdb-preamble' : 'aof-use-rdb-preamble no'}).` }
  }
  return {}
}

async function checkFields({ source, target }: ComingMove): Promise<Finding> {
  return { warning: await refuseEarlyFieldExpiry(source, target) }
}

/** An atomic migration sends the time at which a key expires, and the target reads that by its own clock. */
async function checkClocks({ source, target }: ComingMove): Promise<Finding> {
  if ((await commonDialect(source, target)) === undefined) return {}
  const aheadMs = await clockDifferenceMs(source, target)
  if (aheadMs === undefined) return { obstacle: `This user may not compare the clocks of ${source.name} and ${target.name} (TIME).` }
  if (Math.abs(aheadMs) <= SAME_CLOCK_MS) return {}
  const obstacle = `The clock of ${target.name} is ${durationText(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of ${source.name}.`
  return { obstacle, warning: `${obstacle} Keys move one by one, so that they keep their time to live.` }
}

/** A client may write its first key to another database at any moment. */
async function checkDatabases({ source, target }: ComingMove, { migration }: MoveSettings): Promise<Finding> {
  await refuseMissingDatabases(source, target)
  return migration !== 'atomic' && (await source.hasManyDatabases()) ? { obstacle: `${source.name} has several databases, and servers mix up writes to them when slots move as a whole.` } : {}
}

/** A move that another check sends key by key is asked when all have run. */
async function checkRights(move: ComingMove, settings: MoveSettings): Promise<Finding> {
  if (!(await mayGoAtomically(move, settings))) await refuseWithoutRights(move)
  return {}
}

async function mayGoAtomically({ source, target }: ComingMove, settings: MoveSettings): Promise<boolean> {
  return whyAskedForKeys(settings) === undefined && (await commonDialect(source, target)) !== undefined
}

async function refuseWithoutRights({ source, target, slots }: ComingMove): Promise<void> {
  await refuseWithoutSelect(target)
  await refuseWithoutRestore(source, target, slots)
  await refuseForbiddenKeys(source, target, slots)
}

/** Key by key, a key that the target can't load stays at the source. An atomic migration completes without it. */
async function checkTypes({ source, target, slots }: ComingMove): Promise<Finding> {
  const [isAlike, lacking] = await Promise.all([areAlike(source, target), modulesLacking(source, target)])
  if (isAlike && (lacking ?? []).length === 0) return {}
  const counts = countsBySlot(slots, await countKeys(source, slots))
  const payloads = await payloadsOf(source, counts)
  const found = counts.size > 0 ? await refuseUnreadable(target, payloads, source.name) : await readabilityAt(target, payloads)
  if (found === 'readable' && lacking?.length === 0) return {}
  const obstacle = `${target.name} may not be able to load every key of ${source.name}.`
  return { obstacle, warning: (lacking ?? []).length === 0 ? undefined : `${target.name} lacks modules that ${source.name} has: ${lacking!.map(keyText).join(', ')}. A key of their types will stop the move.` }
}

async function checkWayBack({ source, target }: ComingMove): Promise<Finding> {
  if (await areAlike(source, target)) return {}
  if (typeof (await readabilityAt(source, await payloadsOf(target, new Map()))) === 'string') return {}
  return { warning: noWayBackWarning(source, target) }
}

/** An atomic migration of Redis loads the source's libraries at the target. That replaces those of the same name, or fails if functions clash. */
async function checkFunctions({ source, target, isNewcomer }: ComingMove): Promise<Finding> {
  if (isNewcomer === true) return {}
  const [own, there] = await Promise.all([librariesIfListed(source), librariesIfListed(target)])
  if (own === undefined || there === undefined) return (await commonDialect(source, target)) === 'redis' ? { obstacle: 'This user may not list function libraries, and an atomic migration may replace some.' } : {}
  const different = notIn(own, there)
  const warning = `${target.name} lacks function libraries of ${source.name}, or has other code for them: ${different.map(keyText).join(', ')}.`
  return different.length === 0 ? {} : { warning, obstacle: warning }
}

/** A replica skips a key that it can't load, and stays connected. The next failover would lose it. */
async function checkReplicas({ source, target, slots, targetReplicas }: ComingMove): Promise<Finding> {
  for (const replica of targetReplicas) {
    await refuseMissingDatabases(source, replica)
    if ((await isLikeItsPrimary(replica, source)) || (await isLikeItsPrimary(replica, target))) continue
    const counts = countsBySlot(slots, await countKeys(source, slots))
    if (counts.size > 0) await refuseUnreadableAtReplica(replica, target, await payloadsOf(source, counts), source.name)
  }
  return {}
}

/** An older replica does not know the command with which its primary deletes whole slots. It would keep their keys, and could bring them back. */
async function checkSourceReplicas({ source, target, sourceReplicas = [] }: ComingMove): Promise<Finding> {
  const dialect = sourceReplicas.length === 0 ? undefined : await commonDialect(source, target)
  if (dialect === undefined) return {}
  for (const replica of sourceReplicas) {
    if (!(await offeredDialects(replica)).has(dialect)) return { obstacle: `Replica ${replica.name} has no atomic migration, and would keep the keys that leave its master.` }
  }
  return {}
}

/** A primary that gives away its last slot becomes a replica of the receiver, and drops its own libraries. */
async function checkLastSlot(source: TribNode, moves: readonly ComingMove[]): Promise<Finding> {
  const leaving = new Set(moves.flatMap(({ slots }) => slots))
  const owned = slotsOf((await source.view()).myself.slotRanges)
  if (owned.length === 0 || !owned.every((slot) => leaving.has(slot))) return {}
  if ((await settingOf(source, 'cluster-allow-replica-migration')) !== 'no') {
    await refuseReplicaWithoutModules(source, moves.at(-1)!.target, 'set cluster-allow-replica-migration to no at this node and its replicas')
  }
  const [own, ...others] = await Promise.all([source, ...moves.map(({ target }) => target)].map(librariesIfListed))
  if (own === undefined) return { warning: `This user may not list function libraries. Any that only ${source.name} has are lost with its last slot.` }
  const only = [...own].filter(([name, code]) => others.every((there) => there !== undefined && there.get(name) !== code)).map(([name]) => name)
  if (only.length === 0) return {}
  throw new TribRefusal('TARGET_REFUSES', [
    `[ERR] Node ${source.name} would lose function libraries with its last slot that none of the receiving nodes has: ${only.map(keyText).join(', ')}.`,
    '      Load the same code there (FUNCTION LOAD), or delete them if nobody calls them (FUNCTION DELETE). A node that is older than 7.0 cannot load them.',
  ])
}

async function checkRoom(target: TribNode, moves: readonly ComingMove[], { allowsEviction }: MoveSettings, signal: AbortSignal | undefined): Promise<Finding> {
  const room = await roomAt(target)
  if (room === undefined) return unknownRoom(target).then((warning) => ({ warning, obstacle: warning }))
  // A source that has given away its last slot is a replica now. In a rollback it drops what it holds before it gets its keys back.
  if ((await target.view()).myself.role === 'replica') return { obstacle: `${target.name} has little room left under maxmemory.` }
  const sizeBytes = await sizeOfMoves(moves, room, signal)
  const warning = refuseWithoutRoom(target.name, room, sizeBytes, allowsEviction === true)
  if (room.evicts && allowsEviction !== true) {
    const warnings = await Promise.all(moves.map(({ source }) => unmeasuredWarning(source, target.name, room)))
    return { warning: warnings.find((text) => text !== undefined), obstacle: `${target.name} evicts keys when it is full, so its room is watched while keys move.` }
  }
  return { warning, obstacle: sizeBytes > room.freeBytes * SAFE_SHARE_OF_ROOM ? `${target.name} has little room left under maxmemory.` : undefined }
}

async function checkReplicaRoom(target: TribNode, moves: readonly ComingMove[], { allowsEviction }: MoveSettings, signal: AbortSignal | undefined): Promise<Finding> {
  const small = await smallestReplica(target, moves[0]!.targetReplicas)
  return { warning: small && refuseWithoutRoom(small.name, small.room, await sizeOfMoves(moves, small.room, signal), allowsEviction === true) }
}

async function sizeOfMoves(moves: readonly ComingMove[], room: Room, signal: AbortSignal | undefined): Promise<number> {
  let sizeBytes = 0
  for (const { source, slots } of moves) sizeBytes += await sizeOfKeys(source, countsBySlot(slots, await countKeys(source, slots)), await keysToMeasure(source, room.freeBytes / moves.length), signal)
  return sizeBytes
}

/** An atomic import deletes what the target has of its slots, and a node that hides keys doesn't say which slots they belong to. */
async function checkTotal(target: TribNode, moves: readonly ComingMove[]): Promise<Finding> {
  const dialects = await Promise.all(moves.map(({ source }) => commonDialect(source, target)))
  if (dialects.every((dialect) => dialect === undefined)) return {}
  const { myself } = await target.view()
  const { hiddenCount } = await readNodeKeys(target, myself)
  if (hiddenCount === 0) return {}
  const obstacle = `${target.name} has ${hiddenCount} key(s) of slots that it does not serve.`
  return { obstacle, warning: `${obstacle} Keys move one by one, so that none of them is deleted.` }
}
