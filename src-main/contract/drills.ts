import * as v from 'valibot'
import type { DrillListing, Run } from '../drills/drill-data.ts'
import { id } from './fields.ts'

/* Drills and experiments. One runs at a time, on a sandbox that is started for it. */

const between = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most))
const engine = v.picklist(['embedded', 'redis-server', 'valkey-server'])
const nodeTimeoutMs = between(500, 30_000)
const yaml = v.pipe(v.string(), v.maxLength(100_000))

export const drillSchemas = {
  /** The drills that come with Slotscope. */
  'drill.list': v.object({}),
  /** Checks a drill of the user's. A refusal names the line. */
  'drill.read': v.object({ yaml }),
  /** Answers at once; `drill.changed` tells the rest. Stops the sandbox of the run before. Refused while another run is going on. */
  'drill.start': v.variant('kind', [
    v.object({
      kind: v.literal('drill'),
      engine,
      yaml,
      isGuided: v.boolean(),
      application: v.optional(
        v.object({
          port: v.optional(between(1024, 55_000)),
          healthUrl: v.optional(v.pipe(v.string(), v.maxLength(2000))),
        }),
      ),
    }),
    v.object({ kind: v.literal('stopwatch'), engine, fault: v.picklist(['kill', 'pause', 'cut']), nodeTimeoutMs }),
    v.object({
      kind: v.literal('write-loss'),
      engine,
      fault: v.picklist(['kill', 'minority-cut', 'slow-replica', 'restart-empty']),
      nodeTimeoutMs,
      waitReplicas: between(0, 1),
      minReplicasToWrite: between(0, 1),
    }),
    v.object({
      kind: v.literal('resharding'),
      engine,
      slotCount: between(1, 5000),
      keyCount: between(1000, 1_000_000),
      habit: v.picklist(['learns', 'reloads', 'forgets']),
    }),
  ]),
  /** Does the step that a guided drill waits for. */
  'drill.act': v.object({ runId: id }),
  /** Cancels the run if it is going on, and stops its sandbox. Its report stays in the list. */
  'drill.end': v.object({ runId: id }),
  /** The last 50 runs since the app was started, oldest first. */
  'drill.runs': v.object({}),
} as const

export interface DrillAnswers {
  'drill.list': readonly DrillListing[]
  'drill.read': DrillListing
  'drill.start': Run
  'drill.act': null
  'drill.end': null
  'drill.runs': readonly Run[]
}

export interface DrillEvents {
  /** The whole run, some times a second. */
  'drill.changed': Run
}
