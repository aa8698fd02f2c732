import { countsBySlot, sampleNames } from '../key-sample.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { keySizes } from '../mover/key-sizes.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { refuseStopped } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { ComingMove, Finding } from './coming-move.ts'
import { refuseLargerEncodings } from './encodings.ts'
import {
  bytesPerKey,
  keysToMeasure,
  refuseWithoutRoom,
  roomAt,
  smallestReplica,
  unknownRoom,
  unmeasuredWarning,
  type Room,
} from './room.ts'

/** An atomic import ignores `maxmemory`, and a size is only an estimate. Above this share of the room, the target is asked key by key. */
const SAFE_SHARE_OF_ROOM = 0.5

export async function checkRoom(
  target: TribNode,
  moves: readonly ComingMove[],
  { allowsEviction }: MoveSettings,
  signal: AbortSignal | undefined,
): Promise<Finding> {
  const room = await roomAt(target)
  if (room === undefined) return unknownRoom(target).then((warning) => ({ warning, obstacle: warning }))
  // A source that has given away its last slot is a replica now. In a rollback it drops what it holds before it gets its keys back.
  if ((await target.view()).myself.role === 'replica') return { obstacle: preflightMessages.littleRoom(target.name) }
  const sizeBytes = await sizeOfMoves(moves, room, signal)
  const warning = refuseWithoutRoom(target.name, room, sizeBytes, allowsEviction === true)
  const mayGrow = (
    await Promise.all(moves.map(({ source }) => refuseLargerEncodings(source, target, room, allowsEviction === true)))
  ).includes(true)
  if (room.evicts && allowsEviction !== true) {
    const warnings = await Promise.all(moves.map(({ source }) => unmeasuredWarning(source, target.name, room)))
    return {
      warning: warnings.find((text) => text !== undefined),
      obstacle: preflightMessages.roomWatched(target.name),
    }
  }
  return {
    warning,
    obstacle:
      mayGrow || sizeBytes > room.freeBytes * SAFE_SHARE_OF_ROOM
        ? preflightMessages.littleRoom(target.name)
        : undefined,
  }
}

export async function checkReplicaRoom(
  target: TribNode,
  moves: readonly ComingMove[],
  { allowsEviction }: MoveSettings,
  signal: AbortSignal | undefined,
): Promise<Finding> {
  const small = await smallestReplica(target, moves[0]!.targetReplicas)
  return {
    warning:
      small &&
      refuseWithoutRoom(small.name, small.room, await sizeOfMoves(moves, small.room, signal), allowsEviction === true),
  }
}

async function sizeOfMoves(moves: readonly ComingMove[], room: Room, signal: AbortSignal | undefined): Promise<number> {
  let sizeBytes = 0
  for (const { source, slots } of moves)
    sizeBytes += await sizeOfKeys(
      source,
      countsBySlot(slots, await countKeys(source, slots)),
      await keysToMeasure(source, room.freeBytes / moves.length),
      signal,
    )
  return sizeBytes
}

/**
 * The memory that a node's keys of some slots take, by MEMORY USAGE. A key that can't be measured counts with the node's bytes per key.
 * @param counts how many keys the node has of each slot
 * @param most above this many keys, a sample is measured
 * @throws TribRefusal, ConnectFailure
 */
async function sizeOfKeys(
  node: TribNode,
  counts: ReadonlyMap<number, number>,
  most: number,
  signal: AbortSignal | undefined,
): Promise<number> {
  let [measuredCount, measuredBytes] = [0, 0]
  for await (const { database, names } of sampleNames(node, counts, most)) {
    refuseStopped(signal)
    measuredCount += names.length
    const sizes = await keySizes(database, names)
    const usualBytes = sizes.includes(0) ? await bytesPerKey(node) : 0
    for (const size of sizes) measuredBytes += size || usualBytes
  }
  const keyCount = [...counts.values()].reduce((sum, count) => sum + count, 0)
  return Math.round(keyCount * (measuredBytes > 0 ? measuredBytes / measuredCount : await bytesPerKey(node)))
}
