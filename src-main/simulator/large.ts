import { type ClusterNode, isPrimary } from '../engine/cluster/node.ts'
import { drawSchedule, type Schedule } from './schedule.ts'
import type { SimNode } from './sim-node.ts'
import type { World } from './world.ts'

export interface LargeCluster {
  /** Half of them primaries. */
  readonly nodes: number
  /** Primaries that lose their power at the same moment. */
  readonly kill: number
  readonly nodeTimeoutMs: number
  readonly seed: number
}

/** Elections of many shards at the same moment split the votes; the losers of a round try again after four node timeouts. */
export const REPLACED_WITHIN_TIMEOUTS = 40

export function largeSchedule({ seed, nodes, nodeTimeoutMs }: LargeCluster): Schedule {
  const base = drawSchedule({ seed, nodes: 6, weather: 'calm' })
  return {
    ...base,
    nodes,
    primaries: Math.floor(nodes / 2),
    nodeTimeoutMs,
    clients: 0,
    baseDelayMs: 1,
    jitterMs: 2,
    faults: [],
  }
}

/** Takes the power from the first `kill` primaries. Answers whether every living node saw each of them replaced in time. */
export function losePrimaries(world: World, kill: number): boolean {
  const victims = world.nodes.slice(0, kill)
  const living = world.nodes.slice(kill)
  for (const node of victims) node.losePower()
  return world.runUntil(
    () => living.every((node) => node.core.state === 'ok' && sawReplaced(node, victims)),
    REPLACED_WITHIN_TIMEOUTS * world.schedule.nodeTimeoutMs,
  )
}

function sawReplaced(node: SimNode, victims: readonly SimNode[]): boolean {
  return victims.every((victim) => !ownsSlots(node.core.node(victim.core.myself.id)))
}

function ownsSlots(node: ClusterNode | undefined): boolean {
  return node !== undefined && isPrimary(node) && node.slotCount > 0
}
