import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { moveMessages } from '../messages/move.ts'
import type { TribNode } from '../trib-node.ts'
import { waitForPongs } from './open-pings.ts'

/** Users whose channels are limited can be given `&__slotscope__:*`. */
const CHANNEL_PREFIX = '__slotscope__:'
/** A link that is being set up again drops the message, so it is sent again after this time. */
const AGAIN_MS = 1000
const LIMIT_MS = 30_000
/** TCP holds a small packet back until the one before is acknowledged, and that takes 200 ms at most. */
const BLIND_WAIT_MS = 500
/** The owner has just been heard. If its answer to a ping takes longer than this, the ping was lost. */
const PONG_MS = 2000

/** A node that is about to import slots, and their owner. */
interface Importing {
  readonly importer: TribNode
  readonly owner: TribNode
  readonly ownerId: string
}

type Waiting = Pick<OperationContext, 'onEvent' | 'signal'>

/**
 * Call this before a node starts to import slots. Waits until it has every packet that their owner has sent it so far. If the owner got the
 * slots a moment ago, packets that don't claim them may still be on their way. On such a packet Valkey takes the slots for itself, and the
 * owner deletes its keys (`ServerFacts.takesUnclaimedImports`). CLUSTER NODES doesn't show whether any are left.
 * @throws TribRefusal JOIN_TIMEOUT, CANCELLED; ConnectFailure
 */
export async function waitForOldPackets(ends: Importing, context: Waiting): Promise<void> {
  if (!(await serverFacts(ends.importer)).takesUnclaimedImports) return
  if (!(await sendBehindThem(ends, context))) await delay(BLIND_WAIT_MS)
  // The owner answers the importer's pings on another link.
  await waitForPongs(ends.importer, PONG_MS, ends.ownerId)
}

/**
 * Publishes an empty message at the owner, and waits for it at the importer. It takes the same link as the owner's claims, behind them.
 * @returns false if this user may not publish or subscribe
 */
async function sendBehindThem({ importer, owner }: Importing, context: Waiting): Promise<boolean> {
  const channel = CHANNEL_PREFIX + randomUUID()
  const subscription = await importer.subscribe(channel)
  if (subscription === undefined) return false
  let isRefused = false
  try {
    await waitFor(
      context,
      async () => {
        isRefused = (await owner.send(['PUBLISH', channel, ''])).type === 'error'
        const isOver =
          isRefused ||
          (await Promise.race([subscription.firstMessage.then(() => true), delay(AGAIN_MS, false, { ref: false })]))
        return isOver ? undefined : moveMessages.silentOnBus(importer.name, owner.name)
      },
      LIMIT_MS,
    )
  } finally {
    subscription.close()
  }
  return !isRefused
}
