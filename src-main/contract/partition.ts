import * as v from 'valibot'
import type { Comparison } from '../lab/partition/partition-data.ts'
import { id } from './fields.ts'

/* The partitioning lab: the same keys under several schemes. */

export const PARTITION_LIMITS = { nodes: 12, weight: 4, virtualNodes: 200, changes: 100, textChars: 4_000_000 } as const

const count = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most))
const nodes = v.pipe(
  v.array(v.object({ id: count(0, 25), weight: count(1, PARTITION_LIMITS.weight) })),
  v.minLength(1),
  v.maxLength(PARTITION_LIMITS.nodes),
  v.check((all) => new Set(all.map((node) => node.id)).size === all.length),
)

export const partitionSchemas = {
  /** Chooses the keys that this page compares with from now on. At first they are the example's. */
  'partition.keys': v.variant('from', [
    v.object({ from: v.literal('example') }),
    v.object({ from: v.literal('text'), text: v.pipe(v.string(), v.maxLength(PARTITION_LIMITS.textChars)) }),
    v.object({ from: v.literal('cluster'), connectionId: id }),
  ]),
  /** `history` has the nodes at the start and after each change. */
  'partition.compare': v.object({
    history: v.pipe(v.array(nodes), v.minLength(1), v.maxLength(PARTITION_LIMITS.changes + 1)),
    virtualNodes: count(1, PARTITION_LIMITS.virtualNodes),
  }),
} as const

export interface PartitionAnswers {
  /** `isSample`: there are more keys than the lab takes. */
  'partition.keys': { readonly keyCount: number; readonly isSample: boolean }
  'partition.compare': Comparison
}
