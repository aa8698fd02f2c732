/** What a key is: two are the same when type and text are, and they expire at the same time. */
export interface KeyState {
  readonly type: string
  /** The whole value, in an order that does not hang on how its node keeps it. */
  readonly text: string
  /** Undefined for a key that stays. */
  readonly expiresAtMs: number | undefined
  /** A stream on Redis 6.2, which doesn't count added and deleted entries. A newer replica of that server does. */
  readonly lacksCounters?: true
}

export type Reply = Buffer | string | number | null | readonly Reply[]

/** A node's own business, what differs with the time of asking, and what Redis 7.0 does not tell its replicas when a group reads. */
const VOLATILE = new Set(['radix-tree-keys', 'radix-tree-nodes', 'seen-time', 'active-time', 'entries-read', 'lag'])

/** What newer servers add when they tell of a stream, and say of one that an older server made. */
const UNUSED = new Set([
  'max-deleted-entry-id=0-0',
  'nacked-count=0',
  'idmp-duration=100',
  'idmp-maxsize=100',
  'pids-tracked=0',
  'iids-tracked=0',
  'iids-added=0',
  'iids-duplicates=0',
])
const MAX_VECTORS = 1_000_000

/** The command that reads a whole value of a type; of a vector set, its elements. */
export function readCommand(type: string, name: Buffer): readonly (string | Buffer)[] {
  switch (type) {
    case 'string':
      return ['GET', name]
    case 'list':
      return ['LRANGE', name, '0', '-1']
    case 'set':
      return ['SMEMBERS', name]
    case 'zset':
      return ['ZRANGE', name, '0', '-1', 'WITHSCORES']
    case 'hash':
      return ['HGETALL', name]
    case 'stream':
      return ['XINFO', 'STREAM', name, 'FULL', 'COUNT', '0']
    case 'array':
      return ['ARSCAN', name, '0', String(Number.MAX_SAFE_INTEGER)]
    case 'vectorset':
      return ['VRANDMEMBER', name, String(MAX_VECTORS)]
    default:
      throw new Error(`No reader for values of type ${type}.`)
  }
}

/** @param fieldExpiries of a hash, in the order of its fields */
export function keyState(
  type: string,
  value: Reply,
  expiresAtMs: number | undefined,
  fieldExpiries: readonly Reply[] = [],
): KeyState {
  const state = { type, text: canonical(type, value, fieldExpiries), expiresAtMs }
  const lacksCounters =
    type === 'stream' && Array.isArray(value) && !value.some((item) => textOf(item) === 'entries-added')
  return lacksCounters ? { ...state, lacksCounters } : state
}

/** The text of a value, without what the server that gave `expected` could not tell. */
export function comparableText({ text }: KeyState, expected: KeyState): string {
  if (expected.lacksCounters !== true) return text
  return text.replace(/^(length=\d+\nlast-generated-id=.*\n)(max-deleted-entry-id=.*\n)?(entries-added=.*\n)?/, '$1')
}

function canonical(type: string, value: Reply, fieldExpiries: readonly Reply[]): string {
  if (!Array.isArray(value)) return textOf(value)
  // RESP3 gives members with their scores in pairs.
  const flat = type === 'zset' ? (value as readonly Reply[]).flat() : (value as readonly Reply[])
  const items = flat.map((item) => textOf(item))
  if (type === 'set' || type === 'vectorset') return items.sort().join('\n')
  if (type === 'hash')
    return pairs(items)
      .map((pair, i) => `${pair} ${textOf(fieldExpiries[i] ?? -1)}`)
      .sort()
      .join('\n')
  if (type === 'zset') return items.map((item, i) => (i % 2 === 1 ? scoreText(item) : item)).join('\n')
  if (type === 'stream') return streamText(items)
  return items.join('\n')
}

/** Without what follows from its entries, so that a stream is the same at a server that tells more of it. */
function streamText(items: readonly string[]): string {
  const field = (name: string): string => items[items.indexOf(name) + 1]!
  const implied = [
    `entries-added=${field('length')}`,
    `recorded-first-entry-id=${/\d+-\d+/.exec(field('entries'))?.[0] ?? '0-0'}`,
  ]
  return pairs(items)
    .filter((pair, i) => !VOLATILE.has(items[2 * i]!) && !UNUSED.has(pair) && !implied.includes(pair))
    .join('\n')
}

/** Servers since 7.2 write a score as short as can be, others with 17 digits; and two may reckon a distance on the globe with other last digits. */
function scoreText(text: string): string {
  const score = Number(text)
  if (Number.isNaN(score) || Number.isInteger(score)) return text.replace(/\.0*$/, '')
  return score.toPrecision(12)
}

function pairs(items: readonly string[]): string[] {
  return Array.from({ length: items.length / 2 }, (_, i) => `${items[2 * i]!}=${items[2 * i + 1]!}`)
}

function textOf(reply: Reply): string {
  if (Buffer.isBuffer(reply)) return reply.toString('latin1')
  if (!Array.isArray(reply)) return String(reply)
  const items = (reply as readonly Reply[]).map(textOf)
  const isMap = items.some((item, i) => i % 2 === 0 && VOLATILE.has(item))
  return `[${(isMap ? items.filter((_, i) => isTelling(items[i - (i % 2)]!, items[i - (i % 2) + 1]!)) : items).join(' ')}]`
}

function isTelling(field: string, value: string): boolean {
  return !VOLATILE.has(field) && !UNUSED.has(`${field}=${value}`)
}
