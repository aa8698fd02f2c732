import type { Bytes } from '../../../../../shared/bytes.ts'
import { readPositive } from '../../../arguments/integer.ts'
import type { CommandContext } from '../../../context.ts'

/**
 * DEBUG POPULATE count [prefix] [size]: creates the keys `prefix:0`, `prefix:1`… that don't exist yet. Each value
 * is `value:N`, cut or padded with zero bytes to `size`. Replicas don't get them.
 */
export function populate(ctx: CommandContext, args: readonly Bytes[]): void {
  const count = readPositive(args[2]!)
  const prefix = args[3] ?? 'key'
  const sizeBytes = args[4] === undefined ? undefined : readPositive(args[4])
  for (let i = 0; i < count; i++) {
    const key = `${prefix}:${i}`
    if (ctx.db.has(key)) continue
    const value = `value:${i}`
    ctx.db.set(
      key,
      sizeBytes === undefined || sizeBytes === 0 ? value : value.slice(0, sizeBytes).padEnd(sizeBytes, '\0'),
    )
  }
  ctx.propagateAs = []
  ctx.reply.ok()
}
