import { asciiLower } from '../../../../shared/ascii.ts'
import { readMillisecondTimeout } from '../../arguments/blocking-timeout.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readInteger } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { syntaxError } from '../../reply-errors.ts'

/** The arguments of XREAD and XREADGROUP. */
export interface ReadOptions {
  readonly keys: readonly Bytes[]
  /** The position for each key: an id, `$`, `+` or `>`. */
  readonly positions: readonly Bytes[]
  /** 0 means all. */
  readonly count: number
  /** How long to wait for entries; 0 means no limit, undefined not to wait. */
  readonly blockMs: number | undefined
  readonly group: { readonly name: Bytes; readonly consumer: Bytes; readonly isNoAck: boolean } | undefined
}

/** Reads the arguments of XREAD and XREADGROUP (xreadCommand). @throws ReplyError */
export function readReadOptions(args: readonly Bytes[], isGroup: boolean, nowMs: number): ReadOptions {
  let count = 0
  let blockMs: number | undefined
  let group: readonly [Bytes, Bytes] | undefined
  let isNoAck = false
  for (let at = 1; at < args.length; at++) {
    const word = args[at]
    const left = args.length - 1 - at
    if (isKeyword(word, 'block') && left > 0) blockMs = readMillisecondTimeout(args[++at]!, nowMs)
    else if (isKeyword(word, 'count') && left > 0) count = Math.max(0, readInteger(args[++at]!))
    else if (isKeyword(word, 'streams') && left > 0)
      return {
        ...readStreams(args.slice(at + 1), isGroup),
        count,
        blockMs,
        group: isGroup ? namedGroup(group, isNoAck) : undefined,
      }
    else if (isKeyword(word, 'group') && left > 1) {
      if (!isGroup) throw onlyForGroups('GROUP')
      group = [args[++at]!, args[++at]!]
    } else if (isKeyword(word, 'noack')) {
      if (!isGroup) throw onlyForGroups('NOACK')
      isNoAck = true
    } else throw syntaxError()
  }
  throw syntaxError()
}

function readStreams(rest: readonly Bytes[], isGroup: boolean): Pick<ReadOptions, 'keys' | 'positions'> {
  if (rest.length % 2 !== 0) {
    const [name, ids] = isGroup ? ['xreadgroup', "ID or '>'"] : ['xread', "ID, '+', or '$'"]
    throw new ReplyError(`ERR Unbalanced '${name}' list of streams: for each stream key an ${ids} must be specified.`)
  }
  return { keys: rest.slice(0, rest.length / 2), positions: rest.slice(rest.length / 2) }
}

function namedGroup(group: readonly [Bytes, Bytes] | undefined, isNoAck: boolean): ReadOptions['group'] {
  if (group === undefined) throw new ReplyError('ERR Missing GROUP option for XREADGROUP')
  return { name: group[0], consumer: group[1], isNoAck }
}

const onlyForGroups = (option: string): ReplyError =>
  new ReplyError(`ERR The ${option} option is only supported by XREADGROUP. You called XREAD instead.`)

/** How many arguments follow each option before STREAMS. */
const OPERANDS: ReadonlyMap<string, number> = new Map([
  ['block', 1],
  ['count', 1],
  ['group', 2],
  ['noack', 0],
])

/** The positions of the keys; none if the request is malformed. A key spec can't find them, because a group may be named STREAMS (xreadGetKeys). */
export function streamKeyIndexes(args: readonly Bytes[]): number[] {
  let at = 1
  while (OPERANDS.has(asciiLower(args[at] ?? ''))) at += 1 + OPERANDS.get(asciiLower(args[at]!))!
  const count = (args.length - at - 1) / 2
  return isKeyword(args[at], 'streams') && Number.isInteger(count)
    ? Array.from({ length: count }, (_, index) => at + 1 + index)
    : []
}
