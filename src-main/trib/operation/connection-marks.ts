import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import type { Message } from '../../shared/message.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

export const MARK_PREFIX = 'slotscope-trib:'
/** How the name of a switchover's operation begins, and that of its connection. */
export const SWITCHOVER = 'switchover-'
export const SWITCHOVER_MARK = MARK_PREFIX + SWITCHOVER

/**
 * Names our connections after the operation, and looks for those of other operations. So an operation that runs on another machine is
 * noticed, and a crashed one leaves no mark behind. The first to mark its connections goes on; if two do so at once, both may be refused. A
 * server that doesn't let us look (ACL) is skipped: the lock files still keep out others on this machine.
 * @returns a warning if none does
 * @throws TribRefusal LOCKED
 */
export async function markConnections(nodes: readonly TribNode[], operationId: string): Promise<Message | undefined> {
  const areMarked = await Promise.all(nodes.map((node) => markConnection(node, operationId)))
  const lists = await Promise.all(nodes.map((node) => node.send(['CLIENT', 'LIST'])))
  const marks = lists.flatMap((list, i) => marksIn(list).map((mark) => ({ ...mark, node: nodes[i]! })))
  const found = marks.find((mark) => mark.operationId !== operationId)
  if (found !== undefined) {
    await Promise.all(nodes.map(unmarkConnection))
    throw new TribRefusal('LOCKED', [tribMessages.lockedElsewhere(found.operationId, found.node.name)])
  }
  await Promise.all(nodes.map((node, i) => closeOthers(node, lists[i]!, operationId)))
  return nodes.length === 0 || lists.some(({ type }, i) => type !== 'error' && areMarked[i])
    ? undefined
    : tribMessages.unlocked
}

/**
 * Closes the connections that this operation had before, which the node still takes for open. What was sent on them may yet arrive.
 * @returns whether none is left; false if this user may not see or close them
 * @throws ConnectFailure
 */
export async function closeEarlierConnections(node: TribNode, operationId: string | undefined): Promise<boolean> {
  if (operationId === undefined || !(await markConnection(node, operationId))) return false
  return closeOthers(node, await node.send(['CLIENT', 'LIST']), operationId)
}

async function closeOthers(node: TribNode, list: RespValue, operationId: string): Promise<boolean> {
  const own = marksIn(list).filter((mark) => mark.operationId === operationId)
  if (own.length <= 1) return own.length === 1
  const replies = await node.sendAll(own.map(({ clientId }) => ['CLIENT', 'KILL', 'ID', clientId, 'SKIPME', 'yes']))
  return replies.every(({ type }) => type === 'integer')
}

/** Names a connection after the operation. @returns false if the server refuses that (ACL) */
export async function markConnection(node: TribNode, operationId: string): Promise<boolean> {
  return (await node.send(['CLIENT', 'SETNAME', MARK_PREFIX + operationId])).type !== 'error'
}

/** Marks one connection, for a caller that waits its turn. @returns false while another operation has marked a connection there */
export async function tryMarking(node: TribNode, operationId: string): Promise<boolean> {
  await markConnection(node, operationId)
  const isFree = marksIn(await node.send(['CLIENT', 'LIST'])).every((mark) => mark.operationId === operationId)
  if (!isFree) await unmarkConnection(node)
  return isFree
}

export async function unmarkConnection(node: TribNode): Promise<void> {
  await node.send(['CLIENT', 'SETNAME', ''])
}

/** @param list a reply to CLIENT LIST */
function marksIn(list: RespValue): { readonly clientId: string; readonly operationId: string }[] {
  return [...(replyBytes(list) ?? '').matchAll(/^id=(\d+) .*? name=slotscope-trib:([\w-]+) /gm)].map((match) => ({
    clientId: match[1]!,
    operationId: match[2]!,
  }))
}
