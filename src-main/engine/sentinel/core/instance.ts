import type { Bytes } from '../../../shared/bytes.ts'
import type { Address } from './address.ts'

/** What every watched instance has. Times are wall-clock milliseconds, 0 for never. */
interface Watched {
  /** A primary's name from the configuration, a replica's `host:port`, a sentinel's id. */
  readonly name: Bytes
  /** Empty until it is known. */
  runId: Bytes
  address: Address
  /** Shared by all entries of the same sentinel. */
  link: InstanceLink
  helloSentMs: number
  /** SDOWN: this sentinel can't reach it. */
  isDown: boolean
  /** When it was last found to be down. Stays when it is up again. */
  downSinceMs: number
  /** Without an answer for this long, it counts as down. */
  downAfterMs: number
  isScriptKillSent: boolean
}

/** What a server says of itself in INFO. */
interface WatchedServer extends Watched {
  /** When INFO was last answered. */
  infoMs: number
  /** The last answer, as it came. */
  info: Bytes | undefined
  reportedRole: ServerRole
  roleReportedMs: number
}

export type ServerRole = 'master' | 'slave'

export interface Primary extends WatchedServer {
  readonly kind: 'primary'
  readonly replicas: Map<Bytes, Replica>
  readonly sentinels: Map<Bytes, OtherSentinel>
  /** How many sentinels must find it down. */
  quorum: number
  parallelSyncs: number
  failoverTimeoutMs: number
  authUser: Bytes
  authPassword: Bytes
  /** Commands that this primary and its replicas know by other names, by lower-case name. */
  readonly renamedCommands: Map<Bytes, RenamedCommand>
  notificationScript: Bytes
  clientReconfigScript: Bytes
  /** ODOWN: enough sentinels find it down. */
  isObjectivelyDown: boolean
  objectivelyDownSinceMs: number
  /** The version of its address: the epoch of the failover that set it. */
  configEpoch: bigint
  /** The sentinel we voted for, and in which epoch. */
  leader: Bytes
  leaderEpoch: bigint
  /** Without an answer for this long after a restart, it counts as down; 0 turns that off. */
  rebootDownAfterMs: number
  isRebooting: boolean
  rebootedMs: number
  readonly failover: Failover
}

export interface RenamedCommand {
  /** The command as it was written in the configuration. */
  readonly from: Bytes
  readonly to: Bytes
}

/** In the order in which a failover passes them. */
export const FAILOVER_STATES = [
  'none',
  'wait_start',
  'select_slave',
  'send_slaveof_noone',
  'wait_promotion',
  'reconf_slaves',
  'update_config',
] as const
export type FailoverState = (typeof FAILOVER_STATES)[number]

export interface Failover {
  state: FailoverState
  /** An operator asked for it, so no votes are needed. */
  isForced: boolean
  epoch: bigint
  stateChangedMs: number
  /** The start of the last attempt, ours or that of the sentinel we voted for. */
  startedMs: number
  /** The value of `startedMs` for which the log already says when the next attempt may start. */
  delayLoggedMs: number
  promoted: Replica | undefined
}

/** How far a replica is on its way to the new primary. */
export type Reconfiguration = 'none' | 'sent' | 'inprog' | 'done'

export interface Replica extends WatchedServer {
  readonly kind: 'replica'
  readonly primary: Primary
  reconfiguration: Reconfiguration
  reconfigurationSentMs: number
  priority: number
  isAnnounced: boolean
  offset: bigint
  /** The primary it follows, as it says itself. Empty until it is known. */
  primaryHost: Bytes
  primaryPort: number
  isPrimaryLinkUp: boolean
  /** For how long its link to the primary has been down; 0 while it is up, negative if it never was. */
  primaryLinkDownMs: number
  primaryChangedMs: number
}

export interface OtherSentinel extends Watched {
  readonly kind: 'sentinel'
  readonly primary: Primary
  /** When its last hello arrived. */
  helloMs: number
  /** It answered that the primary is down. */
  findsPrimaryDown: boolean
  answeredMs: number
  /** The sentinel it voted for, and in which epoch; empty if it has not said. */
  leader: Bytes
  leaderEpoch: bigint
}

export type Instance = Primary | Replica | OtherSentinel

/** What we wait to hear about. The replies of a connection come in the order of its requests. */
export interface Request {
  readonly about: 'ping' | 'info' | 'hello' | 'primary-state' | 'nothing'
  /** Who asked. Undefined if the instance is gone and nobody reads the reply. */
  asker: Instance | undefined
}

/** One TCP connection. The socket belongs to the runtime; both know it by its id. */
export interface Connection {
  readonly id: number
  readonly link: InstanceLink
  readonly use: 'commands' | 'pubsub'
  readonly openedMs: number
  /** Our own address on it; empty until it is open. */
  localIp: Bytes
  requests: Request[]
}

/** Both connections to an instance, and what they tell about whether it is alive. Times are wall-clock milliseconds, 0 for never. */
export interface InstanceLink {
  /** How many entries share the link: one for each primary that a sentinel watches together with us. */
  owners: number
  /** A connection is missing. */
  isDisconnected: boolean
  commands: Connection | undefined
  /** Only primaries and replicas have one. */
  pubsub: Connection | undefined
  pubsubHeardMs: number
  triedMs: number
  /** Since when a ping waits for an acceptable answer; 0 if none does. */
  pingWaitsSinceMs: number
  pingSentMs: number
  /** The last acceptable answer to a ping. */
  availableMs: number
  /** The last answer to a ping, whatever it was. */
  pongMs: number
}

/** The primary an instance belongs to, which is itself for a primary. */
export function primaryOf(instance: Instance): Primary {
  return instance.kind === 'primary' ? instance : instance.primary
}

export function isFailingOver(primary: Primary): boolean {
  return primary.failover.state !== 'none'
}

/** Whether a failover has reached a state, or is past it. */
export function hasReached(primary: Primary, state: FailoverState): boolean {
  return FAILOVER_STATES.indexOf(primary.failover.state) >= FAILOVER_STATES.indexOf(state)
}

/** The address that clients are sent to: the promoted replica's as soon as that has confirmed its new role (sentinelGetCurrentMasterAddress). */
export function currentAddress(primary: Primary): Address {
  const { promoted } = primary.failover
  return promoted !== undefined && hasReached(primary, 'reconf_slaves') ? promoted.address : primary.address
}
