import * as v from 'valibot'
import { AppError } from '../shared/error.ts'
import { sharedMessages } from '../shared/messages.ts'
import { fromIssueMessage, toIssueMessage } from '../shared/schema-message.ts'
import { FAULT_KINDS } from '../simulator/faults/fault.ts'
import type { LargeCluster } from '../simulator/large.ts'
import { type Schedule, WEATHERS } from '../simulator/schedule.ts'
import { gossipMessages } from './messages.ts'

/** What the simulator can play: a schedule of faults as in test/tools/sim/scenarios, or a large cluster that loses primaries. */
export type Scenario =
  | { readonly about: string; readonly family: string; readonly schedule: Schedule }
  | { readonly about: string; readonly large: LargeCluster }

/** The message says what is wrong with the scenario. */
export class ScenarioRefusal extends AppError {
  override readonly name = 'ScenarioRefusal'
}

export const MAX_NODES = 1000
const HOUR_MS = 3_600_000
const MAX_FAULTS = 1000
const MAX_DRIFT_PERCENT = 50

function number(least: number, most: number) {
  const message = toIssueMessage(gossipMessages.needsNumber(least, most))
  return v.pipe(v.number(message), v.minValue(least, message), v.maxValue(most, message))
}

function whole(least: number, most: number) {
  const message = toIssueMessage(sharedMessages.needsWholeNumber(least, most))
  return v.pipe(v.number(message), v.integer(message), v.minValue(least, message), v.maxValue(most, message))
}

function oneOf<const Names extends readonly string[]>(names: Names) {
  return v.picklist(names, toIssueMessage(sharedMessages.needsOneOf(names.join(', '))))
}

function list<Item extends v.GenericSchema>(item: Item, most: number) {
  const message = toIssueMessage(gossipMessages.needsList(most))
  return v.pipe(v.array(item, message), v.maxLength(most, message))
}

function record<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.object(entries, ({ input }) =>
    toIssueMessage(input === undefined ? sharedMessages.missing : gossipMessages.needsObject),
  )
}

const seed = whole(0, 2 ** 32 - 1)
const nodeTimeoutMs = whole(100, 600_000)
const text = v.optional(v.string(toIssueMessage(gossipMessages.needsText)), '')

const fault = v.pipe(
  record({
    kind: oneOf(FAULT_KINDS),
    atMs: number(0, HOUR_MS),
    nodes: list(whole(0, MAX_NODES - 1), MAX_NODES),
    forMs: number(0, HOUR_MS),
    amount: number(-24 * HOUR_MS, 24 * HOUR_MS),
  }),
  v.forward(
    v.check(
      ({ kind, amount }) => kind !== 'clock-drift' || Math.abs(amount) <= MAX_DRIFT_PERCENT,
      toIssueMessage(gossipMessages.needsNumber(-MAX_DRIFT_PERCENT, MAX_DRIFT_PERCENT)),
    ),
    ['amount'],
  ),
  v.forward(
    v.check(({ kind, amount }) => kind.startsWith('clock-') || amount >= 0, toIssueMessage(gossipMessages.negative)),
    ['amount'],
  ),
)

const schedule = v.pipe(
  record({
    seed,
    weather: oneOf(WEATHERS),
    nodes: whole(2, MAX_NODES),
    primaries: whole(1, MAX_NODES),
    nodeTimeoutMs,
    replicaValidityFactor: whole(0, 1000),
    replPingPeriodSeconds: whole(1, 3600),
    baseDelayMs: number(0, 10_000),
    jitterMs: number(0, 10_000),
    replicationLagMs: number(0, 60_000),
    clients: whole(0, 10),
    faultPhaseMs: number(0, HOUR_MS),
    faults: list(fault, MAX_FAULTS),
  }),
  v.forward(
    v.check(({ nodes, primaries }) => primaries <= nodes, toIssueMessage(gossipMessages.moreThanNodes)),
    ['primaries'],
  ),
)

const OF_SCHEDULE = record({ about: text, family: text, schedule })
const OF_LARGE = record({
  about: text,
  large: record({ nodes: whole(6, MAX_NODES), kill: whole(0, MAX_NODES), nodeTimeoutMs, seed }),
})

/** @throws ScenarioRefusal */
export function readScenario(json: string): Scenario {
  const data = parsed(json.replace(/^\ufeff/, ''))
  if (typeof data !== 'object' || data === null || !('schedule' in data || 'large' in data))
    throw new ScenarioRefusal(gossipMessages.noScenario)
  const result = v.safeParse('large' in data ? OF_LARGE : OF_SCHEDULE, data, { abortEarly: true })
  if (!result.success)
    throw new ScenarioRefusal(
      gossipMessages.inScenario(String(v.getDotPath(result.issues[0])), fromIssueMessage(result.issues[0].message)),
    )
  if ('large' in result.output) checkLarge(result.output.large)
  return result.output
}

export function scenarioText(scenario: Scenario): string {
  return `${JSON.stringify(scenario, undefined, 2)}\n`
}

/** @throws ScenarioRefusal if no majority would be left: then nobody is ever declared failed, and there is nothing to see */
export function checkLarge({ nodes, kill }: LargeCluster): void {
  const primaries = Math.floor(nodes / 2)
  const most = Math.ceil(primaries / 2) - 1
  if (kill > most) throw new ScenarioRefusal(gossipMessages.noMajorityLeft(primaries, most))
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch (failure) {
    throw new ScenarioRefusal(gossipMessages.notJson((failure as SyntaxError).message))
  }
}
