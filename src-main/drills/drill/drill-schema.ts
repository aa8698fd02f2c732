import * as v from 'valibot'
import { FAULT_AMOUNTS } from '../../sandbox/faults/fault-check.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { toIssueMessage } from '../../shared/schema-message.ts'
import { drillMessages } from '../messages.ts'

/* What a drill's file may say. Each message completes a sentence that begins with the name of the field. */

const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 }
const DURATION = /^(-?\d+(?:\.\d+)?) ?(ms|s|min|h)$/
const TEN_MINUTES_MS = 600_000

function whole(least: number, most: number) {
  const message = toIssueMessage(sharedMessages.needsWholeNumber(least, most))
  return v.pipe(v.number(message), v.integer(message), v.minValue(least, message), v.maxValue(most, message))
}

function duration(leastMs: number, mostMs: number) {
  const [form, range] = [
    toIssueMessage(drillMessages.needsTime),
    toIssueMessage(drillMessages.needsTimeInRange(leastMs, mostMs)),
  ]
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
  v.string(toIssueMessage(drillMessages.needsText)),
  v.nonEmpty(toIssueMessage(drillMessages.needsText)),
  v.maxLength(2000, toIssueMessage(drillMessages.tooManyChars(2000))),
)
const words = v.pipe(
  v.unknown(),
  v.transform((given) => (typeof given === 'object' ? given : { en: given })),
  v.strictObject({ en: text, zh: v.optional(text) }),
)
const NODE_FORM = toIssueMessage(drillMessages.needsNode)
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
  toIssueMessage(sharedMessages.needsOneOf('serves, healthy, refuses, primary, replica, lost-writes, outage')),
)

const common = {
  say: v.optional(words),
  expect: v.optional(
    v.pipe(
      v.array(expectation, toIssueMessage(drillMessages.needsList)),
      v.maxLength(20, toIssueMessage(drillMessages.tooManyEntries(20))),
    ),
    [],
  ),
}
const links = {
  ...common,
  nodes,
  from: v.optional(nodes),
  oneWay: v.optional(v.boolean(toIssueMessage(drillMessages.needsBoolean))),
}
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
  toIssueMessage(drillMessages.needsAction('reshard, finish-reshard, failover, wait')),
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
  application: v.optional(
    v.strictObject({
      recovery: v.optional(duration(1, TEN_MINUTES_MS), '10s'),
      stall: v.optional(duration(1, TEN_MINUTES_MS)),
      errors: v.optional(whole(0, 1_000_000_000)),
      staleRedirects: v.optional(whole(0, 1_000_000_000), 10),
      connectionsPerSecond: v.optional(whole(1, 1_000_000_000), 200),
    }),
    {},
  ),
  steps: v.pipe(
    v.array(step, toIssueMessage(drillMessages.needsList)),
    v.nonEmpty(toIssueMessage(drillMessages.needsStep)),
    v.maxLength(200, toIssueMessage(drillMessages.tooManySteps(200))),
  ),
})

export type Drill = v.InferOutput<typeof drillSchema>
export type WrittenStep = Drill['steps'][number]
export type WrittenExpectation = WrittenStep['expect'][number]
