import * as v from 'valibot'
import { FAULT_AMOUNTS } from '../../sandbox/faults/fault-check.ts'

/* What a drill's file may say. Each message completes a sentence that begins with the name of the field. */

const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 }
const DURATION = /^(-?\d+(?:\.\d+)?) ?(ms|s|min|h)$/
const TEN_MINUTES_MS = 600_000

function whole(least: number, most: number) {
  const message = `must be a whole number from ${least} to ${most}`
  return v.pipe(v.number(message), v.integer(message), v.minValue(least, message), v.maxValue(most, message))
}

function duration(leastMs: number, mostMs: number) {
  const [form, range] = ['must be a time such as 500ms or 2s', `must be from ${leastMs} to ${mostMs} ms`]
  const inMs = (time: number | string): number => {
    const [, amount, unit = ''] = DURATION.exec(String(time)) ?? []
    return Math.round(typeof time === 'number' ? time : Number(amount) * (UNITS_MS[unit] ?? NaN))
  }
  return v.pipe(
    v.union([v.number(), v.string()], form),
    v.transform(inMs),
    v.number(form),
    v.minValue(leastMs, range),
    v.maxValue(mostMs, range),
  )
}

const text = v.pipe(
  v.string('must be a text'),
  v.nonEmpty('must be a text'),
  v.maxLength(2000, 'must have at most 2000 characters'),
)
const words = v.pipe(
  v.unknown(),
  v.transform((given) => (typeof given === 'object' ? given : { en: given })),
  v.strictObject({ en: text, zh: v.optional(text) }),
)
const NODE_FORM = 'must name a node, such as A for the first primary or A1 for its first replica'
const node = v.pipe(v.string(NODE_FORM), v.regex(/^[A-Z][1-9]?$/, NODE_FORM))
const nodes = v.pipe(
  v.unknown(),
  v.transform((given) => [given].flat()),
  v.array(node),
  v.nonEmpty(NODE_FORM),
)
const within = v.optional(duration(1, TEN_MINUTES_MS), '30s')

const expectation = v.variant(
  'that',
  [
    v.strictObject({ that: v.picklist(['serves', 'healthy']), within }),
    v.strictObject({ that: v.picklist(['refuses', 'primary', 'replica']), node, within }),
    v.strictObject({ that: v.literal('lost-writes'), atMost: whole(0, 1_000_000_000) }),
    v.strictObject({ that: v.literal('outage'), atMost: duration(0, TEN_MINUTES_MS) }),
  ],
  'must be one of serves, healthy, refuses, primary, replica, lost-writes, outage',
)

const common = {
  say: v.optional(words),
  expect: v.optional(
    v.pipe(v.array(expectation, 'must be a list'), v.maxLength(20, 'must have at most 20 entries')),
    [],
  ),
}
const links = { ...common, nodes, from: v.optional(nodes), oneWay: v.optional(v.boolean('must be true or false')) }
const { slow, lossy, 'clock-jump': jump } = FAULT_AMOUNTS

const step = v.variant(
  'do',
  [
    v.strictObject({
      do: v.picklist(['kill', 'shutdown', 'pause', 'resume', 'restart', 'restart-empty', 'disk-full']),
      nodes,
      ...common,
    }),
    v.strictObject({ do: v.literal('cut'), ...links }),
    v.strictObject({ do: v.literal('slow'), delay: duration(slow.least, slow.most), ...links }),
    v.strictObject({ do: v.literal('lossy'), loss: whole(lossy.least, lossy.most), ...links }),
    v.strictObject({ do: v.literal('clock-jump'), nodes, by: duration(jump.least, jump.most), ...common }),
    v.strictObject({ do: v.literal('heal'), nodes: v.optional(nodes), from: v.optional(nodes), ...common }),
    v.strictObject({ do: v.literal('reshard'), from: node, to: node, slots: whole(1, 16_384), ...common }),
    v.strictObject({ do: v.literal('finish-reshard'), ...common }),
    v.strictObject({ do: v.literal('failover'), node, ...common }),
    v.strictObject({ do: v.literal('wait'), for: duration(1, TEN_MINUTES_MS), ...common }),
    v.strictObject({ do: v.optional(v.literal('nothing')), ...common }),
  ],
  'must be a fault, or one of reshard, finish-reshard, failover, wait',
)

export const drillSchema = v.strictObject({
  title: words,
  about: v.optional(words),
  cluster: v.optional(
    v.strictObject({
      primaries: v.optional(whole(3, 12), 3),
      replicas: v.optional(whole(0, 3), 1),
      nodeTimeout: v.optional(duration(500, 60_000), 2000),
      keys: v.optional(whole(0, 1_000_000), 0),
    }),
    {},
  ),
  steps: v.pipe(
    v.array(step, 'must be a list'),
    v.nonEmpty('must have at least one step'),
    v.maxLength(200, 'must have at most 200 steps'),
  ),
})

export type Drill = v.InferOutput<typeof drillSchema>
export type WrittenStep = Drill['steps'][number]
export type WrittenExpectation = WrittenStep['expect'][number]
