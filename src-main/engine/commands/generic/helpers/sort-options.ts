import { mayReadAllKeys } from '../../../acl/permission.ts'
import { asciiLower } from '../../../../shared/ascii.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import { keySlot } from '../../../../shared/key-slot.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { KeySpec } from '../../any-command.ts'
import { readInteger } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { firstKey } from '../../command.ts'
import type { CommandContext } from '../../context.ts'
import { syntaxError } from '../../reply-errors.ts'
import { isClusterMode } from './other-database.ts'

export const UNKNOWN_PLACE: Pick<KeySpec, 'begin' | 'find'> = { begin: { unknown: true }, find: { unknown: true } }

/** The key to sort, and the keys that BY and GET look up. */
export const SORTED_KEYS: readonly KeySpec[] = [
  ...firstKey('RO', 'access'),
  { notes: 'Of `BY` and `GET`, which make names of what the key holds.', flags: ['RO', 'access'], ...UNKNOWN_PLACE },
]

export interface SortOptions {
  descending: boolean
  alpha: boolean
  /** The first element to return, and how many. A negative count means all. */
  offset: number
  count: number
  /** The pattern of the keys that contain the weights; undefined to sort by the elements themselves. */
  by: Bytes | undefined
  /** Set if BY has no `*`: the elements keep their order. */
  keepOrder: boolean
  readonly get: Bytes[]
  store: Bytes | undefined
}

/** Reads the options of SORT, or of SORT_RO if `readOnly` is set (sortCommandGeneric). */
export function readSortOptions(ctx: CommandContext, args: readonly Bytes[], readOnly: boolean): SortOptions {
  const options: SortOptions = {
    descending: false,
    alpha: false,
    offset: 0,
    count: -1,
    by: undefined,
    keepOrder: false,
    get: [],
    store: undefined,
  }
  for (let at = 2; at < args.length; at++) {
    const left = args.length - at - 1
    if (isKeyword(args[at], 'asc')) options.descending = false
    else if (isKeyword(args[at], 'desc')) options.descending = true
    else if (isKeyword(args[at], 'alpha')) options.alpha = true
    else if (isKeyword(args[at], 'limit') && left >= 2) {
      options.offset = readInteger(args[++at]!)
      options.count = readInteger(args[++at]!)
    } else if (!readOnly && isKeyword(args[at], 'store') && left >= 1) options.store = args[++at]!
    else if (isKeyword(args[at], 'by') && left >= 1) {
      if (args[at + 1]!.includes('*')) requireLookups(ctx, args, readOnly, 'BY', args[at + 1]!)
      setBy(options, args[++at]!)
    } else if (isKeyword(args[at], 'get') && left >= 1) {
      requireLookups(ctx, args, readOnly, 'GET', args[at + 1]!)
      options.get.push(args[++at]!)
    } else throw syntaxError()
  }
  return options
}

function setBy(options: SortOptions, pattern: Bytes): void {
  options.by = pattern
  if (!pattern.includes('*')) options.keepOrder = true
}

/**
 * Checks whether a pattern may be used, because it reaches keys that the command doesn't name. In a cluster, they must be in the slot of the
 * sorted key. The user must have the right to read all keys.
 */
function requireLookups(
  ctx: CommandContext,
  args: readonly Bytes[],
  readOnly: boolean,
  option: 'BY' | 'GET',
  pattern: Bytes,
): void {
  if (isClusterMode(ctx) && pattern !== '#' && slotOfPattern(pattern) !== keySlot(args[1]!))
    throw new ReplyError(
      `ERR ${option} option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.`,
    )
  const {
    client: { user },
    node,
  } = ctx
  if (user !== undefined && !mayReadAllKeys(user, node.acl.commands.find(readOnly ? 'sort_ro' : 'sort')!, args))
    throw new ReplyError(`ERR ${option} option of SORT denied due to insufficient ACL permissions.`)
}

/** The slot of all keys that a pattern can produce; undefined if there may be several (patternHashSlot, since Redis 8 and Valkey 8). */
function slotOfPattern(pattern: Bytes): number | undefined {
  const [name] = pattern.split('->') as [Bytes]
  const fixed = /^[^{]*\{([^}]+)\}/.exec(name)?.[1] ?? name
  return fixed.includes('*') ? undefined : keySlot(name)
}

/** How many arguments follow each of these options. They must be skipped, because they may look like options themselves. */
const OPERANDS = new Map([
  ['limit', 2],
  ['get', 1],
  ['by', 1],
  ['store', 1],
])

/**
 * The positions of SORT's keys: the sorted key and the last STORE's. Skips arguments in the same way as `readSortOptions`. Redis 7.0.15 doesn't: it
 * takes the key after STORE for another option, and then checks the user's rights to a key that it doesn't write (redis#15538).
 */
export function sortKeyIndexes(args: readonly Bytes[]): number[] {
  let store: number | undefined
  for (let at = 2; at < args.length; at++) {
    const word = asciiLower(args[at]!)
    if (word === 'store' && at + 1 < args.length) store = at + 1
    at += OPERANDS.get(word) ?? 0
  }
  return store === undefined ? [1] : [1, store]
}
