import * as v from 'valibot'
import type { RdbSurveyState } from '../keys/rdb/rdb-data.ts'
import type { NodeGap, SizeHistograms, SizeReport, TrackedKeys } from '../keys/sizes/size-data.ts'
import { MAX_PLANNED_SHARDS, RDB_TABLES } from '../shared/rdb-tables.ts'
import { id, keyFilter, keyspace, path, scanSpeed } from './fields.ts'

export type { RdbGroup, RdbReport, RdbSurveyState, RdbTable } from '../keys/rdb/rdb-data.ts'
export type {
  Amount,
  KeyGroup,
  NodeGap,
  SizeHistograms,
  TrackedKeys,
  ShardSizes,
  SizedKey,
  SizeReport,
  SizeTable,
  SlotSizes,
} from '../keys/sizes/size-data.ts'

/* Big and hot keys, skew, and memory by type and prefix. */

const prefixRule = {
  separator: v.pipe(v.string(), v.minLength(1), v.maxLength(8)),
  depth: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(8)),
}

export const sizeSchemas = {
  /** Starts a survey in place of the keyspace's last one. It stops when the calling page goes. */
  'sizes.start': v.object({
    connectionId: id,
    keyspace,
    filter: keyFilter,
    speed: scanSpeed,
    oneIn: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)),
    ...prefixRule,
    mayTouch: v.optional(v.boolean()),
  }),
  'sizes.stop': v.object({ connectionId: id, keyspace }),
  'sizes.report': v.object({ connectionId: id, keyspace }),
  'sizes.export': v.object({
    connectionId: id,
    keyspace,
    table: v.picklist(['biggest', 'longest', 'hottest', 'nodes', 'slotsByKeys', 'slotsBySize', 'types', 'prefixes']),
  }),
  'sizes.histograms': v.object({ connectionId: id, keyspace }),
  /** Starts HOTKEYS on the primaries. It ends by itself. */
  'sizes.trackHotKeys': v.object({ connectionId: id, keyspace }),
  'sizes.hotKeys': v.object({ connectionId: id, keyspace }),
  /** Measures RDB files in place of the last ones. It stops when the calling page goes. */
  'rdb.start': v.object({
    paths: v.pipe(v.array(path), v.minLength(1), v.maxLength(1000)),
    shardCount: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_PLANNED_SHARDS)),
    ...prefixRule,
  }),
  'rdb.stop': v.object({}),
  'rdb.report': v.object({}),
  'rdb.export': v.object({ table: v.picklist(RDB_TABLES) }),
} as const

export const sizeTimeLimitsS = {} as const

export interface SizeAnswers {
  'sizes.start': SizeReport
  'sizes.stop': null
  /** Null before the first survey. */
  'sizes.report': SizeReport | null
  /** A CSV file. */
  'sizes.export': { readonly text: string }
  /** Null if the servers don't count this. */
  'sizes.histograms': SizeHistograms | null
  /** The primaries that refused. */
  'sizes.trackHotKeys': readonly NodeGap[]
  /** Null if the servers have no HOTKEYS. */
  'sizes.hotKeys': TrackedKeys | null
  'rdb.start': RdbSurveyState
  'rdb.stop': null
  /** Null before the first files. */
  'rdb.report': RdbSurveyState | null
  /** A CSV file. */
  'rdb.export': { readonly text: string }
}

export type SizeEvents = Record<never, never>
