import type { Bytes } from '../../../../shared/bytes.ts'
import type { Value } from '../../../keyspace/value.ts'
import type { CommandContext } from '../../context.ts'

/**
 * Calls `answer` with a key's value, or replies with nil if the key doesn't exist. The lookup counts as a hit or miss, but neither as a use of the
 * key nor as an event for a missing one (objectCommandLookup).
 */
export function replyAboutValue(ctx: CommandContext, key: Bytes, answer: (value: Value) => void): void {
  const value = ctx.db.peek(key)
  if (value === undefined) {
    ctx.db.misses++
    return ctx.reply.nil()
  }
  ctx.db.hits++
  answer(value)
}

/** Whether keys are evicted by how often they are used. Idle times are then unknown. */
export function evictsByFrequency(ctx: CommandContext): boolean {
  return ctx.node.config.get('maxmemory-policy').endsWith('lfu')
}
