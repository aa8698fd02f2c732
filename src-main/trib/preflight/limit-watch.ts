import { withTimeout } from '../../shared/timeout.ts'
import { roleOf } from '../import/source-role.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { unlessGone } from '../verify/holders.ts'
import { memoryFacts, roomAt, roomIn } from './room.ts'

const LOOK_EVERY_MS = 25
/** Keeps the cost low where keys go to many nodes. */
const MORE_MS_PER_NODE = 2
/** A node that hangs must not hold up the checks for its failover. A later answer counts for the next batch. */
const WAIT_MS = 250
const RETRY_MS = 5000

export type Servers = Pick<OperationContext['nodes'], 'get' | 'nameOf'>

export interface EvictingNode {
  readonly nodeId: string
  readonly policy: string
  /** False if it had such settings at the start, as a replica. */
  readonly isNewSetting: boolean
}

interface Watched {
  readonly nodeId: string
  readonly isNewSetting: boolean
  /** Only while it evicts. */
  policy: string | undefined
  dueAtMs: number
}

/** Notices when nodes begin to evict: because their settings change, or because they become primaries. */
export class LimitWatch {
  private readonly nodes: Servers
  private readonly watched: readonly Watched[]

  private constructor(nodes: Servers, watched: readonly Watched[]) {
    this.nodes = nodes
    this.watched = watched
  }

  static async over(nodeIds: readonly string[], nodes: Servers): Promise<LimitWatch> {
    const rooms = await Promise.all(nodeIds.map((nodeId) => unlessGone(async () => roomAt(await nodes.get(nodeId)))))
    return new LimitWatch(
      nodes,
      nodeIds.map((nodeId, i) => ({ nodeId, isNewSetting: rooms[i]?.evicts !== true, policy: undefined, dueAtMs: 0 })),
    )
  }

  /** @param receiver a node's name, if only that one matters */
  async evicting(receiver?: string): Promise<EvictingNode[]> {
    const some = this.watched.filter(({ nodeId }) => receiver === undefined || this.nodes.nameOf(nodeId) === receiver)
    const pauseMs = LOOK_EVERY_MS + MORE_MS_PER_NODE * (some.length - 1)
    const looks = some.filter(({ dueAtMs }) => dueAtMs <= performance.now()).map((one) => this.look(one, pauseMs))
    if (looks.length > 0) await withTimeout(Promise.all(looks), WAIT_MS)
    return some.flatMap(({ nodeId, policy, isNewSetting }) =>
      policy === undefined ? [] : [{ nodeId, policy, isNewSetting }],
    )
  }

  private async look(watched: Watched, pauseMs: number): Promise<void> {
    watched.dueAtMs = Infinity
    const hasAnswered = await unlessGone(async () => {
      const node = await this.nodes.get(watched.nodeId)
      const room = roomIn(await memoryFacts(node, LONG_TIMEOUT_MS))
      watched.policy = room?.evicts === true && (await roleOf(node)).primary === undefined ? room.policy : undefined
      return true
    })
    watched.dueAtMs = performance.now() + (hasAnswered === true ? pauseMs : RETRY_MS)
  }
}
