import type { Shard, TopologyNode } from '../../../../src-main/contract/model.ts'
import { formatAddress } from '../../../../src-main/shared/address.ts'
import { type Action, isGone, isWell, type Scene } from '../../actions/action.ts'
import { sandboxActions } from '../../actions/actions.ts'
import { addReplica, failover, handOver, plan, rebalance, removeNode, replicate } from '../../actions/action-plans.ts'
import { create, isBlank } from '../../change/jobs.ts'
import { slotMoves } from '../slot-moves.ts'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'

export type AdviceName =
  | 'blank'
  | 'primary-failed'
  | 'slots-uncovered'
  | 'slots-open'
  | 'replica-behind'
  | 'no-replica'
  | 'slots-uneven'
  | 'no-slots'
  | 'one-host'

/** Something about a cluster that should not stay as it is, and what mends it. */
export interface Advice {
  /** The same as long as it is the same matter. */
  readonly id: string
  readonly name: AdviceName
  /** A letter, an address or a host. */
  readonly about: string
  readonly count: number
  readonly actions: readonly Action[]
}

/** What the page knows beyond the topology. */
export interface AdviceScene extends Scene {
  /** A slot that the key-slot lab moves step by step. */
  readonly labSlot: number | undefined
}

/** How far a shard may be off its share, in percent. `rebalance` moves slots from 2% on, but nobody has to hurry then. */
const UNEVEN_FROM_PERCENT = 20

/** The most urgent first. */
export function adviceFor(scene: AdviceScene): Advice[] {
  if (scene.topology.kind !== 'cluster' || !scene.mayChange) return []
  if (isBlank(scene)) return [advice('blank', '', [create(scene)])]
  const urgent = [...failedPrimaries(scene), ...uncoveredSlots(scene), ...openSlots(scene)]
  // Slots can't be evened out before.
  return [
    ...urgent,
    ...brokenReplicas(scene),
    ...bareShards(scene),
    ...(urgent.length > 0 ? [] : unevenSlots(scene)),
    ...sharedHosts(scene),
  ]
}

function advice(name: AdviceName, about: string, actions: readonly (Action | undefined)[], count = 1): Advice {
  return {
    id: `${name} ${about}`,
    name,
    about,
    count,
    actions: actions.filter((action) => action !== undefined).filter((action) => 'act' in action),
  }
}

/** Nobody serves their slots until a replica takes over, or they are back. */
function failedPrimaries(scene: AdviceScene): Advice[] {
  return scene.topology.shards
    .filter(({ slotCount, primaryId }) => slotCount > 0 && isLost(scene.nodes.get(primaryId)))
    .map((shard) => {
      const [takeOver, start] = [handOver(shard, scene), startAgain([shard.primaryId], scene)]
      return advice(
        'primary-failed',
        shard.letter,
        [start, 'act' in takeOver || start !== undefined ? takeOver : { name: 'repair', act: plan({ kind: 'fix' }) }],
        shard.slotCount,
      )
    })
}

/** A sandbox can start the first of these nodes again that has ended. */
function startAgain(nodeIds: readonly string[], scene: AdviceScene): Action | undefined {
  const actions = nodeIds.flatMap((id) => {
    const node = scene.nodes.get(id)
    return node === undefined || isWell(node) ? [] : sandboxActions(node, scene)
  })
  return actions.find(({ name }) => name === 'sandbox-start')
}

function isLost(node: TopologyNode | undefined): boolean {
  return node !== undefined && isGone(node)
}

function uncoveredSlots({ topology }: AdviceScene): Advice[] {
  const count = SLOT_COUNT - topology.shards.reduce((sum, { slotCount }) => sum + slotCount, 0)
  return count <= 0 ? [] : [advice('slots-uncovered', '', [{ name: 'repair', act: plan({ kind: 'fix' }) }], count)]
}

function openSlots({ topology, labSlot }: AdviceScene): Advice[] {
  const slots = slotMoves(topology)
    .flatMap((move) => move.slots)
    .filter((slot) => slot !== labSlot)
  // A migration that goes on opens other slots all the time, and each is a new matter.
  return slots.length === 0
    ? []
    : [advice('slots-open', String(slots[0]), [{ name: 'repair', act: plan({ kind: 'fix' }) }], slots.length)]
}

/** As long as their primaries work: otherwise there is nothing to be linked to. */
function brokenReplicas(scene: AdviceScene): Advice[] {
  const { topology, nodes } = scene
  return topology.nodes
    .filter(
      (node) =>
        node.role === 'replica' && node.trouble?.kind === 'link-down' && !isLost(nodes.get(node.primaryId ?? '')),
    )
    .map((node) =>
      advice('replica-behind', formatAddress(node), [
        { name: 'terminal', act: { do: 'terminal', node: { host: node.host, port: node.port } } },
        sandboxActions(node, scene).find(({ name }) => name === 'sandbox-restart'),
      ]),
    )
}

function bareShards(scene: AdviceScene): Advice[] {
  const serving = scene.working.filter(({ slotCount }) => slotCount > 0)
  const isBare = ({ replicaIds }: Shard): boolean => !replicaIds.some((id) => !isLost(scene.nodes.get(id)))
  const bare = serving.filter(isBare)
  // Its owner started it like this.
  if (scene.sandbox !== undefined && bare.length === serving.length) return []
  const [shard] = bare
  if (shard === undefined) return []
  return [
    advice(
      'no-replica',
      bare.map(({ letter }) => letter).join(' '),
      [
        startAgain([...shard.replicaIds, ...(shard.formerPrimaryIds ?? [])], scene) ??
          spareReplicaFor(shard, serving, scene),
        addReplica(scene, shard.primaryId),
      ],
      bare.length,
    ),
  ]
}

/** Another shard may have one replica more than it needs. */
function spareReplicaFor(shard: Shard, serving: readonly Shard[], scene: AdviceScene): Action | undefined {
  const giver = serving.find(
    ({ replicaIds }) => replicaIds.filter((id) => scene.nodes.get(id)?.health === 'ok').length > 1,
  )
  const spare = giver?.replicaIds.find((id) => scene.nodes.get(id)?.health === 'ok')
  return spare === undefined
    ? undefined
    : { name: 'lend-replica', act: plan({ kind: 'replicate', nodeId: spare, primaryId: shard.primaryId }) }
}

function unevenSlots(scene: AdviceScene): Advice[] {
  const { working, nodes } = scene
  const serving = working.filter(({ slotCount }) => slotCount > 0)
  const empty = working.find(({ slotCount }) => slotCount === 0)
  const primary = nodes.get(empty?.primaryId ?? '')
  if (primary !== undefined)
    return [
      advice('no-slots', formatAddress(primary), [
        { name: 'take-slots', act: plan({ kind: 'rebalance', useEmptyPrimaries: true }) },
        replicate(primary, scene),
        removeNode(primary, scene),
      ]),
    ]
  const share = SLOT_COUNT / Math.max(1, serving.length)
  const most = serving.toSorted((a, b) => b.slotCount - a.slotCount)[0]
  const isUneven = serving.some(({ slotCount }) => Math.abs(slotCount - share) > (share * UNEVEN_FROM_PERCENT) / 100)
  return most !== undefined && isUneven ? [advice('slots-uneven', most.letter, [rebalance(scene)], most.slotCount)] : []
}

/** Primaries of one machine fail together. On this machine everything does, and nobody minds. */
function sharedHosts(scene: AdviceScene): Advice[] {
  const serving = scene.working.filter(({ slotCount }) => slotCount > 0)
  const byHost = Map.groupBy(serving, ({ primaryId }) => scene.nodes.get(primaryId)?.host ?? '')
  const crowded = [...byHost].filter(([host, shards]) => shards.length > 1 && !isThisMachine(host))
  return crowded
    .slice(0, 1)
    .map(([host, shards]) =>
      advice('one-host', host, [elsewhere(shards, new Set(byHost.keys()), scene)], shards.length),
    )
}

/** Fails over to a replica on a machine that has no primary yet. */
function elsewhere(shards: readonly Shard[], taken: ReadonlySet<string>, scene: AdviceScene): Action | undefined {
  const replica = shards
    .flatMap(({ replicaIds }) => replicaIds)
    .map((id) => scene.nodes.get(id))
    .find((node) => node !== undefined && isWell(node) && !taken.has(node.host))
  return replica && { name: 'hand-over', act: failover(replica, scene) }
}

function isThisMachine(host: string): boolean {
  return host === '' || host === '::1' || host === 'localhost' || /^127\./.test(host)
}
