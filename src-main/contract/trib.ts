import * as v from 'valibot'
import type { NodeAddress } from '../shared/address.ts'
import type { Message } from '../shared/message.ts'
import type { MovedNode } from '../topology/moved-node-data.ts'
import type {
  ChangeOrigin,
  ClientsWait,
  UnfinishedOperation,
  EndedOperation,
  ChangePreview,
  ChangeProgress,
  KnownBackup,
} from '../trib/change/change-data.ts'
import type { FindingCode } from '../trib/event.ts'
import { address, host, id, port, slot } from './fields.ts'

/* Checking a cluster, and changing it: plan, preview, run, stop, resume, roll back. */

export type {
  ChangeOrigin,
  ChangePreview,
  ClientsWait,
  EndedOperation,
  KnownBackup,
  MoveCost,
  UnfinishedOperation,
  PlannedMove,
} from '../trib/change/change-data.ts'
export type { Verified } from '../trib/event.ts'

const operationId = v.pipe(v.string(), v.maxLength(100), v.regex(/^[\w-]+$/))
/** A node id, the start of one, or host:port. */
const node = v.pipe(v.string(), v.minLength(1), v.maxLength(300), v.regex(/^[A-Za-z0-9.:_%[\]-]+$/))
const flag = v.optional(v.boolean())
const slotRange = v.pipe(
  v.tuple([slot, slot]),
  v.check(([first, last]) => first <= last, 'a range goes from a lower to a higher slot'),
)
const speed = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000_000))
const newcomers = {
  nodes: v.pipe(v.array(address), v.minLength(1), v.maxLength(1000)),
  replicas: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(100)),
}
const words = v.pipe(v.string(), v.minLength(1), v.maxLength(4096), v.excludes('\0'))
/** The name of a machine or zone, by node id, host:port or host. */
const places = v.optional(v.pipe(v.record(node, words), v.maxEntries(3000)))
const credentials = v.optional(v.object({ username: v.optional(words), password: words }))
/** For the servers that keys are imported from, and for their sentinels if these have another one. It is kept in memory only. `profileId` is a saved connection that leads to them. */
const login = v.optional(v.object({ servers: credentials, sentinels: credentials, profileId: v.optional(id) }))

const wanted = v.variant('kind', [
  v.object({
    kind: v.literal('reshard'),
    slotCount: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(16384)),
    to: node,
    from: v.pipe(v.array(node), v.minLength(1), v.maxLength(1000)),
  }),
  v.object({
    kind: v.literal('move-slots'),
    ranges: v.pipe(v.array(slotRange), v.minLength(1), v.maxLength(16384)),
    to: node,
  }),
  v.object({
    kind: v.literal('rebalance'),
    by: v.optional(v.picklist(['slots', 'keys', 'memory', 'cpu'])),
    thresholdPercent: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(100))),
    useEmptyPrimaries: flag,
    weights: v.optional(
      v.pipe(v.array(v.pipe(v.string(), v.maxLength(400), v.regex(/^[^=]+=\d+(\.\d+)?$/))), v.maxLength(1000)),
    ),
  }),
  v.object({
    kind: v.literal('add-node'),
    host,
    port,
    asReplica: flag,
    primaryId: v.optional(node),
  }),
  v.object({ kind: v.literal('del-node'), nodeId: node, drain: flag, shutdown: flag }),
  v.object({ kind: v.literal('grow'), ...newcomers }),
  v.object({
    kind: v.literal('shrink'),
    nodeIds: v.pipe(v.array(node), v.minLength(1), v.maxLength(1000)),
    shutdown: flag,
  }),
  v.object({ kind: v.literal('replicate'), nodeId: node, primaryId: node }),
  v.object({ kind: v.literal('forget'), nodeId: node }),
  v.object({
    kind: v.literal('failover'),
    nodeId: node,
    mode: v.picklist(['plain', 'force', 'takeover']),
    onlyIfDown: flag,
  }),
  v.object({ kind: v.literal('restart') }),
  v.object({ kind: v.literal('spread'), hosts: places, zones: places }),
  v.object({
    kind: v.literal('fix'),
    givesUpLost: flag,
    nodes: v.optional(v.pipe(v.array(address), v.maxLength(1000))),
  }),
  v.object({ kind: v.literal('create'), ...newcomers }),
  v.object({
    kind: v.literal('import'),
    source: address,
    way: v.picklist(['live', 'copy', 'move']),
    db: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(100_000))),
    isSentinel: flag,
    primaryName: v.optional(words),
    pattern: v.optional(v.pipe(words, v.nonEmpty())),
    login,
  }),
  v.object({ kind: v.literal('backup'), folder: words }),
  v.object({ kind: v.literal('restore'), folder: words, replace: flag, renewsTtl: flag, isPartial: flag }),
])

const settings = v.object({
  migration: v.optional(v.picklist(['auto', 'atomic', 'keys'])),
  keysPerSecond: v.optional(speed),
  replace: flag,
  moveBigKeys: flag,
  allowsEviction: flag,
})

export const tribSchemas = {
  /** `trib check`, both as lines in redis-trib's format and as findings. */
  'trib.check': v.object({ connectionId: id }),
  /** Plans a change to a connection's cluster without changing anything. The plan is kept for `trib.execute`. */
  'trib.plan': v.object({ connectionId: id, wanted, settings: v.optional(settings) }),
  /** Starts a plan exactly as it was previewed. Refused if the cluster has changed since. */
  'trib.execute': v.object({ planId: id }),
  /** Stops a change at its next safe point. */
  'trib.stop': v.object({ changeId: id }),
  /** Moves keys at most this fast from now on; `null` ends the throttle. */
  'trib.slow': v.object({ changeId: id, keysPerSecond: v.nullable(speed) }),
  /** Lets a live import switch over. */
  'trib.switchOver': v.object({ changeId: id }),
  'trib.resume': v.object({ connectionId: id, operationId, login }),
  'trib.rollback': v.object({ connectionId: id, operationId, login }),
  /** The backups in the app's own folder. */
  'trib.backups': v.object({}),
  /**
   * The changes of this cluster that this app has started, newest first; the operations that any process left unfinished; and those that have
   * ended, also from a shell.
   */
  'trib.changes': v.object({ connectionId: id }),
  /** All output of a change, in redis-trib's format. */
  'trib.log': v.object({ changeId: id }),
  /** What an operation did and which commands it sent, in lines that begin with their time. Also for operations of a shell. `since` leaves out the first lines. */
  'trib.record': v.object({
    connectionId: id,
    operationId,
    since: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  }),
} as const

/** Seconds that a page waits for an answer, where half a minute is too short: these look at every node, and count keys. */
export const tribTimeLimitsS = { 'trib.check': 120, 'trib.plan': 120 } as const

export type SourceLogin = NonNullable<v.InferOutput<typeof login>>

export interface TribReport {
  /** Lines in redis-trib's format. */
  readonly lines: readonly string[]
  readonly findings: readonly {
    readonly code: FindingCode
    readonly sentence: Message
    readonly details: readonly Message[]
  }[]
  /** Nodes that the cluster looks for at the wrong address, but that answer at an address the user has named in this app. */
  readonly moved: readonly MovedNode[]
  /** Nodes that do not answer and have no other known address. */
  readonly astray: readonly NodeAddress[]
}

/** A change that this app is running or has run. */
export interface ChangeInfo extends ChangeProgress, ChangeOrigin {
  readonly changeId: string
  readonly connectionId: string
  /** `reshard`, `fix` and so on; `resume` or `rollback` if an interrupted operation is continued. */
  readonly kind: string
  /** What it is about: the same as `kind`, or for `resume` and `rollback` that of the operation which they continue. */
  readonly operationKind: string
  /** Unix milliseconds. */
  readonly startedAtMs: number
  /** Undefined while it runs. */
  readonly endedAtMs: number | undefined
  readonly clients: ClientsWait | undefined
}

export interface TribAnswers {
  'trib.check': TribReport
  'trib.plan': { readonly planId: string; readonly preview: ChangePreview }
  'trib.execute': ChangeInfo
  'trib.stop': null
  'trib.slow': null
  'trib.switchOver': null
  'trib.backups': readonly KnownBackup[]
  'trib.resume': ChangeInfo
  'trib.rollback': ChangeInfo
  'trib.changes': {
    readonly changes: readonly ChangeInfo[]
    readonly unfinished: readonly UnfinishedOperation[]
    readonly ended: readonly EndedOperation[]
  }
  'trib.log': { readonly lines: readonly string[] }
  'trib.record': { readonly lines: readonly string[] }
}

export interface TribEvents {
  /** The latest state of a change. Intermediate states may be skipped. */
  'trib.changed': ChangeInfo
}
