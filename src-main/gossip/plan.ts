import type { FaultEvent, FaultKind } from '../simulator/faults/fault.ts'
import { largeSchedule } from '../simulator/large.ts'
import type { Schedule } from '../simulator/schedule.ts'
import type { PlannedFault, PlaybackPlan } from './gossip-data.ts'
import { type Scenario, scenarioText } from './scenario-file.ts'

/** A large cluster idles so long before it loses its primaries, so that its calm traffic can be measured. */
export const IDLE_MS = 10_000

/** How many of a fault's nodes it concerns, where that is not just the first. Some faults choose their node when their time has come. */
const CONCERNED: Readonly<Partial<Record<FaultKind, number>>> = {
  blackout: Infinity,
  partition: Infinity,
  'ring-cut': Infinity,
  'equal-epochs': Infinity,
  flap: 2,
  'break-links': 2,
  'half-close': 2,
  duplicate: 2,
  'forget-and-meet': 2,
  lossy: 0,
  'wipe-replica': 0,
  'manual-failover': 0,
  'force-failover': 0,
  takeover: 0,
  reshard: 0,
}
/** These are over at once, or last until all faults end. */
const WITHOUT_LENGTH: ReadonlySet<FaultKind> = new Set([
  'break-links',
  'half-close',
  'garbage',
  'clock-jump',
  'clock-drift',
  'equal-epochs',
  'manual-failover',
  'force-failover',
  'takeover',
  'reshard',
  'hostile-admin',
])

export function simulatedName(index: number): string {
  return `n${index}`
}

export function scheduleOf(scenario: Scenario): Schedule {
  return 'large' in scenario ? largeSchedule(scenario.large) : scenario.schedule
}

/** What will happen in a scenario. */
export function planOf(scenario: Scenario): PlaybackPlan {
  const { seed, nodes, primaries, nodeTimeoutMs, faults } = scheduleOf(scenario)
  const planned = 'large' in scenario ? lossOf(scenario.large.kill) : faults.map((fault) => plannedOf(fault, nodes))
  return {
    about: scenario.about,
    seed,
    nodes,
    primaries,
    nodeTimeoutMs,
    faults: planned,
    scenario: scenarioText(scenario),
  }
}

function lossOf(kill: number): PlannedFault[] {
  return kill === 0
    ? []
    : [
        {
          kind: 'blackout',
          atMs: IDLE_MS,
          forMs: undefined,
          nodes: Array.from({ length: kill }, (_, index) => simulatedName(index)),
        },
      ]
}

function plannedOf({ kind, atMs, forMs, nodes }: FaultEvent, nodeCount: number): PlannedFault {
  const concerned = nodes.filter((index) => index < nodeCount).slice(0, CONCERNED[kind] ?? 1)
  return { kind, atMs, forMs: WITHOUT_LENGTH.has(kind) ? undefined : forMs, nodes: concerned.map(simulatedName) }
}
