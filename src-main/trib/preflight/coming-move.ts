import type { Message } from '../../shared/message.ts'
import type { TribNode } from '../trib-node.ts'

/** Slots that are about to move, with the nodes that have the two roles now. */
export interface ComingMove {
  readonly source: TribNode
  readonly target: TribNode
  readonly targetReplicas: readonly TribNode[]
  readonly sourceReplicas?: readonly TribNode[] | undefined
  readonly slots: readonly number[]
  /** It joins as part of the same plan, and gets the cluster's functions then. */
  readonly isNewcomer?: boolean | undefined
}

/** What one check found that is no reason to refuse. */
export interface Finding {
  /** Why the slots must not move as a whole. */
  readonly obstacle?: Message | undefined
  readonly warning?: Message | undefined
}
