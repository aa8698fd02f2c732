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

interface FirstLook extends Look {
  /** How many keys had been admitted by then. */
  readonly sentCount: number
}

/** Watches nodes that would make room by evicting, and never say no. Batches are small, and stop while the next one would still fit. */
export class RoomWatch implements MemoryGuard {
  private readonly nodes: Servers
  /** By node id. */
  private readonly firstLooks = new Map<string, FirstLook>()
  private readonly others: LimitWatch
  private sentCount = 0

  private constructor(nodes: Servers, others: LimitWatch) {
    this.nodes = nodes
    this.others = others
  }

  /** Undefined if the nodes may evict. */
  static async over(
    nodeIds: readonly string[],
    { nodes, settings }: { readonly nodes: Servers; readonly settings: OperationContext['settings'] },
  ): Promise<RoomWatch | undefined> {
    if (settings.allowsEviction === true) return undefined
    const looks = await Promise.all(nodeIds.map((nodeId) => lookAt(nodes, nodeId)))
    const otherIds = nodeIds.filter((_, i) => looks[i] === undefined)
    const watch = new RoomWatch(nodes, await LimitWatch.over(otherIds, nodes))
    for (const [i, nodeId] of nodeIds.entries()) watch.begin(nodeId, looks[i])
    return watch
  }

  /** The same for a server outside the cluster. */
  static overServer(server: TribNode, settings: OperationContext['settings']): Promise<RoomWatch | undefined> {
    return RoomWatch.over([server.name], { nodes: { get: async () => server, nameOf: (name) => name }, settings })
  }

  get hasEvictingNode(): boolean {
    return this.firstLooks.size > 0
  }

  get mostKeysAtOnce(): number {
    return this.hasEvictingNode ? Math.min(MAX_KEYS, Math.max(1, this.sentCount)) : Infinity
  }

  /** A replica that has become a primary is watched from now on. Nothing has checked the room under a new setting. */
  async newEviction(receiver?: string): Promise<TribRefusal | undefined> {
    for (const { nodeId, policy, isNewSetting } of await this.others.evicting(receiver)) {
      if (isNewSetting)
        return new TribRefusal('TARGET_REFUSES', [preflightMessages.evictsNow(this.nodes.nameOf(nodeId), policy)])
      if (!this.firstLooks.has(nodeId)) this.begin(nodeId, await lookAt(this.nodes, nodeId))
    }
    return undefined
  }

  private begin(nodeId: string, look: Look | undefined): void {
    if (look !== undefined) this.firstLooks.set(nodeId, { ...look, sentCount: this.sentCount })
  }

  /** Where sizes are not known, the keys so far tell how much room the next ones need. */
  async admit(keyCount: number, measure?: MeasureKeys, receiver?: string): Promise<void> {
    const refusal = await this.newEviction(receiver)
    if (refusal !== undefined) throw refusal
    if (!this.hasEvictingNode) return
    const sizes = (await measure?.()) ?? []
    const mostBytes =
      BATCHES_UNDER_WAY *
      sizes.reduce((sum, size) => sum + size * (size <= MAX_COMPACT_BYTES ? COMPACT_GROWTH : MARGIN), 0)
    for (const [nodeId, start] of this.firstLooks) {
      const name = this.nodes.nameOf(nodeId)
      const now = (receiver ?? name) === name ? await lookAt(this.nodes, nodeId) : undefined
      if (now === undefined) continue
      if (now.evictedCount > start.evictedCount)
        throw new TribRefusal('KEYS_MISSING', [
          preflightMessages.evictedMeanwhile(name, now.evictedCount - start.evictedCount),
          preflightMessages.raiseMaxmemory,
        ])
      const usualBytes =
        (MARGIN * keyCount * (start.room.freeBytes - now.room.freeBytes)) /
        Math.max(1, this.sentCount - start.sentCount)
      if (RESERVE_BYTES + Math.max(mostBytes, usualBytes) <= now.room.freeBytes) continue
      throw new TribRefusal('TARGET_REFUSES', [
        preflightMessages.wouldEvictNext(name, formatDecimalBytes(now.room.freeBytes), now.room.policy),
        preflightMessages.raiseMaxmemory,
      ])
    }
    this.sentCount += keyCount
  }
}

/** Undefined for a node that is gone or does not evict, as a replica doesn't. */
function lookAt(nodes: Servers, nodeId: string): Promise<Look | undefined> {
  return unlessGone(async () => {
    const node = await nodes.get(nodeId)
    const room = await roomAt(node)
    return room?.evicts === true && (await roleOf(node)).primary === undefined
      ? { room, evictedCount: Number((await infoOf(node, 'stats')).get('evicted_keys') ?? 0) }
      : undefined
  })
}
