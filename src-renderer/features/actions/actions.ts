import type { Shard, Topology, TopologyNode } from '../../../src-main/contract/model.ts'
import { type Choice, type Action, type ActionName, isGone, isWell, type Scene, slotsOf } from './action.ts'
import {
  addReplica,
  failover,
  forget,
  grow,
  handOver,
  handSlots,
  plan,
  rebalance,
  removeNode,
  removeShard,
  replicate,
  reshard,
  shrink,
  spreadSlots,
} from './action-plans.ts'
import { breakable, faultActions, healAll } from '../sandbox/faults/fault-actions.ts'
import { create, isBlank, KEY_JOBS } from '../change/jobs.ts'
import { nodeActions as actionsOfSandboxNode } from '../sandbox/node-actions.ts'
import { unlessBarred } from './barred-actions.ts'

/* Which actions there are for a node, a shard and a cluster. Menus, buttons, the palette and advice all read these lists. */

export function nodeActions(node: TopologyNode, scene: Scene): Action[] {
  const talk: Action[] = isWell(node)
    ? [{ name: 'terminal', act: { do: 'terminal', node: { host: node.host, port: node.port } } }]
    : []
  return [
    ...(scene.topology.kind === 'cluster' && scene.mayChange ? unlessBarred(memberActions(node, scene), scene) : []),
    ...talk,
    ...sandboxActions(node, scene),
    ...faultActions([node.port], scene),
  ]
}

/** What changes the node's place in its cluster. */
function memberActions(node: TopologyNode, scene: Scene): Action[] {
  if (isGone(node)) return [forget(node, scene)]
  if (!isWell(node)) return []
  if (isBlank(scene)) return [create(scene)]
  if (node.role === 'replica')
    return [{ name: 'promote', act: failover(node, scene) }, replicate(node, scene), removeNode(node, scene)]
  if (node.role !== 'primary') return []
  if (slotsOf(node.nodeId, scene) === 0)
    return [
      { name: 'take-slots', act: plan({ kind: 'rebalance', useEmptyPrimaries: true }) },
      replicate(node, scene),
      addReplica(scene, node.nodeId),
      removeNode(node, scene),
    ]
  return [
    spreadSlots(node, scene),
    handOver(scene.shardOf.get(node.nodeId), scene),
    addReplica(scene, node.nodeId),
    removeNode(node, scene),
  ]
}

/** Stopping and starting the server itself. Only a sandbox can do that. */
export function sandboxActions({ port }: TopologyNode, { sandbox, mayBreak }: Scene): Action[] {
  const node = sandbox?.nodes.find((each) => each.port === port)
  if (sandbox === undefined || node === undefined || !mayBreak) return []
  const hasEnded = node.status === 'stopped' || node.status === 'crashed'
  return actionsOfSandboxNode(sandbox, node).map((action) => ({
    name: action === 'restart' && hasEnded ? 'sandbox-start' : `sandbox-${action}`,
    act: { do: 'sandbox', sandboxId: sandbox.sandboxId, port, action },
  }))
}

export function shardActions(shard: Shard, scene: Scene): Action[] {
  if (!scene.mayChange || scene.topology.kind !== 'cluster') return []
  const actions = [
    ...(shard.slotCount === 0 ? [] : [handSlots(shard, scene)]),
    handOver(shard, scene),
    addReplica(scene, shard.primaryId),
    removeShard(shard, scene),
  ]
  return unlessBarred(actions, scene)
}

export function clusterActions(scene: Scene): Action[] {
  const { topology, mayChange } = scene
  if (topology.kind !== 'cluster') return mayChange ? sentinelActions(topology) : []
  const check: Action = { name: 'check', act: { do: 'check' } }
  if (!mayChange) return [check]
  if (isBlank(scene)) return [...unlessBarred([create(scene)], scene), check]
  const changes: Action[] = [
    grow(scene),
    rebalance(scene),
    shrink(scene),
    reshard(scene),
    { name: 'spread-nodes', act: plan({ kind: 'spread' }) },
    { name: 'restart-all', act: plan({ kind: 'restart' }) },
    { name: 'repair', act: plan({ kind: 'fix' }) },
    ...KEY_JOBS,
  ]
  return [...unlessBarred(changes, scene), check]
}

/** Actions for nodes, as long as none is selected: each asks for its node first. */
export function anyNodeActions(scene: Scene): Action[] {
  const isChangeable = scene.mayMove
  const sandbox = breakable(scene)
  const faults = faultActions(sandbox?.nodes.slice(0, 1).map(({ port }) => port) ?? [], scene)
    .filter((action) => 'act' in action && action.name !== 'fault-heal')
    .map(({ name }) => name)
  const cure = healAll(scene)
  const ofSandbox: readonly ActionName[] =
    sandbox === undefined
      ? []
      : [
          'sandbox-start',
          'sandbox-restart',
          'sandbox-shutdown',
          'sandbox-kill',
          'sandbox-pause',
          'sandbox-resume',
          ...faults,
        ]
  const names: readonly ActionName[] = [
    ...(isChangeable ? (['promote', 'spread-slots', 'remove-node', 'replicate', 'forget'] as const) : []),
    'terminal',
    ...ofSandbox,
  ]
  return [
    ...(isChangeable ? [addReplica(scene)] : []),
    ...names.map((name): Action => ({ name, act: { do: 'choose', among: () => choicesFor(name, scene) } })),
    ...(cure === undefined ? [] : [cure]),
  ]
}

function choicesFor(name: ActionName, scene: Scene): Choice[] {
  return scene.topology.nodes.flatMap((node) => {
    const action = nodeActions(node, scene).find((each) => each.name === name)
    return action === undefined || !('act' in action) ? [] : [{ nodeId: node.nodeId, act: action.act }]
  })
}

/** A terminal would take other names for more than one word. */
const PLAIN_NAME = /^[\w.:-]+$/

function sentinelActions({ sentinelGroups = [] }: Topology): Action[] {
  return sentinelGroups.flatMap(({ name, sentinels }): Action[] => {
    const sentinel = sentinels.find(({ opinion }) => opinion !== undefined)
    if (sentinel === undefined || !PLAIN_NAME.test(name)) return []
    return [
      {
        name: 'sentinel-failover',
        subject: sentinelGroups.length > 1 ? name : undefined,
        act: {
          do: 'terminal',
          node: { host: sentinel.host, port: sentinel.port },
          command: `SENTINEL FAILOVER ${name}`,
        },
      },
    ]
  })
}
