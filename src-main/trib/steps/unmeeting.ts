import { formatAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { stepMessages } from '../messages/step.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { refuseServingNode } from '../preflight/used-since.ts'
import { refuseLosingNode } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { resetSafely } from './reset.ts'

/** How many looks in a row must find nothing. After one clean look, a node may still read a packet that was sent before its sender was reset. */
const CLEAN_LOOKS = 5

/**
 * Takes nodes that were met out again. A handshake under way has a temporary id, which FORGET of the real id doesn't touch, and brings the
 * node back after its reset. So all handshakes are waited for first, which takes a node timeout at most (clusterCron drops older ones).
 * @throws TribRefusal JOIN_TIMEOUT if a node stays all the same
 */
export async function unmeet(
  newcomerIds: readonly string[],
  memberIds: readonly string[],
  context: OperationContext,
): Promise<void> {
  const newcomers = await context.nodes.all(newcomerIds)
  const members = await context.nodes.all(memberIds)
  // Where all nodes are reset, their handshakes go with that.
  if (members.length > 0) await waitFor(context, () => handshake([...members, ...newcomers]))
  for (const newcomer of newcomers) {
    if (members.length > 0) await refuseServingNode(newcomer)
    await refuseLosingNode(newcomer, context)
  }
  await part(newcomerIds, newcomers, members, context)
  let cleanLooks = 0
  await waitFor(context, async () => {
    const lack = (await handshake([...members, ...newcomers])) ?? (await acquaintance(newcomerIds, newcomers, members))
    cleanLooks = lack === undefined ? cleanLooks + 1 : 0
    if (lack !== undefined) await part(newcomerIds, newcomers, members, context)
    return cleanLooks < CLEAN_LOOKS ? (lack ?? stepMessages.meetUnderWay) : undefined
  })
}

async function part(
  newcomerIds: readonly string[],
  newcomers: readonly TribNode[],
  members: readonly TribNode[],
  context: OperationContext,
): Promise<void> {
  for (const newcomerId of newcomerIds)
    await Promise.all(members.map((member) => member.send(['CLUSTER', 'FORGET', newcomerId]))) // Members that don't know it reply with an error.
  await Promise.all(newcomers.map((newcomer) => resetSafely(newcomer, context)))
}

async function handshake(nodes: readonly TribNode[]): Promise<Message | undefined> {
  for (const node of nodes) {
    const { lines } = await node.view()
    const other = lines.find(({ flags }) => flags.has('handshake'))
    if (other !== undefined) return stepMessages.shakingHands(node.name, formatAddress(other.address))
  }
  return undefined
}

async function acquaintance(
  newcomerIds: readonly string[],
  newcomers: readonly TribNode[],
  members: readonly TribNode[],
): Promise<Message | undefined> {
  for (const member of members) {
    const { lines } = await member.view()
    if (lines.some(({ nodeId }) => newcomerIds.includes(nodeId))) return stepMessages.knowsRemovedNode(member.name)
  }
  for (const newcomer of newcomers)
    if ((await newcomer.view()).lines.length > 1) return stepMessages.knowsMembers(newcomer.name)
  return undefined
}
