import type { Bytes } from '../../../../shared/bytes.ts'
import { subtractInt64, toWide, type WideInteger } from '../../../keyspace/wide-integer.ts'
import type { CommandContext } from '../../context.ts'

const NO_KEY = -2
const NO_EXPIRY = -1

/**
 * Runs TTL, PTTL, EXPIRETIME or PEXPIRETIME. Replies with -2 if the key doesn't exist, -1 if it has no expiry, otherwise with `from` of the expiry.
 */
export function replyExpiry(ctx: CommandContext, key: Bytes, from: (atMs: WideInteger) => WideInteger): void {
  if (ctx.db.look(key) === undefined) {
    ctx.reply.integer(NO_KEY)
    return
  }
  const atMs = ctx.db.expiresAtMs(key)
  ctx.reply.integer(atMs === undefined ? NO_EXPIRY : from(atMs))
}

/** The time until an expiry in milliseconds; 0 if it has passed. */
export function leftMs(ctx: CommandContext, atMs: WideInteger): WideInteger {
  return atMs > ctx.nowMs ? subtractInt64(atMs, ctx.nowMs) : 0
}

/** Rounds milliseconds to the nearest second, like ttlGenericCommand. */
export function roundToSeconds(timeMs: WideInteger): WideInteger {
  if (typeof timeMs === 'number') return Math.floor(timeMs / 1000) + (timeMs % 1000 < 500 ? 0 : 1)
  return toWide((timeMs + 500n) / 1000n)
}
