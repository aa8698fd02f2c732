import { least } from '../../shared/extremes.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { roomAt } from '../preflight/room.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

/** A packet of the cluster bus, with what its buffer takes. */
const PACKET_BYTES = 4096
/** Two chunks are under way at a time, and buffers grow in steps. */
const SHARE_OF_ROOM = 1 / 8
const MIN_SLOTS = 4
/** Where a memory guard counts on every byte of the room. */
const GUARDED_SLOTS = 8

/**
 * How many slots may change hands at once. A node announces each slot that it takes to all others. Those packets count as used memory at both
 * ends, and a node under `maxmemory` would evict keys or refuse writes for them.
 */
export class ChunkLimit {
  private readonly limitedTarget: TribNode | undefined
  private readonly nodeCount: number
  private readonly mostForOthers: number

  private constructor(limitedTarget: TribNode | undefined, nodeCount: number, mostForOthers: number) {
    this.limitedTarget = limitedTarget
    this.nodeCount = nodeCount
    this.mostForOthers = mostForOthers
  }

  /** @throws ConnectFailure */
  static async of(target: TribNode, { nodes, meter }: Pick<OperationContext, 'nodes' | 'meter'>): Promise<ChunkLimit> {
    const rooms = await Promise.all(
      nodes.primaryIds.map((nodeId) => unlessGone(async () => roomAt(await nodes.get(nodeId)))),
    )
    const most = least([
      meter.memoryGuard?.hasEvictingNode === true ? GUARDED_SLOTS : Infinity,
      ...rooms.map((room) => slotsFitting(room?.freeBytes, 1)),
    ])
    return new ChunkLimit((await roomAt(target)) && target, nodes.members.length, most)
  }

  /** The target fills up, so it is asked each time. @throws ConnectFailure */
  async read(): Promise<number> {
    const room = this.limitedTarget && (await roomAt(this.limitedTarget))
    return Math.min(this.mostForOthers, slotsFitting(room?.freeBytes, this.nodeCount))
  }
}

function slotsFitting(freeBytes: number | undefined, linkCount: number): number {
  return Math.max(MIN_SLOTS, Math.floor(((freeBytes ?? Infinity) * SHARE_OF_ROOM) / (PACKET_BYTES * linkCount)))
}
