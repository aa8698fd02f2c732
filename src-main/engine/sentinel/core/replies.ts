import type { Bytes } from '../../../shared/bytes.ts'
import type { RespValue } from '../../../resp/reply-value.ts'
import { receiveHello } from './hello.ts'
import type { Connection, Instance, OtherSentinel } from './instance.ts'
import { closeConnection, request } from './links.ts'
import { receiveInfo } from './receive-info.ts'
import type { Step } from './step.ts'

/** Answers to PING from a server that is alive. One that loads its data, or has lost its primary, is. */
const ACCEPTABLE = ['PONG', 'LOADING', 'MASTERDOWN']

/** Takes in a reply or a published message. */
export function receiveReply(step: Step, connection: Connection, reply: RespValue): void {
  const waiting = connection.requests.shift()
  if (connection.use === 'pubsub') {
    if (waiting === undefined) receivePublished(step, connection, reply)
    return
  }
  const asker = waiting?.asker
  if (waiting?.about === 'ping') receivePong(step, connection, asker, reply)
  else if (asker !== undefined) receiveFor(step, asker, waiting!.about, reply)
}

function receiveFor(step: Step, asker: Instance, about: string, reply: RespValue): void {
  if (about === 'info' && asker.kind !== 'sentinel') {
    const text = reply.type === 'bulk' || reply.type === 'verbatim' ? reply.bytes : undefined
    if (text !== undefined) receiveInfo(step, asker, text)
  } else if (about === 'hello') {
    // After an error, the next tick tries again.
    if (reply.type !== 'error') asker.helloSentMs = step.nowMs
  } else if (about === 'primary-state' && asker.kind === 'sentinel') receivePrimaryState(step, asker, reply)
}

/** Even our own hellos show that the connection works (sentinelReceiveHelloMessages). A server that refuses the subscription is as good as unreachable. */
function receivePublished(step: Step, connection: Connection, reply: RespValue): void {
  if (reply.type === 'error') return closeConnection(step, connection)
  connection.link.pubsubHeardMs = step.nowMs
  if (reply.type !== 'array' || reply.items.length !== 3) return
  const [kind, , message] = reply.items
  if (kind?.type === 'bulk' && kind.bytes === 'message' && message?.type === 'bulk') receiveHello(step, message.bytes)
}

function receivePong(step: Step, { link }: Connection, asker: Instance | undefined, reply: RespValue): void {
  const text = reply.type === 'simple' ? reply.text : reply.type === 'error' ? reply.message : ''
  link.pongMs = step.nowMs
  if (ACCEPTABLE.some((word) => text.startsWith(word))) {
    link.availableMs = step.nowMs
    link.pingWaitsSinceMs = 0
    if (asker?.kind === 'primary' && text.startsWith('PONG')) asker.isRebooting = false
  } else if (asker !== undefined && text.startsWith('BUSY')) endScript(step, asker)
}

/** A server that a script keeps busy counts as down after a while. Then we try once to end the script. */
function endScript(step: Step, instance: Instance): void {
  if (!instance.isDown || instance.isScriptKillSent) return
  request(step, instance, 'nothing', ['SCRIPT', 'KILL'])
  instance.isScriptKillSent = true
}

/** Another sentinel says whether it finds the primary down, too, and whom it voted for (sentinelReceiveIsMasterDownReply). */
function receivePrimaryState(step: Step, sentinel: OtherSentinel, reply: RespValue): void {
  const [isDown, leader, epoch] = reply.type === 'array' && reply.items.length === 3 ? reply.items : []
  if (isDown?.type !== 'integer' || leader?.type !== 'bulk' || epoch?.type !== 'integer') return
  sentinel.answeredMs = step.nowMs
  sentinel.findsPrimaryDown = isDown.value === 1n
  if (leader.bytes !== '*') noteVote(step, sentinel, leader.bytes, epoch.value)
}

function noteVote(step: Step, sentinel: OtherSentinel, leader: Bytes, epoch: bigint): void {
  if (sentinel.leaderEpoch !== epoch) step.log('warning', `${sentinel.name} voted for ${leader} ${epoch}`)
  sentinel.leader = leader
  sentinel.leaderEpoch = epoch
}
