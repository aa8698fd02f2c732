import type { Shard, Topology, TopologyNode } from '../../src-main/contract/model.ts'
import { type Choice, type Deed, type DeedName, isGone, isWell, type Scene, slotsOf } from './deed.ts'
import { addReplica, failover, forget, grow, handOver, handSlots, plan, rebalance, removeNode, removeShard, replicate, reshard, shrink, spreadSlots } from './deed-plans.ts'
import { create, isBlank, KEY_JOBS } from './jobs.ts'
import { nodeDeeds as deedsOfSandboxNode } from './node-deeds.ts'

/* Which deeds there are for a node, a shard and a cluster. Menus, buttons, the palette and advice all read these lists. */

export function nodeDeeds(node: TopologyNode, scene: Scene): Deed[] {
  const talk: Deed[] = isWell(node) ? [{ name: 'terminal', act: { do: 'terminal', node: { host: node.host, port: node.port } } }] : []
  return [...(scene.topology.kind === 'cluster' && scene.mayChange ? memberDeeds(node, scene) : []), ...talk, ...sandboxDeeds(node, scene)]
}

/** What changes the node's place in its cluster. */
function memberDeeds(node: TopologyNode, scene: Scene): Deed[] {
  if (isGone(node)) return [forget(node, scene)]
  if (!isWell(node)) return []
  if (isBlank(scene)) return [create(scene)]
  if (node.role === 'replica') return [{ name: 'promote', act: failover(node, scene) }, replicate(node, scene), removeNode(node, scene)]
  if (node.role !== 'primary') return []
  if (slotsOf(node.nodeId, scene) === 0) return [{ name: 'take-slots', act: plan({ kind: 'rebalance', useEmptyPrimaries: true }) }, replicate(node, scene), addReplica(scene, node.nodeId), removeNode(node, scene)]
  return [spreadSlots(node, scene), handOver(scene.shardOf.get(node.nodeId), scene), addReplica(scene, node.nodeId), removeNode(node, scene)]
}

/** Stopping and starting the server itself. Only a sandbox can do that. */
export function sandboxDeeds({ port }: TopologyNode, { sandbox, mayChange }: Scene): Deed[] {
  const node = sandbox?.nodes.find((each) => each.port === port)
  if (sandbox === undefined || node === undefined || !mayChange) return []
  const hasEnded = node.status === 'stopped' || node.status === 'crashed'
  return deedsOfSandboxNode(sandbox, node).map((deed) => ({ name: deed === 'restart' && hasEnded ? 'sandbox-start' : `sandbox-${deed}`, act: { do: 'sandbox', sandboxId: sandbox.sandboxId, port, deed } }))
}

export function shardDeeds(shard: Shard, scene: Scene): Deed[] {
  if (!scene.mayChange || scene.topology.kind !== 'cluster') return []
  return [...(shard.slotCount === 0 ? [] : [handSlots(shard, scene)]), handOver(shard, scene), addReplica(scene, shard.primaryId), removeShard(shard, scene)]
}

export function clusterDeeds(scene: Scene): Deed[] {
  const { topology, mayChange } = scene
  if (topology.kind !== 'cluster') return mayChange ? sentinelDeeds(topology) : []
  const check: Deed = { name: 'check', act: { do: 'check' } }
  if (!mayChange) return [check]
  if (isBlank(scene)) return [create(scene), check]
  return [grow(scene), rebalance(scene), shrink(scene), reshard(scene), { name: 'restart-all', act: plan({ kind: 'restart' }) }, { name: 'repair', act: plan({ kind: 'fix' }) }, ...KEY_JOBS, check]
}

/** Deeds for nodes, as long as none is selected: each asks for its node first. */
export function anyNodeDeeds(scene: Scene): Deed[] {
  const isChangeable = scene.mayChange && scene.topology.kind === 'cluster'
  const ofSandbox: readonly DeedName[] = scene.sandbox === undefined || !scene.mayChange ? [] : ['sandbox-start', 'sandbox-restart', 'sandbox-shutdown', 'sandbox-kill']
  const names: readonly DeedName[] = [...(isChangeable ? ['promote', 'spread-slots', 'remove-node', 'replicate', 'forget'] as const : []), 'terminal', ...ofSandbox]
  return [...(isChangeable ? [addReplica(scene)] : []), ...names.map((name): Deed => ({ name, act: { do: 'choose', among: () => choicesFor(name, scene) } }))]
}

function choicesFor(name: DeedName, scene: Scene): Choice[] {
  return scene.topology.nodes.flatMap((node) => {
    const deed = nodeDeeds(node, scene).find((each) => each.name === name)
    return deed === undefined || !('act' in deed) ? [] : [{ nodeId: node.nodeId, act: deed.act }]
  })
}

/** A terminal would take other names for more than one word. */
const PLAIN_NAME = /^[\w.:-]+$/

function sentinelDeeds({ sentinelGroups = [] }: Topology): Deed[] {
  return sentinelGroups.flatMap(({ name, sentinels }): Deed[] => {
    const sentinel = sentinels.find(({ opinion }) => opinion !== undefined)
    if (sentinel === undefined || !PLAIN_NAME.test(name)) return []
    return [{ name: 'sentinel-failover', act: { do: 'terminal', node: { host: sentinel.host, port: sentinel.port }, command: `SENTINEL FAILOVER ${name}` } }]
  })
}
