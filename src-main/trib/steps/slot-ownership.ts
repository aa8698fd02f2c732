import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { replyItems } from '../../resp/reply-value.ts'
import { followSources } from '../mover/follow-source.ts'
import { hasHeard } from '../mover/hearing.ts'
import { waitForOldPackets } from '../mover/old-packets.ts'
import { isOnlyWithMasters, LONG_TIMEOUT_MS, setSlot, setSlots, type SlotState } from '../mover/slot-commands.ts'
import { gatherKeys } from '../mover/stray-keys.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import { presentPrimary } from '../operation/present-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import type {
  AddSlotsStep,
  CloseSlotStep,
  GatherKeysStep,
  OpenSlotStep,
  SetOwnerStep,
  TellOwnerStep,
} from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { refuseLosingClaims } from '../safe-deletion.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { Message } from '../../shared/message.ts'
import { stepMessages } from '../messages/step.ts'
import { tribMessages } from '../messages/trib.ts'
import type { TribNode } from '../trib-node.ts'

/** Gives a node the slots that it doesn't serve yet. The command names each slot, because ADDSLOTSRANGE exists only since 7.0. */
export const addSlots: StepSpec<AddSlotsStep> = {
  async perform({ nodeId, ranges }, { nodes }) {
    const node = await nodes.get(nodeId)
    const missing = await notOwned(node, slotsOf(ranges))
    if (missing.length > 0) await node.run(slotsCommand('ADDSLOTS', missing))
  },
  async lack({ nodeId, ranges }, { nodes }) {
    const node = await nodes.get(nodeId)
    const [missing] = await notOwned(node, slotsOf(ranges))
    return missing === undefined ? undefined : stepMessages.slotNotServed(node.name, missing)
  },
  async undo({ nodeId, ranges }, { nodes }) {
    const node = await nodes.get(nodeId)
    const missing = new Set(await notOwned(node, slotsOf(ranges)))
    const owned = slotsOf(ranges).filter((slot) => !missing.has(slot))
    if (owned.length > 0) await node.run(slotsCommand('DELSLOTS', owned))
  },
}

/**
 * Makes a node the owner of slots. In one transaction, what it believed about them is dropped, they become its own, and BUMPEPOCH gives it
 * the highest configEpoch, so that gossip decides for it everywhere (clusterManagerSetSlotOwner). For slots that it owns already, the new
 * epoch alone announces the claim again.
 */
export const setOwner: StepSpec<SetOwnerStep> = {
  async perform({ nodeId, ranges }, context) {
    const node = await presentNode(nodeId, context)
    const slots = slotsOf(ranges)
    await refuseLosingClaims(node, slots, await context.nodes.othersThan(node))
    const [error] = (await setSlots(node, slots, ['STABLE'])).filter((one) => one !== undefined)
    if (error !== undefined)
      throw new TribRefusal('COMMAND_FAILED', [tribMessages.replied(node.name, 'CLUSTER SETSLOT STABLE', error)])
    let refusal: Message | undefined
    for (let tries = 0; tries < CLAIM_TRIES; tries += 1) {
      refusal = await claim(node, slots)
      const [still] = await notOwned(node, slots)
      if (still === undefined) return
      refusal ??= stepMessages.slotTakenAway(still)
      await delay(CLAIM_PAUSE_MS)
    }
    throw new TribRefusal('COMMAND_FAILED', [stepMessages.slotsNotTaken(node.name, refusal)])
  },
  async lack({ nodeId, ranges }, context) {
    const node = await presentNode(nodeId, context)
    const [missing] = await notOwned(node, slotsOf(ranges))
    return missing === undefined ? undefined : stepMessages.slotNotServed(node.name, missing)
  },
  undo: async () => undefined, // A slot with an owner is better than one without, whatever else is undone.
}

/** How often to claim slots. A packet that another node sent before it gave up its own claim may take a slot away again. */
const CLAIM_TRIES = 5
const CLAIM_PAUSE_MS = 200

/**
 * Claims the slots once.
 * @returns the server's objection, if it has one
 */
async function claim(node: TribNode, slots: readonly number[]): Promise<string | undefined> {
  const missing = await notOwned(node, slots)
  // DELSLOTS refuses a whole list if one of its slots has no owner. So each slot gets its own command, which may fail.
  const takes =
    missing.length === 0
      ? []
      : [...missing.map((slot) => slotsCommand('DELSLOTS', [slot])), slotsCommand('ADDSLOTS', missing)]
  const done = (await node.sendAll([['MULTI'], ...takes, ['CLUSTER', 'BUMPEPOCH'], ['EXEC']], LONG_TIMEOUT_MS)).at(-1)!
  const refused =
    done.type === 'error'
      ? done
      : replyItems(done)
          ?.slice(missing.length)
          .find((reply) => reply.type === 'error')
  return refused?.type === 'error' ? refused.message : undefined
}

/**
 * Tells a node who owns slots. If it claims them itself and has keys of them, it refuses SETSLOT NODE. Then it drops its claim first, and
 * its keys stay there until they are gathered.
 */
export const tellOwner: StepSpec<TellOwnerStep> = {
  async perform({ nodeId, ownerId: plannedOwnerId, ranges }, context) {
    const { nodes } = context
    const [node, ownerId] = await Promise.all([presentNode(nodeId, context), presentPrimary(plannedOwnerId, context)])
    const slots = slotsOf(ranges)
    const unclaimed = await notOwned(await nodes.get(ownerId), slots)
    if (unclaimed.length > 0) await stopImportsFrom(node, unclaimed, context)
    // If Valkey 8 or later is told of an owner that doesn't claim the slot itself yet, it may take the slot back.
    if (unclaimed.length > 0 && !(await serverFacts(node)).opensSlotsInScripts) return dropClaim(node, slots)
    const errors = await setSlots(node, slots, ['NODE', ownerId])
    const holding = slots.filter((_, i) => errors[i]?.includes('still hold keys') === true)
    for (const [i, error] of errors.entries()) {
      if (error === undefined || isOnlyWithMasters(error) || holding.includes(slots[i]!)) continue
      throw new TribRefusal('COMMAND_FAILED', [
        tribMessages.replied(node.name, `CLUSTER SETSLOT ${slots[i]} NODE`, error),
      ])
    }
    if (holding.length > 0) await handClaimOver(node, holding, ownerId)
  },
  undo: async () => undefined, // A wrong belief that was corrected is not brought back.
}

/**
 * Call it before a node gives up slots that no other node claims. Each Valkey that imports them from it would take them for itself, and
 * all but the last of those would delete their keys.
 */
async function stopImportsFrom(source: TribNode, slots: readonly number[], { nodes }: StepContext): Promise<void> {
  const [wanted, sourceId] = [new Set(slots), (await source.view()).myself.nodeId]
  for (const other of await nodes.othersThan(source)) {
    if (!(await serverFacts(other)).takesUnclaimedImports) continue
    const { role, importing } = (await other.view()).myself
    if (role === 'replica') continue
    for (const { slot, fromNodeId } of importing)
      if (fromNodeId === sourceId && wanted.has(slot)) await set(other, slot, ['STABLE'])
  }
}

/** Makes a node drop its claim. Gossip tells it the owner as soon as there is one. */
async function dropClaim(node: TribNode, slots: readonly number[]): Promise<void> {
  const missing = new Set(await notOwned(node, slots))
  const claimed = slots.filter((slot) => !missing.has(slot))
  if (claimed.length > 0) await node.run(slotsCommand('DELSLOTS', claimed))
}

/**
 * Drops a node's claim and names the new owner, in one transaction where that is allowed: a node that sees a slot without an owner, even
 * for a moment, says for seconds that the cluster is down. Valkey 8 and later crash if SETSLOT is in a transaction.
 */
async function handClaimOver(node: TribNode, slots: readonly number[], ownerId: string): Promise<void> {
  const commands = [slotsCommand('DELSLOTS', slots), ...slots.map((slot) => setSlot(slot, ['NODE', ownerId]))]
  const { opensSlotsInScripts } = await serverFacts(node)
  const replies = await node.sendAll(
    opensSlotsInScripts ? [['MULTI'], ...commands, ['EXEC']] : commands,
    LONG_TIMEOUT_MS,
  )
  const failed = replies.find((reply) => reply.type === 'error')
  if (failed?.type === 'error')
    throw new TribRefusal('COMMAND_FAILED', [stepMessages.claimNotDropped(node.name, slots.length, failed.message)])
}

export const openSlot: StepSpec<OpenSlotStep> = {
  async perform({ slot, nodeId, state, peerId: plannedPeerId }, context) {
    const [node, peerId] = await Promise.all([presentNode(nodeId, context), presentPrimary(plannedPeerId, context)])
    if (state === 'importing') await prepareImport(node, slot, peerId, context)
    await set(node, slot, [state === 'migrating' ? 'MIGRATING' : 'IMPORTING', peerId])
  },
  async undo({ slot, nodeId }, context) {
    await setSlots(await presentNode(nodeId, context), [slot], ['STABLE'])
  },
}

/** A node may import only from one that it knows as the owner. Valkey 8 and later would otherwise take the slot themselves. */
async function prepareImport(importer: TribNode, slot: number, ownerId: string, context: StepContext): Promise<void> {
  if (!(await hasHeard(importer, [slot], ownerId))) await set(importer, slot, ['NODE', ownerId])
  await waitForOldPackets({ importer, owner: await context.nodes.get(ownerId), ownerId }, context)
}

async function set(node: TribNode, slot: number, state: SlotState): Promise<void> {
  const [error] = await setSlots(node, [slot], state)
  if (error !== undefined)
    throw new TribRefusal('COMMAND_FAILED', [
      tribMessages.replied(node.name, `CLUSTER SETSLOT ${slot} ${state[0]}`, error),
    ])
}

export const closeSlot: StepSpec<CloseSlotStep> = {
  async perform({ slot, nodeId }, context) {
    const node = await presentNode(nodeId, context)
    const [error] = await setSlots(node, [slot], ['STABLE'])
    if (error !== undefined && !isOnlyWithMasters(error))
      throw new TribRefusal('COMMAND_FAILED', [
        tribMessages.replied(node.name, `CLUSTER SETSLOT ${slot} STABLE`, error),
      ])
  },
  async undo({ slot, nodeId, was }, context) {
    if (was !== undefined)
      await setSlots(
        await presentNode(nodeId, context),
        [slot],
        [was.state === 'migrating' ? 'MIGRATING' : 'IMPORTING', was.peerId],
      )
  },
}

export const gatherSlotKeys: StepSpec<GatherKeysStep> = {
  async perform({ slot, sourceId: plannedSourceId, targetId: plannedTargetId }, context) {
    const [sourceId, targetId] = await Promise.all([
      presentPrimary(plannedSourceId, context),
      presentPrimary(plannedTargetId, context),
    ])
    context.touch([slot])
    await followSources(sourceId, context)
    const keyCount = await gatherKeys(slot, sourceId, targetId, context)
    context.onEvent({
      kind: 'slot-moved',
      slot,
      source: context.nodes.nameOf(sourceId),
      target: context.nodes.nameOf(targetId),
      keyCount,
    })
  },
  undo: async () => undefined, // The keys are where clients look for them; scattering them again helps nobody.
}

/** The planned node or, after a failover, the replica that now has its slots and keys. */
async function presentNode(nodeId: string, context: StepContext): Promise<TribNode> {
  return context.nodes.get(await presentPrimary(nodeId, context))
}

async function notOwned(node: TribNode, slots: readonly number[]): Promise<number[]> {
  const owned = new Set(slotsOf((await node.view()).myself.slotRanges))
  return slots.filter((slot) => !owned.has(slot))
}

function slotsCommand(verb: 'ADDSLOTS' | 'DELSLOTS', slots: readonly number[]): Bytes[] {
  return ['CLUSTER', verb, ...slots.map(String)]
}
