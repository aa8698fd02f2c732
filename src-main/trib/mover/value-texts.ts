import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import { readPortions } from '../read-portions.ts'
import type { TribNode } from '../trib-node.ts'
import { sendToHolder } from './send-to-holder.ts'
import { commandFailed, textOrRefuse } from './slot-commands.ts'

const NO_TYPE = 'none'

/**
 * Each key's type and value as a text. Two texts are equal exactly if the values are. Undefined if there is no such key.
 * @throws TribRefusal if the server replies with an error, because that doesn't mean that the key is missing
 */
export async function valueTexts(node: TribNode, keys: readonly Bytes[]): Promise<(Bytes | undefined)[]> {
  const texts: (Bytes | undefined)[][] = []
  for (const some of await readPortions(node, keys)) texts.push(await readTexts(node, some))
  return texts.flat()
}

async function readTexts(node: TribNode, keys: readonly Bytes[]): Promise<(Bytes | undefined)[]> {
  const types = await typesOf(node, keys)
  const replies = await sendToHolder(
    node,
    keys.map((key, i) => readCommand(types[i]!, key)),
  )
  // XINFO STREAM FULL exists since 6.0. Older servers get DUMP instead.
  const unread = keys.filter((_, i) => types[i] === 'stream' && isRefused(replies[i]!))
  const dumps = await sendToHolder(
    node,
    unread.map((key) => ['DUMP', key]),
  )
  const vectorSets = new Map<Bytes, RespValue | undefined>()
  for (const key of keys.filter((_, i) => types[i] === 'vectorset')) vectorSets.set(key, await readVectorSet(node, key))
  return keys.map((key, i) => {
    const type = types[i]!
    const reply = vectorSets.get(key) ?? dumps[unread.indexOf(key)] ?? replies[i]!
    if (type === NO_TYPE || isElsewhere(reply)) return undefined
    if (reply.type === 'error') throw commandFailed(node, `the reading of a ${type}`, reply)
    return `${type} ${valueText(type, reply)}`
  })
}

/**
 * Its elements with their vectors and attributes, because its DUMP changes with each RESTORE.
 * @returns undefined if the server refuses one of these commands
 */
async function readVectorSet(node: TribNode, key: Bytes): Promise<RespValue | undefined> {
  const [size] = await sendToHolder(node, [['VCARD', key]])
  if (size?.type !== 'integer') return undefined
  // One more, so that an element which was added meanwhile shows.
  const [listed] = await sendToHolder(node, [['VRANDMEMBER', key, String(size.value + 1n)]])
  const elements = replyItems(listed)
    ?.map((element) => replyBytes(element) ?? '')
    .sort()
  if (elements === undefined) return undefined
  const replies = await sendToHolder(
    node,
    elements.flatMap((element) => [
      ['VEMB', key, element, 'RAW'],
      ['VGETATTR', key, element],
    ]),
  )
  return replies.some(({ type }) => type === 'error')
    ? undefined
    : { type: 'bulk', bytes: JSON.stringify([elements, replies.map(plainText)]) }
}

/**
 * The reply to TYPE for each key; 'none' for one that is not here.
 * @throws TribRefusal
 */
export async function typesOf(node: TribNode, keys: readonly Bytes[]): Promise<Bytes[]> {
  const replies = await sendToHolder(
    node,
    keys.map((key) => ['TYPE', key]),
  )
  return replies.map((reply) => (isElsewhere(reply) ? NO_TYPE : textOrRefuse(reply, node, 'TYPE')))
}

/** A node that has opened the slot replies with ASK for a key that it lacks. */
function isElsewhere(reply: RespValue): boolean {
  return reply.type === 'error' && reply.message.startsWith('ASK ')
}

function isRefused(reply: RespValue): boolean {
  return reply.type === 'error' && !isElsewhere(reply)
}

function readCommand(type: Bytes, key: Bytes): Bytes[] {
  switch (type) {
    case 'hash':
      return ['HGETALL', key]
    case 'set':
      return ['SMEMBERS', key]
    case 'zset':
      return ['ZRANGE', key, '0', '-1', 'WITHSCORES']
    case 'list':
      return ['LRANGE', key, '0', '-1']
    case 'string':
      return ['GET', key]
    case 'stream':
      return ['XINFO', 'STREAM', key, 'FULL', 'COUNT', '0']
    default:
      return ['DUMP', key]
  }
}

function valueText(type: Bytes, reply: RespValue): string {
  const items = replyItems(reply)
  if (items === undefined) return replyBytes(reply) ?? JSON.stringify(reply.type)
  if (type === 'stream') return streamText(items)
  const texts = items.map((item) => replyBytes(item) ?? '')
  const units =
    type === 'hash'
      ? pairs(texts)
      : type === 'zset'
        ? texts.map((text, i) => (i % 2 === 0 ? text : scoreText(text)))
        : texts
  return JSON.stringify(type === 'hash' || type === 'set' ? units.sort() : units)
}

/** Before 7.2, servers write every score with 17 digits. */
function scoreText(text: string): string {
  return Number.isNaN(Number(text)) ? text : String(Number(text))
}

function pairs(texts: readonly string[]): string[] {
  return texts.filter((_, i) => i % 2 === 0).map((field, i) => JSON.stringify([field, texts[2 * i + 1]]))
}

/** Fields that differ between a primary and its replica, or from one moment to the next, although nobody has changed the stream. */
const PASSING = new Set(['radix-tree-keys', 'radix-tree-nodes', 'seen-time', 'active-time', 'entries-read', 'lag'])
/** Fields that only newer servers have, and that follow from the others. */
const DERIVED = new Set(['recorded-first-entry-id', 'nacked-count'])
/** What a newer server says of a stream that an older one has made. */
const DEFAULTS = new Set([
  'max-deleted-entry-id 0-0',
  'idmp-duration 100',
  'idmp-maxsize 100',
  'pids-tracked 0',
  'iids-tracked 0',
  'iids-added 0',
  'iids-duplicates 0',
])

/** The fields of a stream, of one of its groups, or of a consumer, as a text. */
function streamText(fields: readonly RespValue[]): string {
  const allAdded = `entries-added ${replyBytes(fieldMap({ type: 'array', items: fields }).get('length'))}`
  const texts = fields.flatMap((value, i) => {
    const name = replyBytes(fields[i - 1]) ?? ''
    const pair = `${name} ${replyBytes(value)}`
    if (i % 2 === 0 || PASSING.has(name) || DERIVED.has(name) || DEFAULTS.has(pair) || pair === allAdded) return []
    const parts = name === 'groups' || name === 'consumers' ? replyItems(value) : undefined
    return [[name, parts === undefined ? plainText(value) : parts.map((part) => streamText(replyItems(part) ?? []))]]
  })
  return JSON.stringify(texts)
}

function plainText(value: RespValue): unknown {
  return replyItems(value)?.map(plainText) ?? replyBytes(value) ?? null
}
