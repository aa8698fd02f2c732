import type { Bytes } from '../../../shared/bytes.ts'
import type { WideInteger } from '../../keyspace/wide-integer.ts'
import { readExpiryTimeMs } from '../arguments/expiry-time.ts'
import { isKeyword } from '../arguments/keyword.ts'
import { notedKey, type CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { readSetOptions, type SetOptions } from './helpers/set-options.ts'
import { existingString, KEEP_EXPIRY } from './helpers/string-key.ts'

export const set: CommandSpec = {
  name: 'set',
  arity: -3,
  flags: ['write', 'denyoom'],
  acl: ['string'],
  keys: notedKey('Read only with `GET`.', 'RW', 'access', 'update', 'variable_flags'),
  doc: {
    summary: 'Sets a string, whatever the key held before.',
    since: '1.0.0',
    group: 'string',
    complexity: 'O(1)',
    syntax:
      'key value [NX{2.6.12} | XX{2.6.12} | IFEQ comparison-value{8.1.0}]{condition} [GET]{6.2.0} [EX seconds{2.6.12} | PX milliseconds{2.6.12} | EXAT unix-time-seconds{6.2.0} | PXAT unix-time-milliseconds{6.2.0} | KEEPTTL{6.0.0}]{expiration}',
    history: [
      ['2.6.12', 'Takes `EX`, `PX`, `NX` and `XX`.'],
      ['6.0.0', 'Takes `KEEPTTL`.'],
      ['6.2.0', 'Takes `GET`, `EXAT` and `PXAT`.'],
      ['7.0.0', 'Takes `NX` and `GET` together.'],
      ['8.1.0', 'Takes `IFEQ` (Valkey).'],
    ],
  },
  // IFEQ is from Valkey 8.1 and Redis 8.4. Replicas get a plain SET, because older versions don't know it.
  run(ctx, args) {
    if (args.length > 3) {
      setWithOptions(ctx, args)
      return
    }
    ctx.db.set(args[1]!, args[2]!)
    ctx.db.notify('string', 'set', args[1]!)
    ctx.reply.ok()
  },
}

function setWithOptions(ctx: CommandContext, args: readonly Bytes[]): void {
  const options = readSetOptions(args)
  const key = args[1]!
  const expiresAtMs = options.expiry && readExpiryTimeMs(options.expiry.text, options.expiry.unit, ctx.nowMs, 'set')
  const before = options.get || options.condition === 'ifeq' ? existingString(ctx.db, key) : undefined
  const allowed = isAllowed(ctx, key, before, options)
  if (options.get) ctx.reply.bulkOrNil(before)
  else if (allowed) ctx.reply.ok()
  else ctx.reply.nil()
  if (!allowed) return
  ctx.db.set(key, args[2]!, options.keepExpiry ? KEEP_EXPIRY : undefined)
  ctx.db.notify('string', 'set', key)
  if (expiresAtMs !== undefined) setWithExpiry(ctx, key, args[2]!, expiresAtMs)
  if (expiresAtMs !== undefined && !isSentAsItCame(options)) return
  if (options.condition === 'ifeq' && expiresAtMs === undefined)
    ctx.propagateAs = [['SET', key, args[2]!, ...(options.keepExpiry ? ['KEEPTTL'] : [])]]
  else ctx.propagateAs = options.get ? [withoutGet(args)] : undefined
}

/** An expiry in Unix milliseconds needs no other form for replicas. */
function isSentAsItCame({ expiry, condition }: SetOptions): boolean {
  return expiry?.unit.absolute === true && !expiry.unit.seconds && condition !== 'ifeq'
}

function isAllowed(
  ctx: CommandContext,
  key: Bytes,
  before: Bytes | undefined,
  { condition, expected }: SetOptions,
): boolean {
  if (condition === undefined) return true
  return condition === 'ifeq' ? before === expected : ctx.db.has(key) === (condition === 'xx')
}

/** Sets the expiry of a string that was just set. Replicas get both in one SET, with the expiry as a Unix time (setGenericCommand). */
export function setWithExpiry(ctx: CommandContext, key: Bytes, value: Bytes, expiresAtMs: WideInteger): void {
  ctx.db.setExpiry(key, expiresAtMs)
  ctx.db.notify('generic', 'expire', key)
  ctx.propagateAs = [['SET', key, value, 'PXAT', String(expiresAtMs)]]
}

function withoutGet(args: readonly Bytes[]): readonly Bytes[] {
  return args.filter((arg, at) => at < 3 || !isKeyword(arg, 'get'))
}
