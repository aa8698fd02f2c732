import * as v from 'valibot'
import type { NodeAddress } from '../shared/address.ts'
import type { BarredFaults, StandingFaults } from '../sandbox/faults/fault-data.ts'
import type { CodedMessage } from '../shared/message.ts'
import { id, port } from './fields.ts'
import type { ConnectionInfo } from './connections.ts'

/* Sandboxes: clusters and other deployments on this machine. */

const ports = v.pipe(v.array(port), v.minLength(1), v.maxLength(1000))
const links = { ports, others: v.optional(ports), oneWay: v.optional(v.boolean()) }
const fault = v.variant('kind', [
  v.object({
    kind: v.picklist(['kill', 'shutdown', 'pause', 'resume', 'restart', 'restart-empty', 'disk-full']),
    ports,
  }),
  v.object({ kind: v.literal('clock-jump'), ports, byMs: v.number() }),
  v.object({ kind: v.literal('cut'), ...links }),
  v.object({ kind: v.literal('slow'), ...links, delayMs: v.number() }),
  v.object({ kind: v.literal('lossy'), ...links, lossPercent: v.number() }),
  v.object({ kind: v.literal('heal'), ports: v.optional(ports), others: v.optional(ports) }),
])

export const sandboxSchemas = {
  'sandbox.list': v.object({}),
  'sandbox.up': v.object({
    name: v.optional(v.pipe(v.string(), v.regex(/^[A-Za-z0-9][A-Za-z0-9 _-]{0,39}$/))),
    masters: v.optional(v.pipe(v.number(), v.integer(), v.minValue(3), v.maxValue(100))),
    replicas: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(5))),
    port: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1024), v.maxValue(55535))),
    engine: v.optional(v.picklist(['embedded', 'redis-server', 'valkey-server'])),
    /** What the nodes form; a cluster when left out. */
    mode: v.optional(v.picklist(['cluster', 'replication', 'sentinel', 'empty'])),
    /** Only for replication: each replica copies from the one before it. */
    chain: v.optional(v.boolean()),
    /** Keep the data when the sandbox stops, until `sandbox.remove`. */
    keep: v.optional(v.boolean()),
    /** Only for real servers: their connections pass a relay, so that links can be cut or slowed. */
    relay: v.optional(v.boolean()),
  }),
  'sandbox.stop': v.object({ sandboxId: id }),
  /** Starts a stopped sandbox again with its data. */
  'sandbox.again': v.object({ sandboxId: id }),
  /** Connects to a sandbox that another process runs. */
  'sandbox.connect': v.object({ sandboxId: id }),
  /** Deletes the data of a stopped sandbox for good. */
  'sandbox.remove': v.object({ sandboxId: id }),
  /**
   * Gives empty nodes that can join the sandbox's cluster, by the change `grow` or `add-node`. Takes those that still wait to join, and starts
   * as many more as are missing.
   */
  'sandbox.grow': v.object({ sandboxId: id, count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100)) }),
  /** Does something to one node of a running sandbox. `restart` also starts a node that has ended; `remove` is for nodes that are no members. */
  'sandbox.node': v.object({
    sandboxId: id,
    port,
    action: v.picklist(['kill', 'shutdown', 'restart', 'pause', 'resume', 'remove']),
  }),
  /** A delay is from 1 ms to a minute, a loss from 1 to 90 %, a jump at most ten years. */
  'sandbox.fault': v.object({ sandboxId: id, fault }),
} as const

/** Seconds that a page waits for an answer, where half a minute is too short: these start or stop nodes. */
export const sandboxTimeLimitsS = {
  'sandbox.up': 120,
  'sandbox.again': 120,
  'sandbox.stop': 120,
  'sandbox.grow': 120,
  'sandbox.node': 120,
  'sandbox.fault': 120,
} as const

export interface SandboxNodeInfo {
  readonly nodeId: string
  readonly host: string
  readonly port: number
  readonly role: 'primary' | 'replica' | 'sentinel'
  /** waiting: it was started empty and has not joined its cluster yet. left: the cluster has removed it. */
  readonly membership: 'member' | 'waiting' | 'left'
  readonly status: 'starting' | 'running' | 'paused' | 'stopped' | 'crashed'
  /** Why it crashed, in words. */
  readonly reason: string | undefined
}

export interface SandboxInfo {
  readonly sandboxId: string
  /** `app`: this app runs it; `shell`: another process of this user runs it; `kept`: it does not run, but its data still exists. */
  readonly origin: 'app' | 'shell' | 'kept'
  /** Whether its data is kept when it stops, so that it can be started again. */
  readonly keepsData: boolean
  readonly name: string
  readonly engine: 'embedded' | 'redis-server' | 'valkey-server'
  /** `empty`: nodes in cluster mode that the user joins. It becomes `cluster` when every slot has an owner. */
  readonly mode: 'cluster' | 'replication' | 'sentinel' | 'empty'
  readonly status: 'starting' | 'ready' | 'stopping' | 'stopped' | 'failed'
  readonly reason: string | undefined
  /** The reason with its code, for other languages. */
  readonly reasonText?: CodedMessage
  readonly nodes: readonly SandboxNodeInfo[]
  readonly faults: StandingFaults
  /** The faults that it can't have, each with the reason. */
  readonly barredFaults: BarredFaults
  /** Time from the request until all nodes agreed. */
  readonly readyMs: number | undefined
  /** The connection that the app has opened to it, if any. */
  readonly connectionId: string | undefined
}

export interface SandboxProgress {
  readonly sandboxId: string
  readonly step: 'ports' | 'nodes' | 'create' | 'agree' | 'ready'
  readonly done: number
  readonly total: number
}

export interface SandboxAnswers {
  'sandbox.list': readonly SandboxInfo[]
  'sandbox.up': SandboxInfo
  'sandbox.stop': null
  'sandbox.again': SandboxInfo
  'sandbox.connect': ConnectionInfo
  'sandbox.remove': null
  'sandbox.grow': readonly NodeAddress[]
  'sandbox.node': null
  'sandbox.fault': null
}

export interface SandboxEvents {
  'sandbox.changed': { readonly sandboxes: readonly SandboxInfo[] }
  'sandbox.progress': SandboxProgress
}
