import type { Bytes } from '../../../shared/bytes.ts'
import type { Random } from '../../ports/random.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandContext } from '../context.ts'
import { readNegatable } from './integer.ts'

const INT64_MAX = 9223372036854775807n

/**
 * Reads the count of SRANDMEMBER, HRANDFIELD or ZRANDMEMBER. A negative count asks for that many draws, with repetition.
 * @throws ReplyError if it is no integer or is -2^63 (getRangeLongFromObjectOrReply with -LONG_MAX)
 */
export function readRandomCount(text: Bytes): number {
  return readNegatable(text)
}

/** Refuses a count if twice that number would overflow, because WITHVALUES and WITHSCORES reply with two elements per member. */
export function refuseHugePairs(count: number): void {
  // The largest allowed count is 2^62 - 1, which as a double is 2^62. This refuses it too, but no reply could ever be that long.
  if (Math.abs(count) >= Number(INT64_MAX) / 2) throw new ReplyError('ERR value is out of range')
}

/** The least that a drawn member adds to a reply: `$0`, an empty text, and two line ends. */
const MIN_DRAW_BYTES = 6
/** Drawing more than this would block all other clients for many seconds. */
const MAX_DRAWN_BYTES = 500 * 1024 * 1024

/**
 * Draws with repetition can go on without end. If the reply is sure to exceed the client's output limit, this disconnects the client before
 * drawing. Redis does so in the middle of it (CLIENT_CLOSE_ASAP).
 */
export function refuseEndless({ client, node }: CommandContext, count: number): void {
  if (count >= 0 || -count * MIN_DRAW_BYTES <= Math.min(node.outputLimits.hardBytes(client), MAX_DRAWN_BYTES)) return
  node.log('warning', `Client ${client.address} closed for overcoming of output buffer limits.`)
  client.destroy()
  throw new ReplyError('ERR The reply would be longer than the output buffer limit allows')
}

/**
 * Draws `count` different ranks below `size`, in random order. `count` must be below `size`. It is a partial Fisher-Yates shuffle of a sparse array.
 */
export function distinctRanks(random: Random, count: number, size: number): number[] {
  const moved = new Map<number, number>()
  return Array.from({ length: count }, (_, index) => {
    const pick = index + random.below(size - index)
    const rank = moved.get(pick) ?? pick
    moved.set(pick, moved.get(index) ?? index)
    return rank
  })
}
