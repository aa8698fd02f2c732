import { setTimeout as delay } from 'node:timers/promises'
import type { Message } from '../../shared/message.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { OperationContext } from './operation-context.ts'

const POLL_MS = 25
export const JOIN_TIMEOUT_MS = 60_000

/**
 * Waits until `lackOf` finds nothing lacking. Reports every 3 s what still is.
 * @throws TribRefusal JOIN_TIMEOUT, CANCELLED
 */
export async function waitFor(
  context: Pick<OperationContext, 'onEvent' | 'signal'>,
  lackOf: () => Promise<Message | undefined>,
  timeoutMs = JOIN_TIMEOUT_MS,
  pollMs = POLL_MS,
): Promise<void> {
  const startedAt = performance.now()
  let saidAt = startedAt
  for (;;) {
    const lack = await lackOf()
    if (lack === undefined) return
    const now = performance.now()
    if (context.signal?.aborted === true) throw new TribRefusal('CANCELLED', [tribMessages.stoppedWaiting(lack)])
    if (now - startedAt > timeoutMs)
      throw new TribRefusal('JOIN_TIMEOUT', [tribMessages.gaveUp(Math.round(timeoutMs / 1000), lack)])
    if (now - saidAt > 3000) {
      saidAt = now
      context.onEvent({ kind: 'waiting', text: lack, elapsedMs: Math.round(now - startedAt) })
    }
    await delay(pollMs)
  }
}
