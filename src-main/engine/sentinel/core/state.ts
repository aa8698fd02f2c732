import type { Bytes } from '../../../shared/bytes.ts'
import type { Connection, Primary } from './instance.ts'
import { defaultPeriods, type Periods } from './periods.ts'
import type { ScriptJob } from './script-job.ts'

/** What `sentinel …` lines and SENTINEL CONFIG SET decide for all primaries. */
export interface SentinelSettings {
  /** The address told to other sentinels. Empty and 0: the real one. */
  announceIp: Bytes
  announcePort: number
  resolvesHostnames: boolean
  announcesHostnames: boolean
  /** Scripts can only be set in the configuration file. */
  deniesScriptsReconfig: boolean
  /** For connections to other sentinels. */
  sentinelUser: Bytes
  sentinelPassword: Bytes
}

/** What the rest of the configuration tells the core. */
export interface NodeSettings {
  /** The port that other sentinels are told, unless one is announced. */
  readonly port: number
  /** Used for other sentinels, unless `sentinel-pass` is set. */
  readonly requirepass: Bytes
}

/** Failures that SENTINEL SIMULATE-FAILURE asks for. */
export interface SimulatedFailures {
  afterElection: boolean
  afterPromotion: boolean
}

/** Everything a sentinel knows. Only the functions of the core change it. */
export interface SentinelState {
  /** 40 hexadecimal characters; empty until it is chosen. */
  myId: Bytes
  currentEpoch: bigint
  readonly primaries: Map<Bytes, Primary>
  readonly settings: SentinelSettings
  readonly node: NodeSettings
  readonly periods: Periods
  readonly simulated: SimulatedFailures
  /** TILT: the clock jumped or the process stood still, so we only watch and decide nothing. */
  isTilted: boolean
  tiltedMs: number
  previousTickMs: number
  readonly scripts: ScriptJob[]
  lastScriptId: number
  readonly connections: Map<number, Connection>
  lastConnectionId: number
  /** IP addresses by lower-case host name. */
  readonly resolvedNames: Map<Bytes, Bytes>
}

export function createState(nowMs: number, node: NodeSettings): SentinelState {
  return {
    myId: '',
    currentEpoch: 0n,
    primaries: new Map(),
    settings: {
      announceIp: '',
      announcePort: 0,
      resolvesHostnames: false,
      announcesHostnames: false,
      deniesScriptsReconfig: true,
      sentinelUser: '',
      sentinelPassword: '',
    },
    node,
    periods: defaultPeriods(),
    simulated: { afterElection: false, afterPromotion: false },
    isTilted: false,
    tiltedMs: 0,
    previousTickMs: nowMs,
    scripts: [],
    lastScriptId: 0,
    connections: new Map(),
    lastConnectionId: 0,
    resolvedNames: new Map(),
  }
}
