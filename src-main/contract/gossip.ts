import * as v from 'valibot'
import type {
  GossipSnapshot,
  NewsKind,
  PacketDetails,
  PacketType,
  PlaybackPlan,
  Spread,
} from '../gossip/gossip-data.ts'
import { id } from './fields.ts'

/*
 * The gossip inspector. A page watches at most one sandbox and plays at most one simulation; both end with the page. It asks for pictures at its
 * own pace, so nothing piles up.
 */

export type * from '../gossip/gossip-data.ts'

const PACKET_TYPES = [
  'ping',
  'pong',
  'meet',
  'fail',
  'publish',
  'auth-req',
  'auth-ack',
  'update',
  'mfstart',
  'module',
  'publishshard',
  'unknown',
] as const satisfies readonly PacketType[]
const NEWS_KINDS = [
  'suspected',
  'failed',
  'back',
  'promoted',
  'follows',
  'joined',
  'forgotten',
] as const satisfies readonly NewsKind[]

const whole = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most))
const seed = whole(0, 2 ** 32 - 1)
const speed = v.union([v.literal('max'), v.pipe(v.number(), v.minValue(0.001), v.maxValue(1000))])
const of = v.picklist(['sandbox', 'simulator'])

export const gossipSchemas = {
  /** The nodes report their packets from now on, until `gossip.unwatch`. */
  'gossip.watch': v.object({ connectionId: id }),
  'gossip.unwatch': v.object({}),
  /** Replaces the page's simulation, unless it is refused. */
  'gossip.play': v.object({
    what: v.variant('from', [
      /** The seed draws the number of nodes, too, unless it is given. */
      v.object({ from: v.literal('seed'), seed, nodes: v.optional(whole(3, 1000)) }),
      v.object({
        from: v.literal('large'),
        seed,
        nodes: whole(6, 1000),
        kill: whole(0, 1000),
        nodeTimeoutMs: whole(100, 600_000),
      }),
      v.object({ from: v.literal('scenario'), text: v.pipe(v.string(), v.maxLength(500_000)) }),
    ]),
    speed,
    isPaused: v.boolean(),
  }),
  'gossip.steer': v.variant('do', [
    v.object({ do: v.picklist(['pause', 'resume']) }),
    v.object({ do: v.literal('speed'), speed }),
    v.object({ do: v.literal('step'), to: v.picklist(['packet', 'tick', 'news']) }),
  ]),
  'gossip.stop': v.object({}),
  'gossip.look': v.object({
    of,
    packets: v.picklist([...PACKET_TYPES, 'all', 'held']),
    news: v.picklist([...NEWS_KINDS, 'all']),
  }),
  'gossip.spread': v.object({ of, newsId: v.number() }),
  /** One of the last two lists of packets, or of the last spread. */
  'gossip.packet': v.object({ of, packetId: v.number() }),
} as const

export type GossipSource = v.InferOutput<typeof of>

/** Whether a connection has packets to show, or why not. no-bus: replication and sentinels have no cluster bus. */
export type BusAccess = 'built-in' | 'real-servers' | 'no-sandbox' | 'other-process' | 'no-bus'

export interface GossipAnswers {
  'gossip.watch': BusAccess
  'gossip.unwatch': null
  'gossip.play': PlaybackPlan
  'gossip.steer': null
  'gossip.stop': null
  'gossip.look': GossipSnapshot
  /** Null if it is no longer kept. */
  'gossip.spread': Spread | null
  'gossip.packet': PacketDetails | null
}

export type GossipEvents = Record<never, never>
