import * as v from 'valibot'
import type { MetricHistory, Glance } from '../metrics/history/history-data.ts'
import type {
  ActionOutcome,
  BigCommands,
  ClientRow,
  CommandCost,
  CommandLog,
  Differences,
  InfoRow,
  LatencyEvents,
  NodeReport,
  Rows,
} from '../metrics/tables/table-data.ts'
import { address, id } from './fields.ts'

export type * from '../metrics/history/history-data.ts'
export type * from '../metrics/silence.ts'
export type * from '../metrics/tables/table-data.ts'

/* The metrics of each node. */

const ofConnection = v.object({ connectionId: id })
const searched = v.object({ connectionId: id, filter: v.pipe(v.string(), v.maxLength(200)) })
const cell = v.union([v.number(), v.string(), v.null(), v.object({ exact: v.string() })])

export type SheetCell = v.InferInput<typeof cell>

export const metricSchemas = {
  /** A connection in a few figures. From this call or the next one on, its nodes are sampled until it closes. */
  'figures.glance': ofConnection,
  /** The rounds from a time on. Calls keep the sampling at its quickest for a few seconds. */
  'figures.history': v.object({ connectionId: id, fromMs: v.number() }),
  'figures.slowLog': ofConnection,
  'figures.latency': ofConnection,
  /** With a filter, only the clients that have it in one of their texts. */
  'figures.clients': searched,
  /** The lines of INFO; with a filter, only those that have it. */
  'figures.info': searched,
  /** At one node, or at all. */
  'figures.resetSlowLog': v.object({ connectionId: id, node: v.optional(address) }),
  /** The client as `figures.clients` has listed it. */
  'figures.killClient': v.object({
    connectionId: id,
    node: address,
    clientId: v.pipe(v.string(), v.regex(/^\d{1,20}$/)),
    clientAddress: v.pipe(v.string(), v.maxLength(1000)),
  }),
  'figures.commands': ofConnection,
  'figures.bigCommands': ofConnection,
  'figures.differences': ofConnection,
  /** Rows of a table as lines of a CSV file. */
  'figures.csv': v.object({
    rows: v.pipe(v.array(v.pipe(v.array(cell), v.maxLength(30))), v.maxLength(200)),
    isFirst: v.boolean(),
  }),
} as const

/** Nodes are asked in turns, and each that hangs takes some seconds of its turn. */
const SURVEY_S = 180

export const metricTimeoutsS = {
  'figures.slowLog': SURVEY_S,
  'figures.latency': SURVEY_S,
  'figures.clients': SURVEY_S,
  'figures.info': SURVEY_S,
  'figures.resetSlowLog': SURVEY_S,
  'figures.commands': SURVEY_S,
  'figures.bigCommands': SURVEY_S,
  'figures.differences': SURVEY_S,
} as const

export interface MetricAnswers {
  'figures.glance': Glance
  'figures.history': MetricHistory
  'figures.slowLog': NodeReport<CommandLog>
  'figures.latency': NodeReport<LatencyEvents>
  'figures.clients': NodeReport<Rows<ClientRow>>
  'figures.info': NodeReport<Rows<InfoRow>>
  'figures.resetSlowLog': NodeReport<ActionOutcome>
  'figures.killClient': NodeReport<ActionOutcome>
  'figures.commands': NodeReport<Rows<CommandCost>>
  'figures.bigCommands': NodeReport<BigCommands>
  'figures.differences': Differences
  'figures.csv': string
}

export type MetricEvents = Record<never, never>
