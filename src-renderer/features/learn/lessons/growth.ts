import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import type { TrialFacts } from '../trial-step.ts'
import { type ClusterScene, isWhole } from './scene.ts'
import { isServed, type LessonStep, READ, sent, WRITE } from './steps.ts'

/** Of an even share of the slots. A plan that was paused half-way has not reached it. */
const FAIR_SHARE = 0.9

export function growthSteps({ before, owner }: ClusterScene): LessonStep[] {
  const known = new Set(before.nodes.map(({ nodeId }) => nodeId))
  const hasShare = ({ topology: { shards } }: TrialFacts): boolean =>
    shards.some(
      ({ primaryId, slotCount }) => !known.has(primaryId) && slotCount >= (FAIR_SHARE * SLOT_COUNT) / shards.length,
    )
  return [
    sent('writeKey', owner, WRITE, isServed),
    {
      id: 'addShard',
      action: { kind: 'grow' },
      isDone: ({ topology }) => topology.nodes.some(({ nodeId, health }) => !known.has(nodeId) && health === 'ok'),
    },
    { id: 'awaitShare', isDone: (facts) => !facts.isChanging && isWhole(facts.topology) && hasShare(facts) },
    sent('readAfterGrowth', owner, READ, isServed),
  ]
}
