import { textFromBytes } from '../../shared/text.ts'
import { formatAddress } from '../../shared/address.ts'
import type { ChangePreview, MoveCost, PlannedBigKey } from './change-data.ts'
import type { ChangeRequest } from './change.ts'
import { argumentsFor } from './change-arguments.ts'
import { makeChange, runsWithoutPlan, type WantedChange } from './wanted-change.ts'
import type { TribEvent } from '../event.ts'
import { stepMessages } from '../messages/step.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { commandsOfStep } from '../plan/step-commands.ts'
import { stepWords } from '../plan/step-words.ts'
import type { Step } from '../plan/step.ts'
import { shellLine } from '../shell-line.ts'
import { linesOf } from '../transcript/lines.ts'

export interface PreviewedChange {
  readonly preview: ChangePreview
  /** The plan, to be carried out exactly as shown. Undefined for changes that run without one. */
  readonly plan: OperationPlan | undefined
}

/**
 * Plans a change without changing anything.
 * @throws TribRefusal
 */
export async function previewChange(
  wanted: WantedChange,
  request: Omit<ChangeRequest, 'onEvent' | 'isDryRun' | 'savePlan' | 'confirm'>,
): Promise<PreviewedChange> {
  const events: TribEvent[] = []
  const plans: OperationPlan[] = []
  await makeChange(wanted, {
    ...request,
    isDryRun: true,
    onEvent: (event) => void events.push(event),
    savePlan: (plan) => void plans.push(plan),
  })
  const nodes = new Map(plans.flatMap((plan) => plan.nodes).map((node) => [node.nodeId, formatAddress(node)]))
  const steps = plans.flatMap((plan) => plan.steps)
  const costs = costsOf(events)
  const ways = events.filter((event) => event.kind === 'move-way')
  const preview: ChangePreview = {
    kind: wanted.kind,
    steps:
      wanted.kind === 'backup'
        ? [{ do: 'backup', words: stepMessages.saveKeys(wanted.folder), commands: 'SCAN, DUMP, PTTL' }]
        : shownSteps(steps, ways, (nodeId) => nodes.get(nodeId) ?? nodeId),
    keyCount: lastOf(events, 'key-count')?.keyCount,
    copyCost: copyCostOf(events),
    layout: events.filter((event) => event.kind === 'planned-node'),
    moves: steps.flatMap((step) =>
      step.do === 'move-slots'
        ? [
            {
              sourceId: step.sourceId,
              targetId: step.targetId,
              ranges: step.ranges,
              cost: costs.get(`${step.sourceId} ${step.targetId}`),
            },
          ]
        : [],
    ),
    estimate: lastOf(events, 'estimate'),
    ways,
    bigKeys: bigKeysOf(events),
    repairs: events.flatMap((event) => (event.kind === 'repair' ? [{ why: event.why, risk: event.risk }] : [])),
    warnings: events.flatMap((event) => (event.kind === 'warning' ? [event.text] : [])),
    nodes: [...nodes].map(([nodeId, address]) => ({ nodeId, address })),
    lines: events.flatMap(linesOf),
    command: shellLine(argumentsFor(wanted, formatAddress(request.seed), request.settings)),
  }
  return { preview, plan: runsWithoutPlan(wanted) ? undefined : plans[0] }
}

function shownSteps(
  steps: readonly Step[],
  ways: ChangePreview['ways'],
  nameOf: (nodeId: string) => string,
): ChangePreview['steps'] {
  const atomicCommands = new Map(ways.map(({ source, target, command }) => [`${source} ${target}`, command]))
  return steps.map((step) => {
    const atomic =
      step.do === 'move-slots' ? atomicCommands.get(`${nameOf(step.sourceId)} ${nameOf(step.targetId)}`) : undefined
    return { do: step.do, words: stepWords(step, nameOf), commands: atomic ?? commandsOfStep(step.do) }
  })
}

function copyCostOf(events: readonly TribEvent[]): MoveCost | undefined {
  const { keyCount = 0, sizeBytes = 0, estimatedMs } = lastOf(events, 'key-count') ?? {}
  return estimatedMs === undefined ? undefined : { keyCount, sizeBytes, estimatedMs }
}

/** By source and target. */
function costsOf(events: readonly TribEvent[]): ReadonlyMap<string, MoveCost> {
  return new Map(
    events.flatMap((event) =>
      event.kind === 'move-estimate'
        ? [
            [
              `${event.sourceId} ${event.targetId}`,
              { keyCount: event.keyCount, sizeBytes: event.sizeBytes, estimatedMs: event.estimatedMs },
            ] as const,
          ]
        : [],
    ),
  )
}

function bigKeysOf(events: readonly TribEvent[]): PlannedBigKey[] {
  return events.flatMap((event) =>
    event.kind === 'move-estimate'
      ? event.bigKeys.map(({ key, ...facts }) => ({ ...facts, key: textFromBytes(key), node: event.source }))
      : [],
  )
}

function lastOf<K extends TribEvent['kind']>(
  events: readonly TribEvent[],
  kind: K,
): Extract<TribEvent, { readonly kind: K }> | undefined {
  return events.findLast((event): event is Extract<TribEvent, { readonly kind: K }> => event.kind === kind)
}
