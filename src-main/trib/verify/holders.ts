import type { NodePool } from '../operation/node-pool.ts'
import { slotsOf } from '../../shared/slots.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'
import type { Holder } from './snapshot.ts'

/** The nodes of these shards, as they were when the plan was made: each primary with its replicas. */
export function shardMembers(nodes: NodePool, nodeIds: readonly string[]): string[] {
  const shards = new Set(
    nodes.members.filter(({ nodeId }) => nodeIds.includes(nodeId)).map(({ nodeId, primaryId }) => primaryId ?? nodeId),
  )
  return nodes.members.filter(({ nodeId, primaryId }) => shards.has(primaryId ?? nodeId)).map(({ nodeId }) => nodeId)
}

/** Those of the nodes that answer, with their views. */
export async function reachable(nodes: NodePool, nodeIds: readonly string[]): Promise<Holder[]> {
  const views = await Promise.all(
    nodeIds.map((nodeId) =>
      unlessGone(async () => {
        const node = await nodes.get(nodeId)
        return { node, ...(await node.view()) }
      }),
    ),
  )
  return views.filter((view) => view !== undefined)
}

/** Undefined if a node can't be reached or won't answer now. Whoever needs its keys notices that they are lacking. */
export async function unlessGone<T>(ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await ask()
  } catch (error) {
    if (asRefusal(error) instanceof TribRefusal) return undefined
    throw error
  }
}

/**
 * The primaries among some nodes. One that has not heard yet of its replica's takeover is left out, for it is about to drop its keys.
 * @param standInIds replicas that count in place of their primary if that doesn't answer
 */
export function holdersAmong(all: readonly Holder[], nodes: NodePool, standInIds: readonly string[] = []): Holder[] {
  const primaries = all.filter(({ myself }) => myself.role !== 'replica')
  const shardOf = ({ myself: { nodeId } }: Holder): string =>
    nodes.members.find((node) => node.nodeId === nodeId)?.primaryId ?? nodeId
  const current = primaries.filter(
    (one) => !primaries.some((other) => shardOf(other) === shardOf(one) && supersedes(other, one)),
  )
  const standIns = all.filter(
    ({ myself }) =>
      standInIds.includes(myself.nodeId) &&
      myself.role === 'replica' &&
      !primaries.some((one) => one.myself.nodeId === myself.primaryId),
  )
  return [
    ...current,
    ...standIns.map((one) => ({
      ...one,
      myself: {
        ...one.myself,
        slotRanges: one.lines.find(({ nodeId }) => nodeId === one.myself.primaryId)?.slotRanges ?? [],
      },
    })),
  ]
}

function supersedes({ myself: other }: Holder, { myself: one }: Holder): boolean {
  const first = one.slotRanges[0]?.[0]
  return first !== undefined && other.configEpoch > one.configEpoch && slotsOf(other.slotRanges).includes(first)
}
