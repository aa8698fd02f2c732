import type { NodeTrouble } from '../client/node-trouble.ts'
import type { NodeLabel } from '../topology/connections/connections-data.ts'

/** Why a node's metrics are missing, all of them or those of one command. */
export type Silence =
  | { readonly kind: 'unanswered'; readonly node: NodeLabel; readonly trouble: NodeTrouble }
  | { readonly kind: 'refused'; readonly node: NodeLabel; readonly command: string; readonly message: string }
