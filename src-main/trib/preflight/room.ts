import { replyBytes } from '../../resp/reply-value.ts'
import { infoFields } from '../../client/replies/info.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import { datasetBytes, mayMeasureKeys } from '../mover/key-sizes.ts'
import { TribRefusal } from '../refusal.ts'
import { formatDecimalBytes } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import type { TribNode } from '../trib-node.ts'

/** How much more a node may hold. */
export interface Room {
  readonly limitBytes: number
  readonly freeBytes: number
  /** By how much it is over its limit. */
  readonly excessBytes: number
  /** Its `maxmemory-policy`. */
  readonly policy: string
  readonly evicts: boolean
}

/** Only nodes with a limit are measured, so this may be generous. */
export const SAMPLE_KEYS = 10_000
/** This takes some seconds. */
const MAX_MEASURED_KEYS = 1_000_000
/** For the buffers of connections and of the cluster bus. */
export const RESERVE_BYTES = 500_000

/** Undefined if the node has no `maxmemory`, or doesn't say: see `unknownRoom`. @throws ConnectFailure */
export async function roomAt(node: TribNode): Promise<Room | undefined> {
  return roomIn(await memoryFacts(node))
}

/** The memory that counts against `maxmemory`, or 0 if the node doesn't say. @throws ConnectFailure */
export async function countedBytesAt(node: TribNode): Promise<number> {
  return countedBytesIn(await memoryFacts(node))
}

export function countedBytesIn(facts: ReadonlyMap<string, string> | undefined): number {
  return Number(facts?.get('used_memory') ?? 0) - Number(facts?.get('mem_not_counted_for_evict') ?? 0)
}

/** @param facts the fields of INFO memory */
export function roomIn(facts: ReadonlyMap<string, string> | undefined): Room | undefined {
  const [limitBytes, usedBytes] = [Number(facts?.get('maxmemory') ?? 0), countedBytesIn(facts)]
  const policy = facts?.get('maxmemory_policy') ?? 'noeviction'
  return limitBytes === 0
    ? undefined
    : {
        limitBytes,
        freeBytes: Math.max(0, limitBytes - usedBytes),
        excessBytes: Math.max(0, usedBytes - limitBytes),
        policy,
        evicts: policy !== 'noeviction',
      }
}

/**
 * The replica with the least room, of those with a lower limit than their primary's. It takes all keys for now, and evicts when it takes over.
 * @throws ConnectFailure
 */
export async function smallestReplica(
  primary: TribNode,
  replicas: readonly TribNode[],
): Promise<{ readonly name: string; readonly room: Room } | undefined> {
  if (replicas.length === 0) return undefined
  const [own, ...rooms] = await Promise.all([primary, ...replicas].map(roomAt))
  const smaller = rooms.flatMap((room, i) =>
    room !== undefined && room.limitBytes < (own?.limitBytes ?? Infinity) ? [{ name: replicas[i]!.name, room }] : [],
  )
  return smaller.sort((a, b) => a.room.freeBytes - b.room.freeBytes)[0]
}

/** A warning if this user may not ask a node how much room it has. @throws ConnectFailure */
export async function unknownRoom(node: TribNode): Promise<Message | undefined> {
  return (await memoryFacts(node)) === undefined ? preflightMessages.roomUnknown(node.name) : undefined
}

/** A warning if one key of the source might be larger than all the room of a target that evicts. @throws ConnectFailure */
export async function unmeasuredWarning(
  source: TribNode,
  targetName: string,
  room: Room,
): Promise<Message | undefined> {
  if (!room.evicts || (await keysToMeasure(source, room.freeBytes)) === SAMPLE_KEYS || (await mayMeasureKeys(source)))
    return undefined
  return preflightMessages.sizesUnknown(source.name, targetName)
}

/** A warning for a node that has no room even for trib's connections and the packets of a move. @throws ConnectFailure */
export async function fullNodeWarning(node: TribNode): Promise<Message | undefined> {
  const room = await roomAt(node)
  return room?.evicts === true && room.freeBytes < RESERVE_BYTES ? preflightMessages.alreadyFull(node.name) : undefined
}

/** By the names of INFO memory. */
export async function memoryFacts(
  node: TribNode,
  timeoutMs?: number,
): Promise<ReadonlyMap<string, string> | undefined> {
  const info = await node.send(['INFO', 'memory'], timeoutMs)
  if (info.type !== 'error') return infoFields(info)
  const [settings, stats] = (
    await node.sendAll(
      [
        ['CONFIG', 'GET', 'maxmemory*'],
        ['MEMORY', 'STATS'],
      ],
      timeoutMs,
    )
  ).map(fieldMap)
  const [limit, policy, used] = [
    settings!.get('maxmemory'),
    settings!.get('maxmemory-policy'),
    stats!.get('total.allocated'),
  ].map((value) => replyBytes(value))
  if (limit === undefined || policy === undefined || (limit !== '0' && used === undefined)) return undefined
  return new Map([
    ['maxmemory', limit],
    ['maxmemory_policy', policy],
    ['used_memory', used ?? '0'],
  ])
}

/** How many keys to measure. A sample may miss one huge key, so it is enough only if all of the server's data would fit. @throws ConnectFailure */
export async function keysToMeasure(source: TribNode, freeBytes: number): Promise<number> {
  return Number((await memoryFacts(source))?.get('used_memory') ?? Infinity) <= freeBytes
    ? SAMPLE_KEYS
    : MAX_MEASURED_KEYS
}

export async function bytesPerKey(node: TribNode): Promise<number> {
  const sizeBytes = datasetBytes(await node.send(['INFO', 'memory']))
  return (sizeBytes === Infinity ? 0 : sizeBytes) / Math.max(1, await node.databaseSize())
}

/**
 * @returns a warning if the node will evict keys, as it may
 * @throws TribRefusal TARGET_REFUSES if the keys don't fit
 */
export function refuseWithoutRoom(
  name: string,
  room: Room,
  sizeBytes: number,
  allowsEviction: boolean,
): Message | undefined {
  if (sizeBytes <= room.freeBytes) return undefined
  const lack = preflightMessages.lacksRoom(name, formatDecimalBytes(room.freeBytes), formatDecimalBytes(sizeBytes))
  if (room.evicts && allowsEviction) return preflightMessages.willEvict(lack, room.policy)
  const advice = room.evicts ? preflightMessages.wouldEvict(room.policy) : preflightMessages.makeRoom
  throw new TribRefusal('TARGET_REFUSES', [tribMessages.errorWithAdvice(lack, advice)])
}
