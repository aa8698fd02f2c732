import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { inEachDatabase } from '../databases.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { moveMessages } from '../messages/move.ts'
import { tribMessages } from '../messages/trib.ts'
import { isWithoutReplicas, refuseSilentReplicas } from './replicas-word.ts'

/** A node that is busy with a long MIGRATE or RESTORE answers late, but it answers. */
export const LONG_TIMEOUT_MS = 90_000

export type SlotState = readonly ['IMPORTING' | 'MIGRATING' | 'NODE', nodeId: string] | readonly ['STABLE']

export function setSlot(slot: number, state: SlotState): Bytes[] {
  return ['CLUSTER', 'SETSLOT', String(slot), ...state]
}

/**
 * A server that waits for its replicas at each slot gets several SETSLOT at a time, each on its own connection. Only this many follow each
 * other on one connection, so that a hung replica, which costs 2 s each time, is noticed soon.
 */
const LANES = 8
const SLOTS_AT_ONCE = 16
const ATTEMPTS = 3

/**
 * Sets the same state for several slots.
 * @returns the error of each slot, in order; undefined for those that went well
 * @throws TribRefusal naming a replica that holds up its primary; ConnectFailure
 */
export async function setSlots(
  node: TribNode,
  slots: readonly number[],
  state: SlotState,
): Promise<(Bytes | undefined)[]> {
  if (slots.length === 0) return []
  if (!(await serverFacts(node)).waitsForReplicas) return setSome(node, slots, state)
  // The first one goes alone, to see whether the replicas respond.
  const errors = await setSome(node, slots.slice(0, 1), state)
  const rest = slots.slice(1)
  const share = Math.min(SLOTS_AT_ONCE, Math.ceil(rest.length / LANES))
  for (let at = 0; at < rest.length; at += share * LANES) {
    const shares = Array.from({ length: LANES }, (_, lane) =>
      rest.slice(at + lane * share, at + (lane + 1) * share),
    ).filter((some) => some.length > 0)
    errors.push(
      ...(await Promise.all(shares.map(async (some, lane) => setSome(await node.lane(lane), some, state)))).flat(),
    )
  }
  return errors
}

/**
 * The same, for callers that need every slot to be accepted.
 * @throws TribRefusal, ConnectFailure
 */
export async function setEverySlot(node: TribNode, slots: readonly number[], state: SlotState): Promise<void> {
  const errors = await setSlots(node, slots, state)
  const at = errors.findIndex((error) => error !== undefined)
  if (at !== -1)
    throw new TribRefusal('MOVE_FAILED', [moveMessages.slotChangeRefused(node.name, slots[at], errors[at])])
}

async function setSome(node: TribNode, slots: readonly number[], state: SlotState): Promise<(Bytes | undefined)[]> {
  let errors = await sendSetSlots(node, slots, state)
  for (let attempt = 1; attempt < ATTEMPTS && errors.some(isWithoutReplicas); attempt++) {
    await refuseSilentReplicas(node).catch(async (error: unknown) => {
      await importAgain(node, slots, state)
      throw error
    })
    // Nothing has changed at the primary. Its replicas may get the change twice, which does no harm.
    const again = slots.filter((_, i) => isWithoutReplicas(errors[i]))
    const later = await sendSetSlots(node, again, state)
    errors = errors.map((error, i) => (isWithoutReplicas(error) ? later[again.indexOf(slots[i]!)] : error))
  }
  if (errors.some(isWithoutReplicas)) await importAgain(node, slots, state)
  return errors
}

/**
 * A replica that answers late takes the new state, although its primary has not. If it then took over without importing these slots, Valkey 9
 * would delete their keys. This command reaches it in the same way.
 */
async function importAgain(node: TribNode, slots: readonly number[], [word]: SlotState): Promise<void> {
  if (word !== 'NODE') return
  const importing = (await node.view()).myself.importing.filter(({ slot }) => slots.includes(slot))
  await node.sendAll(
    importing.map(({ slot, fromNodeId }) => setSlot(slot, ['IMPORTING', fromNodeId])),
    LONG_TIMEOUT_MS,
  )
}

async function sendSetSlots(
  node: TribNode,
  slots: readonly number[],
  state: SlotState,
): Promise<(Bytes | undefined)[]> {
  const replies = await node.sendAll(
    slots.map((slot) => setSlot(slot, state)),
    LONG_TIMEOUT_MS,
  )
  return replies.map((reply) => (reply.type === 'error' ? reply.message : undefined))
}

/** A primary that has given away its last slot may be a replica of the receiver by now (redis#9223). */
export function isOnlyWithMasters(error: Bytes | undefined): boolean {
  return error !== undefined && /Please use SETSLOT only with (masters|primaries)/.test(error)
}

/**
 * How many keys this node has of each slot, in all its databases, in the order of the slots.
 * @throws TribRefusal, ConnectFailure
 */
export async function countKeys(node: TribNode, slots: readonly number[]): Promise<number[]> {
  const counts = await Promise.all((await inEachDatabase(node)).map((database) => countSelected(database, slots)))
  return slots.map((_, i) => counts.reduce((sum, one) => sum + one[i]!, 0))
}

/**
 * The same, for the selected database only.
 * @throws TribRefusal, ConnectFailure
 */
export async function countSelected(node: TribNode, slots: readonly number[]): Promise<number[]> {
  const replies = await node.sendAll(
    slots.map((slot) => ['CLUSTER', 'COUNTKEYSINSLOT', String(slot)]),
    LONG_TIMEOUT_MS,
  )
  return replies.map((reply) => Number(textOrRefuse(reply, node, 'CLUSTER COUNTKEYSINSLOT')))
}

/**
 * The first keys of each slot in the selected database, in one write. Only for as many as surely fit the node's memory: see `keysInSlots`.
 * @throws TribRefusal, ConnectFailure
 */
export async function firstKeysInSlots(
  node: TribNode,
  slots: readonly number[],
  limits: readonly number[],
): Promise<Bytes[][]> {
  const replies = await node.sendAll(
    slots.map((slot, i) => ['CLUSTER', 'GETKEYSINSLOT', String(slot), String(limits[i])]),
    LONG_TIMEOUT_MS,
  )
  return replies.map((reply) => {
    const items = replyItems(reply)
    if (items === undefined) throw commandFailed(node, 'CLUSTER GETKEYSINSLOT', reply)
    return items.map((item) => replyBytes(item) ?? '')
  })
}

/** What a server reads at once. More would make its buffers grow, and a node that is full evicts keys for them. */
const PORTION_COMMANDS = 300

/** For thousands of small questions. @throws ConnectFailure */
export async function sendInPortions(node: TribNode, commands: readonly (readonly Bytes[])[]): Promise<RespValue[]> {
  const replies: RespValue[] = []
  for (let at = 0; at < commands.length; at += PORTION_COMMANDS)
    replies.push(...(await node.sendAll(commands.slice(at, at + PORTION_COMMANDS), LONG_TIMEOUT_MS)))
  return replies
}

/** Like `countKeys`, for a node that may be full. @throws TribRefusal, ConnectFailure */
export async function countInPortions(node: TribNode, slots: readonly number[]): Promise<number[]> {
  const counts: number[] = []
  for (let at = 0; at < slots.length; at += PORTION_COMMANDS)
    counts.push(...(await countKeys(node, slots.slice(at, at + PORTION_COMMANDS))))
  return counts
}

/** The text of a reply. @throws TribRefusal when it is an error */
export function textOrRefuse(reply: RespValue, node: TribNode, command: string): Bytes {
  if (reply.type === 'error') throw commandFailed(node, command, reply)
  return replyBytes(reply) ?? ''
}

export function commandFailed(node: TribNode, command: string, reply: RespValue): TribRefusal {
  return new TribRefusal('COMMAND_FAILED', [
    tribMessages.replied(
      node.name,
      command,
      reply.type === 'error' ? reply.message : tribMessages.replyOfType(reply.type),
    ),
  ])
}
