import { randomBytes } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import { Crc64 } from '../../engine/replication/rdb/crc64.ts'
import {
  FOOTER_BYTES,
  isModulePayload,
  usualMemoryBytes,
  versionOf,
} from '../../engine/replication/rdb/payload-facts.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import { sampleKeys } from '../key-sample.ts'
import { keySizes } from '../mover/key-sizes.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import { readableBytes } from '../read-portions.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tagOf } from '../slot-tag.ts'
import type { TribNode } from '../trib-node.ts'

/** What DUMP says of one key. */
export interface Payload {
  /** The reply to TYPE. */
  readonly type: Bytes
  readonly dump: Bytes
}

/** `unknown` if the node could not be asked: it is full, or this user may not. */
export type Readability = 'readable' | 'unknown' | { readonly type: Bytes; readonly reply: Message }

const SAMPLE_KEYS = 1000
/** DUMP or RESTORE of a larger key would hold up its node. */
const MAX_PAYLOAD_BYTES = 4_000_000
const UNREADABLE = /payload version|Bad data format/
/** Servers before 7.0 have no FUNCTION, and none of them reads a later version of RDB than this. */
const LAST_VERSION_WITHOUT_FUNCTIONS = 9
const LAST_SHARED_VERSION = 11
const FIRST_VALKEY_VERSION = 80

/**
 * A payload of each type in a sample of a node's keys. Without any, a string as the node would dump it.
 * @param counts how many keys the node has of each slot
 * @throws TribRefusal, ConnectFailure
 */
export async function payloadsOf(node: TribNode, counts: ReadonlyMap<number, number>): Promise<Payload[]> {
  const payloads: Payload[] = []
  for (const [type, keys] of Map.groupBy(await sampleKeys(node, counts, SAMPLE_KEYS), (key) => key.type)) {
    const database = await node.inDatabase(keys[0]!.database)
    const names = keys
      .filter((key) => key.database === database.database)
      .slice(0, 10)
      .map(({ key }) => key)
    const [sizes, mostBytes] = [await keySizes(database, names), await mostPayloadBytes(node)]
    const small = names.find((_, i) => sizes[i]! <= mostBytes)
    const dump = small === undefined ? undefined : await database.send(['DUMP', small], LONG_TIMEOUT_MS)
    if (dump?.type === 'bulk') payloads.push({ type, dump: dump.bytes })
  }
  if (payloads.length > 0) return payloads
  const functions = await node.send(['FUNCTION', 'DUMP'], LONG_TIMEOUT_MS)
  if (functions.type === 'bulk') return [emptyString(versionOf(functions.bytes))]
  return (await lacksFunctions(node)) ? [emptyString(LAST_VERSION_WITHOUT_FUNCTIONS)] : []
}

/** For a user who may not dump functions. */
async function versionOfSomeKey(node: TribNode): Promise<Payload[]> {
  const keys =
    replyItems(replyItems(await node.send(['SCAN', '0', 'COUNT', '100']))?.[1])?.flatMap(
      (key) => replyBytes(key) ?? [],
    ) ?? []
  const [sizes, mostBytes] = [await keySizes(node, keys), await mostPayloadBytes(node)]
  const small = keys.find((_, i) => sizes[i]! > 0 && sizes[i]! <= mostBytes)
  const dump = small === undefined ? undefined : await node.send(['DUMP', small], LONG_TIMEOUT_MS)
  return dump?.type === 'bulk' ? [emptyString(versionOf(dump.bytes))] : []
}

function emptyString(version: number): Payload {
  const out = Buffer.alloc(2 + FOOTER_BYTES)
  out.writeUInt16LE(version, 2)
  new Crc64().update(out, 0, 4).writeTo(out, 4)
  return { type: 'string', dump: out.toString('latin1') }
}

/**
 * Asks a node whether it can load these payloads. Nothing is stored there.
 * @throws ConnectFailure
 */
export async function readabilityAt(node: TribNode, payloads: readonly Payload[]): Promise<Readability> {
  const [slot] = slotsOf((await node.view()).myself.slotRanges.slice(0, 1))
  const name = slot === undefined ? undefined : `slotscope:probe:${randomBytes(8).toString('hex')}:{${tagOf(slot)}}`
  let found: Readability = payloads.length === 0 ? 'unknown' : 'readable'
  const mostBytes = await mostPayloadBytes(node)
  for (const payload of payloads) {
    const isTooLarge = payload.dump.length > mostBytes || usualMemoryBytes(payload.dump) > mostBytes
    const restored = name === undefined || isTooLarge ? 'unknown' : await tryRestore(node, name, payload)
    const answer = restored === 'unknown' ? await tryVersion(node, payload) : restored
    if (typeof answer !== 'string') return answer
    if (answer === 'unknown') found = answer
  }
  return found
}

/** How large a value may be that a node dumps or loads for a probe. Its payload counts as memory, for which the node may evict keys. @throws ConnectFailure */
export async function mostPayloadBytes(node: TribNode): Promise<number> {
  return Math.min(MAX_PAYLOAD_BYTES, await readableBytes(node))
}

/** A server reads the value before it sees that the key has expired long ago, and then stores nothing. */
async function tryRestore(node: TribNode, name: Bytes, { type, dump }: Payload): Promise<Readability> {
  const reply = await node.send(['RESTORE', name, '1', dump, 'ABSTTL'], LONG_TIMEOUT_MS)
  if (reply.type !== 'error') return 'readable'
  return UNREADABLE.test(reply.message) ? { type, reply: reply.message } : 'unknown'
}

/** For a node that serves no slot. FUNCTION RESTORE checks the version as RESTORE does, and then refuses what is no function. */
async function tryVersion(node: TribNode, { type, dump }: Payload): Promise<Readability> {
  const version = versionOf(dump)
  if (await lacksFunctions(node))
    return version > LAST_VERSION_WITHOUT_FUNCTIONS ? { type, reply: preflightMessages.rdbTooNew(version) } : 'unknown'
  const reply = await node.send(['FUNCTION', 'RESTORE', emptyString(version).dump], LONG_TIMEOUT_MS)
  const message = reply.type === 'error' ? reply.message : ''
  if (UNREADABLE.test(message)) return { type, reply: message }
  if (isOfModule({ type, dump }) && (await moduleNames(node))?.length === 0)
    return { type, reply: preflightMessages.noModules }
  return message.includes('not a function') ? 'readable' : 'unknown'
}

/** Whether a server, in a cluster or not, refuses the version of RDB in which another one dumps keys. @throws TribRefusal, ConnectFailure */
export async function refusesDumpsOf(server: TribNode, other: TribNode): Promise<boolean> {
  if (await areAlike(server, other)) return false
  const payload = (await payloadsOf(other, new Map()))[0] ?? (await versionOfSomeKey(other))[0]
  return payload !== undefined && typeof (await tryVersion(server, payload)) !== 'string'
}

export function noWayBackWarning(source: TribNode, target: TribNode): Message {
  return preflightMessages.noRollback(source.name, target.name)
}

/** @throws ConnectFailure */
export async function lacksFieldExpiry(node: TribNode): Promise<boolean> {
  return replyItems(await node.send(['COMMAND', 'INFO', 'HPEXPIRE']))?.[0]?.type === 'nil'
}

async function lacksFunctions(node: TribNode): Promise<boolean> {
  return ((await serverFacts(node)).redisVersion ?? Infinity) < 7_000_000
}

/** @throws TribRefusal TARGET_REFUSES if the node cannot load one of the payloads; ConnectFailure */
export async function refuseUnreadable(
  node: TribNode,
  payloads: readonly Payload[],
  sourceName: string,
  advice?: Message,
): Promise<'readable' | 'unknown'> {
  const found = await readabilityAt(node, payloads)
  if (typeof found === 'string') return found
  throw new TribRefusal('TARGET_REFUSES', [
    preflightMessages.typeUnreadable(node.name, found.type, sourceName, found.reply),
    ...(advice === undefined ? [] : [advice]),
  ])
}

/**
 * A replica takes no probe, so the versions of RDB are compared.
 * @throws TribRefusal, ConnectFailure
 */
export async function loadsAtReplica(replica: TribNode, payloads: readonly Payload[]): Promise<boolean> {
  const [own] = (await payloadsOf(replica, new Map())).map(({ dump }) => versionOf(dump))
  return own === undefined || payloads.every(({ dump }) => readsRdbVersion(own, versionOf(dump)))
}

/** A server reads its own version and earlier ones; Valkey 9 none of Redis's after 11. */
export function readsRdbVersion(own: number, version: number): boolean {
  return version === own || version <= (own >= FIRST_VALKEY_VERSION ? LAST_SHARED_VERSION : own)
}

export function isOfModule({ dump }: Payload): boolean {
  return isModulePayload(dump)
}

/** Whether a replica can load all that its primary can. @throws ConnectFailure */
export async function isLikeItsPrimary(replica: TribNode, primary: TribNode): Promise<boolean> {
  if (!(await areAlike(replica, primary))) return false
  // With it, Valkey tries to load payloads of versions that it doesn't know.
  const [own, theirs] = await Promise.all([replica, primary].map((node) => settingOf(node, 'rdb-version-check')))
  return own === theirs && ((await modulesLacking(primary, replica)) ?? []).length === 0
}

/** @throws TribRefusal TARGET_REFUSES, ConnectFailure */
export async function refuseUnreadableAtReplica(
  replica: TribNode,
  primary: TribNode,
  payloads: readonly Payload[],
  sourceName: string,
): Promise<void> {
  const lacksModules = payloads.some(isOfModule) && ((await modulesLacking(primary, replica)) ?? []).length > 0
  if (!lacksModules && (await loadsAtReplica(replica, payloads))) return
  throw new TribRefusal('TARGET_REFUSES', [preflightMessages.replicaCannotLoad(replica.name, sourceName, lacksModules)])
}

/** The names of the modules that the source has loaded and the target has not. Undefined if one of them doesn't say. @throws ConnectFailure */
export async function modulesLacking(source: TribNode, target: TribNode): Promise<Bytes[] | undefined> {
  const [own, there] = await Promise.all([source, target].map(moduleNames))
  return there === undefined ? undefined : own?.filter((name) => !there.includes(name))
}

async function moduleNames(node: TribNode): Promise<Bytes[] | undefined> {
  const names = replyItems(await node.send(['MODULE', 'LIST']))?.map(
    (module) => replyBytes(fieldMap(module).get('name')) ?? '',
  )
  // Valkey lists its script engine, which has no type of key.
  return names?.filter((name) => name !== 'lua')
}

/** Whether two nodes run the same release, and so read each other's payloads. @throws ConnectFailure */
export async function areAlike(source: TribNode, target: TribNode): Promise<boolean> {
  const [own, other] = await Promise.all([serverFacts(source), serverFacts(target)])
  return own.release !== undefined && own.release === other.release
}
