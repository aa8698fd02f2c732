import { setTimeout as delay } from 'node:timers/promises'
import { unixTimeMs } from '../../client/server-time.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { TribNode } from '../trib-node.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'

/*
 * A hand-over may still be in a tunnel or in a socket's buffer when its sender has died or lost the connection. If it arrived after the
 * copies were deleted, it would delete the keys themselves. So each has a deadline by the source's own clock.
 */

const VALID_MS = 5000

/** The last argument of a hand-over script. It has passed already if the source doesn't tell its time. @throws ConnectFailure */
export async function handOverDeadline(source: TribNode): Promise<Bytes> {
  return String(Math.floor(((await timeMsAt(source)) ?? 0) + VALID_MS))
}

/** Waits until the source would refuse every hand-over that has been sent so far. @throws ConnectFailure */
export async function outwaitHandOvers(source: TribNode): Promise<void> {
  const endsAtMs = ((await timeMsAt(source)) ?? 0) + VALID_MS
  for (let leftMs = VALID_MS; leftMs >= 0; leftMs = endsAtMs - ((await timeMsAt(source)) ?? Infinity))
    await delay(Math.min(leftMs, VALID_MS) + 1)
}

async function timeMsAt(node: TribNode): Promise<number | undefined> {
  return unixTimeMs(await node.send(['TIME'], LONG_TIMEOUT_MS))
}
