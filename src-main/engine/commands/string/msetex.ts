import type { Bytes } from '../../../shared/bytes.ts'
import { readExpiryTimeMs } from '../arguments/expiry-time.ts'
import { readAtLeast } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { syntaxError } from '../reply-errors.ts'
import { readMultiSetOptions, type SetOptions } from './helpers/set-options.ts'
import { KEEP_EXPIRY } from './helpers/string-key.ts'

/** From Valkey 9.1 and, in the same form, Redis 8.4. Replicas get a SET for each key, because older versions don't know this command. */
export const msetex: CommandSpec = {
  name: 'msetex',
  arity: -4,
  flags: ['write', 'denyoom', 'movablekeys'],
  acl: ['string'],
  tips: ['request_policy:multi_shard', 'response_policy:all_succeeded'],
  keys: [{ flags: ['OW', 'update'], begin: { index: 1 }, find: { keyNumIndex: 0, firstKey: 1, step: 2 } }],
  doc: {
    summary: 'Sets several strings with one expiry, if all or none of the keys exist where that is asked for.',
    since: '9.1.0',
    group: 'string',
    complexity: 'O(N) in keys',
    syntax:
      'numkeys key value [key value ...] [NX | XX]{condition} [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]{expiration}',
  },
  run(ctx, args) {
    const count = readAtLeast(args[1]!, 1, 'ERR invalid numkeys value or out of range')
    const end = 2 + count * 2
    if (end > args.length) throw syntaxError()
    const options = readMultiSetOptions(args, end)
    const expiresAtMs =
      options.expiry && readExpiryTimeMs(options.expiry.text, options.expiry.unit, ctx.nowMs, 'msetex')
    const pairs = Array.from({ length: count }, (_, index) => [args[2 + index * 2]!, args[3 + index * 2]!] as const)
    if (options.condition !== undefined && pairs.some(([key]) => ctx.db.has(key) !== (options.condition === 'xx')))
      return ctx.reply.integer(0)
    ctx.propagateAs = pairs.map(([key, value]) => setOne(ctx, key, value, options, expiresAtMs))
    ctx.reply.integer(1)
  },
}

/** Sets one key. Returns the command for the replicas. */
function setOne(
  { db }: CommandContext,
  key: Bytes,
  value: Bytes,
  { keepExpiry }: SetOptions,
  expiresAtMs: ReturnType<typeof readExpiryTimeMs> | undefined,
): readonly Bytes[] {
  db.set(key, value, keepExpiry ? KEEP_EXPIRY : undefined)
  db.notify('string', 'set', key)
  if (expiresAtMs === undefined) return keepExpiry ? ['SET', key, value, 'KEEPTTL'] : ['SET', key, value]
  db.setExpiry(key, expiresAtMs)
  db.notify('generic', 'expire', key)
  return ['SET', key, value, 'PXAT', String(expiresAtMs)]
}
