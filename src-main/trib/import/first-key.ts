import { callsIn } from '../../client/replies/info.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import type { Message } from '../../shared/message.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { readKeys } from '../backup/key-reader.ts'
import { leftMsOf } from '../backup/stored-key.ts'
import { commandStatsOf } from '../command-calls.ts'
import type { TribListener } from '../event.ts'
import { importMessages } from '../messages/import.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import { TribRefusal } from '../refusal.ts'
import { dropUnlessChanged, whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { dropEqualCopies } from './equal-copies.ts'

/** A client may delete the first copy before it is seen. */
const ATTEMPTS = 2
const NO_KEY: RespValue = { type: 'simple', text: 'NOKEY' }

export interface FirstKey {
  readonly sender: TribNode
  readonly receiver: TribNode
  readonly key: Bytes
  /** The key is to stay at the sender, too. */
  readonly isCopied: boolean
  /** It is to overwrite the receiver's key of that name. */
  readonly replaces?: boolean
  /** Sends MIGRATE for the key to the sender. */
  readonly migrate: (how: { readonly copy?: boolean; readonly replace?: boolean }) => Promise<RespValue>
  /** Throws if the receiver has been replaced by a replica. */
  readonly confirm?: () => Promise<void>
  /** What to tell the user if the sender reaches another server. */
  readonly advice: Message
  readonly onEvent: TribListener
}

export interface FirstOutcome {
  /** As MIGRATE would reply. A key that the receiver had is not overwritten yet if `isReached`. */
  readonly reply: RespValue
  /** The receiver has shown that the sender reaches it. Until then, no other MIGRATE may be sent. */
  readonly isReached: boolean
}

/**
 * Sends the first key from one server to another. The receiver's address is the one that works from this machine. From another host, or
 * behind a forwarded port, it may lead to another server. So a copy goes first, and must be seen to arrive.
 * @throws TribRefusal, ConnectFailure
 */
export async function sendFirstKey(request: FirstKey): Promise<FirstOutcome> {
  const { sender, receiver, key, isCopied, migrate, onEvent } = request
  if (isCopied) return copy(request)
  let outcome!: FirstOutcome
  const ends = { holder: sender, owner: receiver, onEvent }
  const isDropped = await dropUnlessChanged(ends, key, async () => {
    outcome = await copy(request)
    await request.confirm?.()
    return replyBytes(outcome.reply) === 'OK'
  })
  if (isDropped === true || replyBytes(outcome.reply) !== 'OK') return outcome
  // The copy is out of date if a client has written to the key at the sender.
  if (outcome.isReached) return { reply: await migrate({ replace: true }), isReached: true }
  await dropEqualCopies({ ...ends, keys: [key] })
  return outcome
}

/** Whether the receiver has refused a key because it has one of that name. */
export function isBusy(reply: RespValue): boolean {
  return reply.type === 'error' && reply.message.includes('BUSYKEY')
}

async function copy(request: FirstKey): Promise<FirstOutcome> {
  const outcome = await ((await has(request.receiver, request.key)) ? copyAndCount(request) : copyAndLook(request))
  if (outcome.isReached || !isBusy(outcome.reply) || request.replaces !== true) return outcome
  return { reply: await copyThroughThisMachine(request), isReached: false }
}

/** For a key that the receiver lacks. */
async function copyAndLook(request: FirstKey): Promise<FirstOutcome> {
  const { sender, receiver, key, migrate } = request
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const reply = await migrate({ copy: true })
    if (!isAnswerOfServer(reply) || (await has(receiver, key))) return { reply, isReached: replyBytes(reply) === 'OK' }
    // It may have expired at both, which shows nothing.
    if (!(await has(sender, key))) return { reply: NO_KEY, isReached: false }
  }
  throw otherServer(request)
}

/** A key that the receiver has anyway shows nothing by being there. But the receiver counts the RESTORE that it refuses. */
async function copyAndCount(request: FirstKey): Promise<FirstOutcome> {
  const before = await restoreCalls(request.receiver)
  const reply = await request.migrate({ copy: true })
  if (!isAnswerOfServer(reply)) return { reply, isReached: false }
  if (before === undefined ? !isBusy(reply) : (await restoreCalls(request.receiver)) === before)
    throw otherServer(request)
  return { reply, isReached: before !== undefined }
}

async function copyThroughThisMachine({ sender, receiver, key }: FirstKey): Promise<RespValue> {
  const {
    stored: [stored],
  } = await readKeys(sender, [key], new Set())
  return stored === undefined
    ? NO_KEY
    : receiver.send(['RESTORE', stored.key, String(leftMsOf(stored)), stored.dump, 'REPLACE'], LONG_TIMEOUT_MS)
}

/** Undefined if this user may not ask, or the node has not even counted the EXISTS that it has just answered. */
async function restoreCalls(node: TribNode): Promise<number | undefined> {
  const stats = await commandStatsOf(node)
  return stats?.has('cmdstat_exists') !== true
    ? undefined
    : callsIn(stats.get('cmdstat_restore')) + callsIn(stats.get('cmdstat_restore-asking'))
}

async function has(node: TribNode, key: Bytes): Promise<boolean> {
  return (await whatIsThere(node, [key])).length === 1
}

function isAnswerOfServer(reply: RespValue): boolean {
  return isBusy(reply) || replyBytes(reply) === 'OK'
}

function otherServer({ sender, receiver, advice, key }: FirstKey): TribRefusal {
  return new TribRefusal('MOVE_FAILED', [
    importMessages.reachesOtherServer(sender.name, receiver.name, advice, exactText(key)),
  ])
}
