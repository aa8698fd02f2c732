import { setTimeout as delay } from 'node:timers/promises'
import { roleOf } from '../import/source-role.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import { unlessGone } from '../verify/holders.ts'
import { memoryFacts, roomAt, roomIn, type Room } from './room.ts'

const LOOK_EVERY_MS = 25
/** A node that hangs must not hold up the checks for its failover. A later answer counts for the next batch. */
const WAIT_MS = 250
const RETRY_MS = 1000

export type Servers = Pick<OperationContext['nodes'], 'get' | 'nameOf'>

interface Watched {
  readonly nodeId: string
  readonly isPrimary: boolean
  room: Room | undefined
  dueAtMs: number
}

/** Watches nodes that did not evict when the work began. Keys go to them in large batches, whose sizes nobody has measured. */
export class LimitWatch {
  private readonly nodes: Servers
  private readonly watched: readonly Watched[]

  private constructor(nodes: Servers, watched: readonly Watched[]) {
    this.nodes = nodes
    this.watched = watched
  }

  static async over(nodeIds: readonly string[], nodes: Servers): Promise<LimitWatch> {
    const watched = await Promise.all(
      nodeIds.map((nodeId) =>
        unlessGone(async () => {
          const node = await nodes.get(nodeId)
          const [room, { primary }] = await Promise.all([roomAt(node), roleOf(node)])
          return room?.evicts === true ? undefined : { nodeId, isPrimary: primary === undefined, room, dueAtMs: 0 }
        }),
      ),
    )
    return new LimitWatch(
      nodes,
      watched.filter((one) => one !== undefined),
    )
  }

  /** @param receiver a node's name; without it, all primaries @throws TribRefusal TARGET_REFUSES if one evicts now */
  async refuseEvicting(receiver?: string): Promise<void> {
    const receivers = this.watched.filter(({ nodeId, isPrimary }) =>
      receiver === undefined ? isPrimary : this.nodes.nameOf(nodeId) === receiver,
    )
    const looks = receivers.filter(({ dueAtMs }) => dueAtMs <= performance.now()).map((one) => this.look(one))
    if (looks.length > 0) await Promise.race([Promise.all(looks), delay(WAIT_MS, undefined, { ref: false })])
    for (const { nodeId, room } of receivers)
      if (room?.evicts === true)
        throw new TribRefusal('TARGET_REFUSES', [preflightMessages.evictsNow(this.nodes.nameOf(nodeId), room.policy)])
  }

  private async look(watched: Watched): Promise<void> {
    watched.dueAtMs = Infinity
    const answer = await unlessGone(async () => ({
      room: roomIn(await memoryFacts(await this.nodes.get(watched.nodeId), LONG_TIMEOUT_MS)),
    }))
    watched.dueAtMs = performance.now() + (answer === undefined ? RETRY_MS : LOOK_EVERY_MS)
    if (answer !== undefined) watched.room = answer.room
  }
}
