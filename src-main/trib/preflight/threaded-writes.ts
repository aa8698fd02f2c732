import { setTimeout as delay } from 'node:timers/promises'
import { replyBytes } from '../../resp/reply-value.ts'
import type { Message } from '../../shared/message.ts'
import { countCalls } from '../command-calls.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/*
 * Redis 8 runs VADD with CAS in a thread, and crashes if that ends while writes are paused: in a planned failover, at the switch-over of a
 * live import, and at the hand-off of an atomic migration. If its key has moved meanwhile, it says OK and drops the element. With or
 * without CAS, it replicates no VADD of an element that is there already.
 */

const WATCH_MS = 1000
const POLL_MS = 5
/** A client that waits for such a thread. */
const WAITING = / flags=\w*b\w* .* cmd=vadd /i

/** Why slots must not leave this node by an atomic migration, if so. Counters don't tell whether CAS was given. @throws ConnectFailure */
export async function threadedWritesObstacle(source: TribNode): Promise<Message | undefined> {
  return (await mayGetThem(source)) ? preflightMessages.vaddSent(source.name) : undefined
}

/**
 * Call it before a server is made to pause writes, or to give keys away. A client that is not seen waiting in any look is as unlikely to be waiting then.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseThreadedWrites(node: TribNode): Promise<void> {
  if (!(await mayGetThem(node)) || !(await areRunning(node))) return
  throw new TribRefusal('MOVE_FAILED', [preflightMessages.vaddWithCas(node.name)])
}

async function mayGetThem(node: TribNode): Promise<boolean> {
  return ((await countCalls(node, 'vadd')) ?? 0) > 0
}

async function areRunning(node: TribNode): Promise<boolean> {
  const count = await countCalls(node, 'vadd')
  let mayList = true
  for (const endsAtMs = performance.now() + WATCH_MS; performance.now() < endsAtMs; await delay(POLL_MS)) {
    const list = await node.send(['CLIENT', 'LIST', 'TYPE', 'normal'])
    mayList = list.type !== 'error'
    if (WAITING.test(replyBytes(list) ?? '')) return true
  }
  return !mayList && (await countCalls(node, 'vadd')) !== count
}
