import * as v from 'valibot'
import type { NodeLabel } from '../topology/connections/connections-data.ts'
import type { ActiveChannels, MonitorNews, Published, PubSubNews } from '../metrics/listening/listening-data.ts'
import { id, keyspace } from './fields.ts'

export type {
  ActiveChannels,
  ChannelKind,
  Gap,
  Heard,
  Line,
  LineBatch,
  ListPlace,
  MonitoredNode,
  MonitorNews,
  Published,
  PubSubNews,
  Subscription,
} from '../metrics/listening/listening-data.ts'

/* Pub/sub and MONITOR over all nodes. Both belong to the calling page, and end when it goes. Names and messages are written as `exactText` writes them. */

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(4100))
const filter = v.pipe(v.string(), v.maxLength(200))
/** Pub/sub takes the Sentinel group of the keyspace, and MONITOR counts the keys of its database. */
const where = { connectionId: id, keyspace }
const subscription = v.object({ ...where, kind: v.picklist(['channel', 'pattern', 'shard']), name })
const place = v.object({
  ...where,
  listId: v.optional(id),
  afterId: v.pipe(v.number(), v.integer(), v.minValue(0)),
  isPaused: v.boolean(),
})

export const listeningSchemas = {
  /** Answers at once. `pubsub.read` tells what the server said. */
  'pubsub.subscribe': subscription,
  'pubsub.unsubscribe': subscription,
  'pubsub.read': place,
  'pubsub.clear': v.object(where),
  'pubsub.export': v.object({ ...where, filter }),
  'pubsub.publish': v.object({
    ...where,
    kind: v.picklist(['channel', 'shard']),
    name,
    message: v.pipe(v.string(), v.maxLength(1_000_000)),
  }),
  /** The channels that have subscribers. An empty pattern finds all. */
  'pubsub.channels': v.object({ ...where, pattern: v.pipe(v.string(), v.maxLength(4100)) }),
  /** The nodes that can be chosen. */
  'monitor.nodes': v.object(where),
  /** Starts a run in place of the last one. */
  'monitor.start': v.object({
    ...where,
    nodeIds: v.pipe(v.array(v.pipe(v.string(), v.maxLength(300))), v.minLength(1), v.maxLength(2000)),
    durationS: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(3600)),
    filter,
  }),
  'monitor.stop': v.object(where),
  /** From now on, only lines that have all these words are kept. */
  'monitor.filter': v.object({ ...where, filter }),
  'monitor.read': place,
  'monitor.clear': v.object(where),
  'monitor.export': v.object({ ...where, table: v.picklist(['lines', 'keys', 'commands']), filter }),
} as const

/** Seconds that a page waits for an answer, where half a minute is too short: this asks every node twice. */
export const listeningTimeLimitsS = { 'pubsub.channels': 120 } as const

export interface ListeningAnswers {
  'pubsub.subscribe': null
  'pubsub.unsubscribe': null
  'pubsub.read': PubSubNews
  'pubsub.clear': null
  /** A CSV file. */
  'pubsub.export': { readonly text: string }
  'pubsub.publish': Published
  'pubsub.channels': ActiveChannels
  'monitor.nodes': readonly NodeLabel[]
  'monitor.start': null
  'monitor.stop': null
  'monitor.filter': null
  /** Null before the first run. */
  'monitor.read': MonitorNews | null
  'monitor.clear': null
  /** A CSV file. */
  'monitor.export': { readonly text: string }
}

export type ListeningEvents = Record<never, never>
