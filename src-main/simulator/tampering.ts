import type { Bytes } from '../shared/bytes.ts'
import type { ClusterConfig } from '../engine/cluster/config.ts'
import type { ClusterEffect } from '../engine/cluster/effects.ts'
import type { ClusterInput } from '../engine/cluster/inputs.ts'
import type { Entry } from './store.ts'

/**
 * A bug put between the core and the world, to prove that a checker notices: inputs and effects may be changed or lost,
 * and the state touched after a step.
 */
export interface TamperingWith<Node> {
  readonly config?: Partial<ClusterConfig>
  input?(node: Node, input: ClusterInput): ClusterInput | undefined
  effect?(node: Node, effect: ClusterEffect): ClusterEffect | undefined
  after?(node: Node): void
  /** What a starting node reads instead of its file. */
  conf?(node: Node, conf: Bytes | undefined): Bytes | undefined
  /** A replica loses an entry of the stream without noticing. */
  dropsEntry?(node: Node, entry: Entry): boolean
}
