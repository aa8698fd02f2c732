import { asciiLower } from '../../shared/ascii.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { parseInfoFields } from '../../client/replies/info.ts'
import type { TribNode } from '../trib-node.ts'

/** In a line of INFO keyspace: how many hashes have fields that expire. */
export const VOLATILE_HASHES = /(?:subexpiry|keys_with_volatile_items)=(\d+)/

/** What a server has counted of things that remove or change keys. */
export interface Activity {
  readonly expired: number
  readonly evicted: number
  /** Calls of commands that remove one key at most. */
  readonly removals: number
  /** Calls of DEL and UNLINK. Each removes any number of keys, all of one slot. */
  readonly deletes: number
  /** Calls of commands that seldom remove a key, such as EXPIRE with a time that has passed. */
  readonly rareRemovals: number
  /** Those of them with which an atomic migration sends expiries. */
  readonly absoluteExpiries: number
  /** Those of the others that concern only fields of hashes. */
  readonly fieldExpiries: number
  /** Calls by which two nodes run an atomic migration. */
  readonly slotSyncs: number
  /** Calls of commands that may give a key another type or expiry. */
  readonly overwrites: number
  /** Those of them that are RESTORE. */
  readonly restores: number
  readonly flushes: number
  readonly libraryRemovals: number
  /** Keys that came by MIGRATE and were there already. */
  readonly duplicates: number
  /** Commands from a primary or from the source of a migration that failed here. Nobody is told of these. */
  readonly streamErrors: number
}

export const NO_ACTIVITY: Activity = {
  expired: 0,
  evicted: 0,
  removals: 0,
  deletes: 0,
  rareRemovals: 0,
  absoluteExpiries: 0,
  fieldExpiries: 0,
  slotSyncs: 0,
  overwrites: 0,
  restores: 0,
  flushes: 0,
  libraryRemovals: 0,
  duplicates: 0,
  streamErrors: 0,
}

/** A server's counters since its start. */
export interface Reading {
  readonly activity: Activity
  readonly runId: string
  readonly atMs: number
  readonly uptimeMs: number
  readonly isPrimary: boolean
  /** Keys with an expiry, and hashes with fields that have one. */
  readonly volatileKeys: number
  readonly volatileHashes: number
}

const words = (text: string): readonly string[] => text.split(' ')
const DELETES = words('del unlink')
const FLUSHES = words('flushall flushdb sflush swapdb')
const REMOVALS = words(
  'getdel delex delifeq rename renamenx move lpop rpop blpop brpop lmpop blmpop lmove blmove rpoplpush brpoplpush lrem ltrim spop srem smove hdel hgetdel ' +
    'zrem zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop zremrangebyrank zremrangebyscore zremrangebylex vrem ardel ardelrange json.del json.forget',
)
const FIELD_EXPIRIES = words('hexpire hpexpire hexpireat hgetex hsetex')
const RARE_REMOVALS = words(
  'expire pexpire expireat pexpireat getex hpexpireat sort bitop sinterstore sunionstore sdiffstore ' +
    'zinterstore zunionstore zdiffstore zrangestore geosearchstore georadius georadiusbymember',
)
const OVERWRITES = words('set setex psetex getset mset msetex persist restore copy increx')

/** Undefined if this user may not ask. @throws ConnectFailure */
export async function readActivity(node: TribNode): Promise<Reading | undefined> {
  const replies = await node.sendAll(
    ['server', 'replication', 'stats', 'keyspace', 'commandstats'].map((section) => ['INFO', section]),
  )
  return replies.some(({ type }) => type === 'error')
    ? undefined
    : readingOf(replies.map((reply) => replyBytes(reply) ?? '').join('\n'), Date.now())
}

export function readingOf(infoText: string, atMs: number): Reading {
  // Modules may name their commands in upper case.
  const info = parseInfoFields(asciiLower(infoText))
  const sum = (fields: readonly string[], pattern: RegExp): number =>
    fields.reduce((total, field) => total + Number(pattern.exec(info.get(field) ?? '')?.[1] ?? 0), 0)
  const numbers = (...fields: string[]): number => sum(fields, /^(\d+)/)
  const calls = (commands: readonly string[]): number =>
    sum(
      commands.map((command) => `cmdstat_${command}`),
      /^calls=(\d+)/,
    )
  const databases = [...info.keys()].filter((field) => /^db\d+$/.test(field))
  // A hash goes with its last field.
  const fieldExpiries = calls(FIELD_EXPIRIES) + numbers('expired_subkeys', 'expired_fields')
  const activity: Activity = {
    expired: numbers('expired_keys'),
    evicted: numbers('evicted_keys'),
    removals: calls(REMOVALS),
    deletes: calls(DELETES),
    rareRemovals: calls(RARE_REMOVALS) + fieldExpiries,
    absoluteExpiries: calls(['pexpireat', 'hpexpireat']),
    fieldExpiries,
    slotSyncs: calls(['cluster|syncslots']),
    overwrites: calls(OVERWRITES),
    restores: calls(['restore']),
    flushes: calls(FLUSHES),
    libraryRemovals: calls(['function|delete', 'function|flush']),
    duplicates: sum(['cmdstat_restore-asking'], /failed_calls=(\d+)/),
    // Valkey passes SETSLOT and SYNCSLOTS on to replicas, which may not know the node or the migration that they name. That costs no key.
    streamErrors: Math.max(
      0,
      numbers('unexpected_error_replies') -
        sum(
          ['cmdstat_cluster|setslot', ...(info.has('valkey_version') ? ['cmdstat_cluster|syncslots'] : [])],
          /failed_calls=(\d+)/,
        ),
    ),
  }
  return {
    activity,
    runId: info.get('run_id') ?? '',
    atMs,
    uptimeMs: numbers('uptime_in_seconds') * 1000,
    isPrimary: info.get('role') !== 'slave',
    volatileKeys: sum(databases, /expires=(\d+)/),
    volatileHashes: sum(databases, VOLATILE_HASHES),
  }
}

/** `one` plus or minus `other`, field by field. */
export function combined(one: Activity, other: Activity, sign: 1 | -1): Activity {
  return Object.fromEntries(
    Object.entries(one).map(([name, count]) => [name, (count as number) + sign * other[name as keyof Activity]]),
  ) as unknown as Activity
}
