import * as v from 'valibot'
import type { CompareReport, Difference } from '../keys/compare/compare-data.ts'
import { MAX_WAIT_S } from '../shared/compare-defaults.ts'
import { id, keyspace, path, scanSpeed } from './fields.ts'

export type { CompareReport, Difference, DifferenceKind } from '../keys/compare/compare-data.ts'

/* Comparing two deployments, or one with a backup. The app keeps the last comparison. */

const whole = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most))
const side = v.union([v.strictObject({ connectionId: id, keyspace }), v.strictObject({ path })])

export type CompareSide = v.InferOutput<typeof side>

export const compareSchemas = {
  /** Starts a comparison in place of the last one. It stops when the calling page goes, or one of its connections. */
  'compare.start': v.object({
    source: side,
    target: side,
    /** Otherwise those of the keyspaces. A file's has the same number as the other side's. */
    allDatabases: v.boolean(),
    countsOnly: v.boolean(),
    oneIn: whole(1, 1_000_000),
    pattern: v.pipe(v.string(), v.maxLength(4096)),
    speed: scanSpeed,
    lagMs: whole(0, 1000 * MAX_WAIT_S),
    expiryToleranceMs: whole(1000, 1e12),
    withFunctions: v.boolean(),
  }),
  'compare.stop': v.object({}),
  'compare.report': v.object({}),
  'compare.export': v.object({ format: v.picklist(['csv', 'json']) }),
} as const

export interface CompareView extends CompareReport {
  /** The first ones. */
  readonly differences: readonly Difference[]
  /** How many an export has. */
  readonly keptCount: number
}

export interface CompareAnswers {
  'compare.start': CompareView
  'compare.stop': null
  /** Null before the first comparison. */
  'compare.report': CompareView | null
  'compare.export': { readonly text: string }
}
