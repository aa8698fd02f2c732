import { shardOfSlot } from '../../topology/shard-groups.ts'
import { type ClusterScene, isWhole, KEY_SLOT } from './scene.ts'
import { answered, importing, isServed, type LessonStep, READ, sent } from './steps.ts'

const CANDIDATES = 8

/** Some of the owner's slots, among which to look for one without keys. */
export function slotsToDrop({ before }: ClusterScene): number[] {
  const ranges = shardOfSlot(before, KEY_SLOT)?.slotRanges ?? []
  const ends = ranges.flatMap(([first, last]) =>
    Array.from({ length: Math.min(CANDIDATES, last - first + 1) }, (_, index) => last - index),
  )
  return ends.filter((slot) => slot !== KEY_SLOT).slice(0, CANDIDATES)
}

/** @param emptySlot without one, no slot is dropped: a server may delete the keys of a slot that it doesn't own */
export function repairSteps(scene: ClusterScene, emptySlot: number | undefined): LessonStep[] {
  const { owner } = scene
  const hole = (slot: number): LessonStep[] => [
    { ...sent('dropSlot', owner, `CLUSTER DELSLOTS ${slot}`, answered(/^OK$/)), names: { slot: String(slot) } },
    sent('readDown', owner, READ, ({ outcome }) => outcome === 'clusterdown'),
  ]
  return [
    importing('abandonMove', scene),
    ...(emptySlot === undefined ? [] : hole(emptySlot)),
    { id: 'findDamage', action: { kind: 'check' }, isDone: ({ isChecked }) => isChecked },
    {
      id: 'mend',
      action: { kind: 'plan', wanted: { kind: 'fix' } },
      isDone: ({ topology, isChanging }) => !isChanging && isWhole(topology),
    },
    sent('readMended', owner, READ, isServed),
  ]
}
