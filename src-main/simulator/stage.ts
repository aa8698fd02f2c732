import type { Network } from './network.ts'
import type { Observers } from './observers.ts'
import type { Paths } from './paths.ts'
import type { Schedule } from './schedule.ts'
import type { TamperingWith } from './tampering.ts'
import type { Timeline } from './timeline.ts'

/** The world as its machines and clients know it. */
export interface Stage<Node> {
  readonly schedule: Schedule
  readonly tampering: TamperingWith<Node> | undefined
  readonly timeline: Timeline
  readonly paths: Paths
  readonly network: Network
  readonly observers: Observers<Node>
  readonly nodes: readonly Node[]
  nodeAt(ip: string): Node | undefined
  replicationDelayMs(primary: Node, replica: Node): number
  violate(family: string, message: string): void
}
