import type { Brake } from '../mover/move-meter.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import { bytesText } from '../transcript/lines.ts'
import { unlessGone } from '../verify/holders.ts'
import { roomAt } from './room.ts'

/** The next keys may be larger than those so far. */
const MARGIN = 3

/**
 * Watches nodes that would make room by evicting, and never say no. Keys may take many times the memory there that they take at their
 * source, because the limits of compact encodings differ. So batches begin small, and stop while the next one would still fit.
 */
export class RoomWatch implements Brake {
  private readonly nodes: OperationContext['nodes']
  /** By node id. */
  private readonly freeBytesAtStart: ReadonlyMap<string, number>
  private sentCount = 0

  private constructor(nodes: OperationContext['nodes'], freeBytesAtStart: ReadonlyMap<string, number>) {
    this.nodes = nodes
    this.freeBytesAtStart = freeBytesAtStart
  }

  /** Undefined if none of these nodes evicts, or if they may. */
  static async over(nodeIds: readonly string[], { nodes, settings }: Pick<OperationContext, 'nodes' | 'settings'>): Promise<RoomWatch | undefined> {
    if (settings.allowsEviction === true) return undefined
    const rooms = await Promise.all(nodeIds.map((nodeId) => unlessGone(async () => roomAt(await nodes.get(nodeId)))))
    const evicting = new Map(nodeIds.flatMap((nodeId, i) => (rooms[i]?.evicts === true ? [[nodeId, rooms[i].freeBytes] as const] : [])))
    return evicting.size === 0 ? undefined : new RoomWatch(nodes, evicting)
  }

  get mostKeysAtOnce(): number {
    return Math.max(1, this.sentCount)
  }

  async admit(keyCount: number): Promise<void> {
    for (const [nodeId, atStartBytes] of this.freeBytesAtStart) {
      const room = await unlessGone(async () => roomAt(await this.nodes.get(nodeId)))
      if (room?.evicts !== true) continue
      const neededBytes = (MARGIN * keyCount * (atStartBytes - room.freeBytes)) / this.mostKeysAtOnce
      if (neededBytes <= room.freeBytes) continue
      throw new TribRefusal('TARGET_REFUSES', [
        `[ERR] Node ${this.nodes.nameOf(nodeId)} has only ${bytesText(room.freeBytes)} left under maxmemory, and would evict keys for the next ones (${room.policy}).`,
        '      Raise maxmemory, or allow that with --allow-eviction.',
      ])
    }
    this.sentCount += keyCount
  }
}
