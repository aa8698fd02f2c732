import type { Bytes } from '../../../../shared/bytes.ts'
import { GREATEST_ID, idText, type StreamId } from '../../../keyspace/types/stream/stream-id.ts'
import type { TrimRule } from '../../../keyspace/types/stream/stream-trim.ts'
import type { StreamValue } from '../../../keyspace/types/stream-value.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readInteger } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import type { CommandContext } from '../../context.ts'
import { invalidId, readId } from './id-argument.ts'

/**
 * Without LIMIT, approximate trimming removes at most the entries of this many full nodes. The next two are the
 * limit if nodes may have any number of entries, and the highest limit.
 */
const DEFAULT_NODES = 100
const DEFAULT_LIMIT = 10_000
const GREATEST_DEFAULT_LIMIT = 1_000_000

/** The trimming options of XADD and XTRIM: MAXLEN or MINID, `=` or `~`, LIMIT. */
export interface TrimOptions {
  readonly keep: TrimRule['keep']
  readonly isApproximate: boolean
  /** The index of the threshold among the arguments. The `=` or `~`, if any, comes before it. */
  readonly thresholdAt: number
}

/** Reads trimming options one by one. */
export class TrimOptionsReader {
  trim: TrimOptions | undefined
  private limit: number | undefined
  private readonly args: readonly Bytes[]

  constructor(args: readonly Bytes[]) {
    this.args = args
  }

  /**
   * Reads the option at an index. Returns the index after it, or the same index if there is no trimming option. @throws ReplyError if it is invalid
   */
  readAt(at: number): number {
    const word = this.args[at]
    if (at + 1 >= this.args.length) return at
    if (isKeyword(word, 'maxlen') || isKeyword(word, 'minid')) return this.readThreshold(at, isKeyword(word, 'maxlen'))
    if (!isKeyword(word, 'limit')) return at
    this.limit = readInteger(this.args[at + 1]!)
    if (this.limit < 0) throw new ReplyError('ERR The LIMIT argument must be >= 0.')
    return at + 2
  }

  /** The rule for everything read so far; undefined if there is no trimming. @throws ReplyError if the options contradict each other */
  rule(ctx: CommandContext): TrimRule | undefined {
    const { trim, limit } = this
    if (trim === undefined && limit !== undefined && limit !== 0)
      throw new ReplyError('ERR syntax error, LIMIT cannot be used without specifying a trimming strategy')
    // The primary has already checked and resolved the options of its stream.
    const isObeyed = ctx.client.isPrimaryStream
    if (limit !== undefined && trim?.isApproximate !== true && !isObeyed)
      throw new ReplyError('ERR syntax error, LIMIT cannot be used without the special ~ option')
    if (trim === undefined) return undefined
    const { keep, isApproximate } = trim
    return { keep, isApproximate, limit: isApproximate && !isObeyed ? (limit ?? defaultLimit(ctx)) : 0 }
  }

  /** The same, but trimming is required. @throws ReplyError also if there is none */
  neededRule(ctx: CommandContext): TrimRule {
    const isMissing = this.trim === undefined && (this.limit ?? 0) === 0
    const rule = isMissing ? undefined : this.rule(ctx)
    if (rule === undefined) throw new ReplyError('ERR syntax error, XTRIM must be called with a trimming strategy')
    return rule
  }

  private readThreshold(at: number, isLength: boolean): number {
    if (this.trim !== undefined)
      throw new ReplyError('ERR syntax error, MAXLEN and MINID options at the same time are not compatible')
    const sign = this.args[at + 1]!
    const hasSign = (sign === '~' || sign === '=') && at + 2 < this.args.length
    const thresholdAt = hasSign ? at + 2 : at + 1
    const text = this.args[thresholdAt]!
    this.trim = {
      keep: isLength ? { length: readLength(text) } : { from: readId(text) },
      isApproximate: hasSign && sign === '~',
      thresholdAt,
    }
    return thresholdAt + 1
  }
}

function readLength(text: Bytes): number {
  const length = readInteger(text)
  if (length < 0) throw new ReplyError('ERR The MAXLEN argument must be >= 0.')
  return length
}

function defaultLimit(ctx: CommandContext): number {
  const limit = DEFAULT_NODES * ctx.db.encodingLimits.streamNodeEntries
  return limit <= 0 ? DEFAULT_LIMIT : Math.min(limit, GREATEST_DEFAULT_LIMIT)
}

/**
 * Replaces approximate trimming in a command with the exact result, because a replica may have its nodes cut differently (streamRewriteTrimArgument).
 */
export function withExactTrim(
  args: readonly Bytes[],
  stream: StreamValue,
  { keep, thresholdAt }: TrimOptions,
): Bytes[] {
  const exact = [...args]
  exact[thresholdAt - 1] = '='
  exact[thresholdAt] = 'length' in keep ? String(stream.length) : idText(firstIdKept(stream))
  return exact
}

/** The first id of the first node. Its entry may be deleted. */
function firstIdKept(stream: StreamValue): StreamId {
  return stream.nodes[0]?.firstId ?? GREATEST_ID
}

/** The id for XADD: complete, only the time (`ms-*`), or automatic (`*`). */
export type IdRequest = { readonly id: StreamId } | { readonly ms: StreamId['ms'] } | 'auto'

/** Reads the id argument of XADD. @throws ReplyError if it is invalid */
export function readIdRequest(text: Bytes): IdRequest {
  if (text === '*') return 'auto'
  if (!text.endsWith('-*') || text === '-*') return { id: readId(text) }
  const { ms } = readId(text.slice(0, -2))
  if (text.indexOf('-') !== text.length - 2) throw invalidId()
  return { ms }
}
