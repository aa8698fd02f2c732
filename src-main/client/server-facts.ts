import { replyBytes } from '../resp/reply-value.ts'
import { parseInfoFields } from './replies/info.ts'
import type { Send } from './node-connection.ts'

/** What a server can do, and the known faults of its make and version. */
export interface ServerFacts {
  /** The version of the Redis that it is, or is compatible with: 4.0.7 is 4_000_007. Undefined if INFO is forbidden. */
  readonly redisVersion: number | undefined
  /** Changes with each restart; undefined if INFO is forbidden. */
  readonly runId: string | undefined
  /**
   * Whether a script may open a slot. Since 8.0, Valkey blocks a client that sends CLUSTER SETSLOT until the replicas have the change
   * (clusterCommandSetSlot, blockClientForReplicaAck). If that client is a script, or in MULTI, Valkey asserts that nothing blocks it, and
   * the whole server crashes. So this isn't tried with other forks either.
   */
  readonly opensSlotsInScripts: boolean
  /** Whether each CLUSTER SETSLOT may wait for replicas. */
  readonly waitsForReplicas: boolean
  /** Whether a replica that takes over deletes keys of slots that others serve. Valkey 9 does, and other forks might. */
  readonly dropsStrays: boolean
  /**
   * Whether it takes a slot for its own as soon as the node that it imports the slot from sends a packet without a claim to it. Valkey 8 and
   * later do (clusterUpdateSlotsConfigWith), and other forks might.
   */
  readonly takesUnclaimedImports: boolean
  /**
   * Whether a doubt about a slot's owner outlasts that owner. A node marks a slot when a packet of its owner doesn't claim it, and then
   * accepts any claim to it, whatever its epoch. Redis 7.0.12 to 7.2.1 keep the mark when they get the slot themselves (redis#12564). One late
   * packet of the old owner then takes the slot back, and the new owner deletes its keys.
   */
  readonly keepsDoubts: boolean
  /**
   * How many ranges of slots one atomic migration may name. Valkey 9.0 writes to freed memory, at both ends and at the target's replicas, when
   * they don't fit into the buffer that it has (valkey#3283).
   */
  readonly mostMigrationRanges: number
  /** Whether MEMORY USAGE leaves out a key's name, unless that shares a small allocation with its value. Valkey 8.1 does. */
  readonly omitsNamesInSizes: boolean
  /** Whether it is an embedded node. */
  readonly isOurs: boolean
  /** Make and version, as `Valkey 9.0.3`. Undefined if INFO is forbidden. */
  readonly release: string | undefined
  /** The same, if it is newer than any server that the tests run. */
  readonly untestedName: string | undefined
}

/** So many ranges of slots fit into that buffer whatever their numbers. */
export const SAFE_RANGE_COUNT = 8

/** Valkey was forked from this Redis. */
const LAST_COMMON_VERSION = 7_002_000

/** The first versions that the tests don't run. */
const UNTESTED_REDIS = 8_009_000
const UNTESTED_VALKEY = 9_002_000

/** Servers where a script can open a slot as a client can: Redis, which has no server_name, and our own nodes. */
const NAMES: ReadonlySet<string | undefined> = new Set([undefined, 'redis', 'slotscope'])
/** Version fields that Redis has. Any other belongs to a fork: valkey_version, keydb_version, dragonfly_version, ... */
const VERSIONS: ReadonlySet<string> = new Set(['redis_version', 'gcc_version', 'node_version'])

const known = new WeakMap<{ readonly send: Send }, Promise<ServerFacts>>()

/**
 * Asks once for each connection.
 * @throws ConnectFailure
 */
export function serverFacts(node: { readonly send: Send }): Promise<ServerFacts> {
  const facts =
    known.get(node) ??
    node
      .send(['INFO', 'server'])
      .then((reply) => readServerFacts(reply.type === 'error' ? '' : (replyBytes(reply) ?? '')))
  known.set(node, facts)
  return facts
}

/** @param infoServer the reply to INFO server. If it is empty, because INFO may be forbidden, the server doesn't count as Redis. */
export function readServerFacts(infoServer: string): ServerFacts {
  const fields = parseInfoFields(infoServer)
  const isFork = [...fields.keys()].some((field) => field.endsWith('_version') && !VERSIONS.has(field))
  const isRedisOrOurs = fields.has('redis_version') && NAMES.has(fields.get('server_name')) && !isFork
  const redisVersion = versionNumber(fields.get('redis_version'))
  const valkeyVersion = versionNumber(fields.get('valkey_version'))
  const isUntested =
    valkeyVersion === undefined ? (redisVersion ?? 0) >= UNTESTED_REDIS : valkeyVersion >= UNTESTED_VALKEY
  return {
    release: releaseOf(fields),
    untestedName: isUntested ? releaseOf(fields) : undefined,
    redisVersion,
    runId: fields.get('run_id'),
    opensSlotsInScripts: isRedisOrOurs && !isUntested,
    waitsForReplicas: !isRedisOrOurs,
    dropsStrays: !isRedisOrOurs && (valkeyVersion ?? Infinity) >= 9_000_000,
    takesUnclaimedImports: !isRedisOrOurs,
    keepsDoubts: redisVersion !== undefined && redisVersion >= 7_000_012 && redisVersion <= 7_002_001,
    mostMigrationRanges: isRedisOrOurs || (valkeyVersion ?? 0) >= 9_001_000 ? Infinity : SAFE_RANGE_COUNT,
    omitsNamesInSizes: valkeyVersion !== undefined && valkeyVersion >= 8_001_000 && valkeyVersion < 9_000_000,
    isOurs: fields.get('server_name') === 'slotscope',
  }
}

export function releaseOf(fields: ReadonlyMap<string, string>): string | undefined {
  if (fields.has('valkey_version')) return `Valkey ${fields.get('valkey_version')}`
  return fields.has('redis_version')
    ? `${fields.get('server_name') ?? 'Redis'} ${fields.get('redis_version')}`
    : undefined
}

export function versionNumber(text: string | undefined): number | undefined {
  const [, major, minor, patch] = /^(\d+)\.(\d+)\.(\d+)/.exec(text ?? '') ?? []
  return major === undefined ? undefined : Number(major) * 1_000_000 + Number(minor) * 1000 + Number(patch)
}

/** Whether a replica of this release may not know all commands of its primary. It skips those, and still acknowledges them. */
export function mayLackCommands(replicaRelease: string | undefined, primaryRelease: string | undefined): boolean {
  const [own, theirs] = [replicaRelease, primaryRelease].map((release) =>
    /^(Redis|Valkey) (\d+\.\d+)/.exec(release ?? ''),
  )
  if (!own || !theirs) return false
  const [ownVersion, theirVersion] = [versionNumber(`${own[2]}.0`)!, versionNumber(`${theirs[2]}.0`)!]
  return ownVersion < theirVersion || (own[1] !== theirs[1] && theirVersion > LAST_COMMON_VERSION)
}
