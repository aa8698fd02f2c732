/* What can be done to a sandbox to make its day a bad one, as plain data. Nodes are named by their client ports. */

export type { FaultyLink, StandingFaults } from '../../engine/faults/standing-faults.ts'

/** Something that happens to each of these nodes. */
export interface NodeFault {
  /** restart-empty: the node starts again as the same node, but without its keys. disk-full: it can write no file until it is healed. */
  readonly kind: 'kill' | 'shutdown' | 'pause' | 'resume' | 'restart' | 'restart-empty' | 'disk-full'
  readonly ports: readonly number[]
}

/** The clocks of these nodes jump ahead, or back if `byMs` is negative. Jumps add up. */
export interface ClockJump {
  readonly kind: 'clock-jump'
  readonly ports: readonly number[]
  readonly byMs: number
}

/** The links between two sets of nodes. A link carries the cluster bus, replication and what sentinels ask. Clients still reach every node. */
export interface Links {
  readonly ports: readonly number[]
  /** The other side; all other nodes when left out. */
  readonly others?: readonly number[] | undefined
  /** Only what `ports` send to `others`. */
  readonly oneWay?: boolean | undefined
}

export type LinkFault =
  /** Nothing arrives, and no connection is closed. */
  | (Links & { readonly kind: 'cut' })
  | (Links & { readonly kind: 'slow'; readonly delayMs: number })
  /** Packets get lost. TCP sends them again, so they arrive late and hold up what follows. */
  | (Links & { readonly kind: 'lossy'; readonly lossPercent: number })

/** Mends the links, disks and clocks of these nodes, or of all. With `others`, it only mends the links between the two sides. */
export interface Heal {
  readonly kind: 'heal'
  readonly ports?: readonly number[] | undefined
  readonly others?: readonly number[] | undefined
}

export type Fault = NodeFault | ClockJump | LinkFault | Heal
export type FaultKind = Fault['kind']

/**
 * Why a sandbox can't have a fault. needs-relay: real servers must have been started with `relay`. embedded-only: only a built-in node's
 * disk and clock can be changed.
 */
export type FaultBar = 'needs-relay' | 'embedded-only'
export type BarredFaults = Readonly<Partial<Record<FaultKind, FaultBar>>>
