import { roleOf } from '../import/source-role.ts'
import { infoOf } from '../import/live/info-of.ts'
import type { MeasureKeys, MemoryGuard } from '../mover/move-meter.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import { formatDecimalBytes } from '../../shared/format.ts'
import { preflightMessages } from '../messages/preflight.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'
import { MAX_COMPACT_BYTES } from './encodings.ts'
import { LimitWatch, type Servers } from './limit-watch.ts'
import { RESERVE_BYTES, roomAt, type Room } from './room.ts'

const MAX_KEYS = 20
/** Other sources may have a batch on its way to the same node. */
const BATCHES_UNDER_WAY = 3
/** A value in a compact encoding may take this many times the memory at a node whose limits for such encodings are lower. */
const COMPACT_GROWTH = 10
/** For keys that are larger than those so far. */
const MARGIN = 2

interface Look {
  readonly room: Room
  readonly evictedCount: number
}

/** Watches nodes that would make room by evicting, and never say no. Batches are small, and stop while the next one would still fit. */
export class RoomWatch implements MemoryGuard {
  private readonly nodes: Servers
  /** By node id. */
  private readonly atStart: ReadonlyMap<string, Look>
  private readonly others: LimitWatch
  private sentCount = 0

  private constructor(nodes: Servers, atStart: ReadonlyMap<string, Look>, others: LimitWatch) {
    this.others = others
    this.nodes = nodes
    this.atStart = atStart
  }

  /** Undefined if the nodes may evict. */
  static async over(
    nodeIds: readonly string[],
    { nodes, settings }: { readonly nodes: Servers; readonly settings: OperationContext['settings'] },
  ): Promise<RoomWatch | undefined> {
    if (settings.allowsEviction === true) return undefined
    const looks = await Promise.all(nodeIds.map((nodeId) => unlessGone(async () => lookAt(await nodes.get(nodeId)))))
    const evicting = new Map(
      nodeIds.flatMap((nodeId, i) => (looks[i] === undefined ? [] : [[nodeId, looks[i]] as const])),
    )
    return new RoomWatch(nodes, evicting, await LimitWatch.over(nodeIds, nodes))
  }

  /** The same for a server outside the cluster. */
  static overServer(server: TribNode, settings: OperationContext['settings']): Promise<RoomWatch | undefined> {
    return RoomWatch.over([server.name], { nodes: { get: async () => server, nameOf: (name) => name }, settings })
  }

  get hasEvictingNode(): boolean {
    return this.atStart.size > 0
  }

  get mostKeysAtOnce(): number {
    return this.hasEvictingNode ? Math.min(MAX_KEYS, Math.max(1, this.sentCount)) : Infinity
  }

  refuseNewEviction(receiver?: string): Promise<void> {
    return this.others.refuseEvicting(receiver)
  }

  /** Where sizes are not known, the keys so far tell how much room the next ones need. */
  async admit(keyCount: number, measure?: MeasureKeys, receiver?: string): Promise<void> {
    await this.refuseNewEviction(receiver)
    if (!this.hasEvictingNode) return
    const sizes = (await measure?.()) ?? []
    const mostBytes =
      BATCHES_UNDER_WAY *
      sizes.reduce((sum, size) => sum + size * (size <= MAX_COMPACT_BYTES ? COMPACT_GROWTH : MARGIN), 0)
    for (const [nodeId, start] of this.atStart) {
      const name = this.nodes.nameOf(nodeId)
      const now =
        (receiver ?? name) === name ? await unlessGone(async () => lookAt(await this.nodes.get(nodeId))) : undefined
      if (now === undefined) continue
      if (now.evictedCount > start.evictedCount)
        throw new TribRefusal('KEYS_MISSING', [
          preflightMessages.evictedMeanwhile(name, now.evictedCount - start.evictedCount),
          preflightMessages.raiseMaxmemory,
        ])
      const usualBytes = (MARGIN * keyCount * (start.room.freeBytes - now.room.freeBytes)) / Math.max(1, this.sentCount)
      if (RESERVE_BYTES + Math.max(mostBytes, usualBytes) <= now.room.freeBytes) continue
      throw new TribRefusal('TARGET_REFUSES', [
        preflightMessages.wouldEvictNext(name, formatDecimalBytes(now.room.freeBytes), now.room.policy),
        preflightMessages.raiseMaxmemory,
      ])
    }
    this.sentCount += keyCount
  }
}

/** Undefined for a node that does not evict, as a replica doesn't. */
async function lookAt(node: TribNode): Promise<Look | undefined> {
  const room = await roomAt(node)
  return room?.evicts === true && (await roleOf(node)).primary === undefined
    ? { room, evictedCount: Number((await infoOf(node, 'stats')).get('evicted_keys') ?? 0) }
    : undefined
}
