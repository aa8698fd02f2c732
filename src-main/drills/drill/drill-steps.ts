import { FAULT_KINDS } from '../../sandbox/faults/fault-check.ts'
import type { Fault } from '../../sandbox/faults/fault-data.ts'
import type { Expectation, Operation, Words } from '../drill-data.ts'
import type { Drill, WrittenExpectation, WrittenStep } from './drill-schema.ts'

/** A step whose nodes are named by their ports. */
export interface PlayedStep {
  readonly say: Words | undefined
  readonly action: Fault | Operation | undefined
  readonly expectations: readonly Expectation[]
}

type PortOf = (name: string) => number

/** A, A1, A2, B, B1 …: each primary by the letter of its shard, and after it its replicas. */
export function nodeNames({ primaries, replicas }: Drill['cluster']): string[] {
  const letters = Array.from({ length: primaries }, (_, index) => String.fromCharCode(65 + index))
  return letters.flatMap((letter) => Array.from({ length: replicas + 1 }, (_, place) => `${letter}${place || ''}`))
}

export function isFault(action: Fault | Operation): action is Fault {
  return FAULT_KINDS.some((kind) => kind === action.kind)
}

/** @param portInText for a name between braces in a text; undefined leaves it as it is */
export function playedStep(
  step: WrittenStep,
  portOf: PortOf,
  portInText: (name: string) => number | undefined,
): PlayedStep {
  const withPorts = (text: string): string =>
    text.replace(/\{([A-Z][1-9]?)\}/g, (whole, name: string) => String(portInText(name) ?? whole))
  const say = step.say && { en: withPorts(step.say.en), zh: step.say.zh && withPorts(step.say.zh) }
  return {
    say,
    action: actionOf(step, portOf),
    expectations: step.expect.map((written) => expectationOf(written, portOf)),
  }
}

function actionOf(step: WrittenStep, portOf: PortOf): PlayedStep['action'] {
  switch (step.do) {
    case undefined:
    case 'nothing':
      return undefined
    case 'wait':
      return { kind: step.do, forMs: step.for }
    case 'reshard':
      return { kind: step.do, from: portOf(step.from), to: portOf(step.to), slotCount: step.slots }
    case 'finish-reshard':
      return { kind: step.do }
    case 'failover':
      return { kind: step.do, port: portOf(step.node) }
    case 'heal':
      return { kind: step.do, ports: step.nodes?.map(portOf), others: step.from?.map(portOf) }
    case 'clock-jump':
      return { kind: step.do, ports: step.nodes.map(portOf), byMs: step.by }
    case 'cut':
    case 'slow':
    case 'lossy': {
      const links = { ports: step.nodes.map(portOf), others: step.from?.map(portOf), oneWay: step.oneWay }
      if (step.do === 'cut') return { kind: step.do, ...links }
      return step.do === 'slow'
        ? { kind: step.do, ...links, delayMs: step.delay }
        : { kind: step.do, ...links, lossPercent: step.loss }
    }
    default:
      return { kind: step.do, ports: step.nodes.map(portOf) }
  }
}

function expectationOf(written: WrittenExpectation, portOf: PortOf): Expectation {
  switch (written.that) {
    case 'lost-writes':
      return { kind: written.that, atMost: written.atMost }
    case 'outage':
      return { kind: written.that, atMostMs: written.atMost }
    case 'refuses':
      return { kind: written.that, port: portOf(written.node), withinMs: written.within }
    case 'primary':
    case 'replica':
      return { kind: 'role', role: written.that, port: portOf(written.node), withinMs: written.within }
    default:
      return { kind: written.that, withinMs: written.within }
  }
}
