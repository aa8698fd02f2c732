import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { Message } from '../../shared/message.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import { scanNode } from '../../client/scan.ts'
import { countCalls } from '../command-calls.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'

/** XADD takes IDMP since 8.6. */
const IDMP_SINCE = 8_006_000
const SCAN_KEYS = 1000
const MAX_SCANS = 200
const MAX_STREAMS = 1000
const LOOKS = 3
const POLL_MS = 100
/** Of a replica that is further behind, nothing is known. */
const MAX_LAGGING_ENTRIES = 10_000

/**
 * A replica that gets an XADD with IDMP late, as after its restart, may take it for a duplicate. It reports no error.
 * @returns undefined if it has the entries of all such streams that were found
 * @throws ConnectFailure
 */
export async function lackOfEntries(replica: TribNode, primary: TribNode): Promise<TribRefusal | undefined> {
  let { keys } = await idempotentStreams(primary)
  for (let look = 0; look < LOOKS && keys.length > 0; look++) {
    if (look > 0) await delay(POLL_MS)
    const [, ...infos] = await replica.sendAll([
      ['READONLY'],
      ...keys.map((key) => ['XINFO', 'STREAM', key]),
      ['READWRITE'],
    ])
    const areLacking = await Promise.all(keys.map((key, i) => isLacking(infos[i]!, primary, key)))
    keys = keys.filter((_, i) => areLacking[i])
  }
  if (keys.length === 0) return undefined
  return new TribRefusal('NOT_SYNCED', [
    preflightMessages.streamEntriesLacking(replica.name, keyText(keys[0]!), tribMessages.resyncAdvice),
  ])
}

/** False if this user lacks a right that `lackOfEntries` needs. @throws ConnectFailure */
export async function mayCompareEntries(primary: TribNode): Promise<boolean> {
  const { keys, isRefused } = await idempotentStreams(primary)
  if (isRefused || keys.length === 0) return !isRefused
  return !(await primary.sendAll([['READONLY'], ['XRANGE', keys[0]!, '+', '-'], ['READWRITE']])).some(isForbidden)
}

/** Whether the primary had added more entries than the replica, up to the replica's last one. @param held the replica's XINFO */
async function isLacking(held: RespValue, primary: TribNode, key: Bytes): Promise<boolean> {
  const own = await primary.send(['XINFO', 'STREAM', key])
  const [heldId, ownId] = [held, own].map((info) => replyBytes(fieldMap(info).get('last-generated-id')))
  if (heldId === undefined || ownId === undefined) return false
  const later =
    replyItems(await primary.send(['XRANGE', key, `(${heldId}`, ownId, 'COUNT', String(MAX_LAGGING_ENTRIES)]))
      ?.length ?? MAX_LAGGING_ENTRIES
  // Entries that the replica has yet to get may have been trimmed already.
  const isTrimmed = later > 0 && later >= numberIn(own, 'length')
  return (
    later < MAX_LAGGING_ENTRIES &&
    !isTrimmed &&
    numberIn(own, 'entries-added') - later > numberIn(held, 'entries-added')
  )
}

/** No counter shows a command's options, so the streams are asked. `isRefused`: this user may not ask about all of them. */
async function idempotentStreams(node: TribNode): Promise<{ keys: Bytes[]; isRefused: boolean }> {
  if (((await serverFacts(node)).redisVersion ?? 0) < IDMP_SINCE || (await countCalls(node, 'xadd')) === 0)
    return { keys: [], isRefused: false }
  const keys = await someStreams(node)
  if (keys === undefined) return { keys: [], isRefused: true }
  const infos = keys.length === 0 ? [] : await node.sendAll(keys.map((key) => ['XINFO', 'STREAM', key]))
  return { keys: keys.filter((_, i) => numberIn(infos[i]!, 'iids-added') > 0), isRefused: infos.some(isForbidden) }
}

/**
 * @returns which stream of these slots has entries that its consumers have not acknowledged, or that the node doesn't say
 * @throws ConnectFailure
 */
export async function pendingEntriesObstacle(node: TribNode, slots: ReadonlySet<number>): Promise<Message | undefined> {
  const keys = (await someStreams(node))?.filter((key) => slots.has(keySlot(key)))
  if (keys === undefined) return preflightMessages.streamsUnknown(node.name)
  const replies = keys.length === 0 ? [] : await node.sendAll(keys.map((key) => ['XINFO', 'GROUPS', key]))
  const key = keys.find((_, i) => replyItems(replies[i]!)?.some((group) => numberIn(group, 'pending') > 0))
  if (key !== undefined) return preflightMessages.pendingEntries(keyText(key))
  const isRefused = replies.some((reply) => reply.type === 'error' && !/no such key|^WRONGTYPE/.test(reply.message))
  return isRefused ? preflightMessages.streamsUnknown(node.name) : undefined
}

/** A bounded search. Undefined if the node refuses it. */
async function someStreams(node: TribNode): Promise<Bytes[] | undefined> {
  const keys: Bytes[] = []
  const refusals: RespValue[] = []
  let scanCount = 0
  for await (const page of scanNode(
    (args) => node.send(args),
    { count: SCAN_KEYS, type: 'stream' },
    (refusal) => void refusals.push(refusal),
  )) {
    keys.push(...page.keys)
    if (++scanCount >= MAX_SCANS || keys.length >= MAX_STREAMS) break
  }
  return refusals.length > 0 ? undefined : keys
}

function isForbidden(reply: RespValue): boolean {
  return reply.type === 'error' && /^NOPERM|unknown command/.test(reply.message)
}

function numberIn(info: RespValue, name: string): number {
  const value = fieldMap(info).get(name)
  return value?.type === 'integer' ? Number(value.value) : 0
}
