import { type ClusterScene, KEY, KEY_SLOT, nameIn } from './scene.ts'
import { answered, isServed, type LessonStep, READ, sent, went, WRITE } from './steps.ts'

/* How a command finds its node. These lessons need not write, so they work on any cluster. */

/** The slot of the hash tag {lesson}. */
export const TAG_SLOT = 8445

export function redirectSteps({ before, owner, other, replica }: ClusterScene, mayWrite: boolean): LessonStep[] {
  return [
    sent('findSlot', other, `CLUSTER KEYSLOT ${KEY}`, answered(new RegExp(`\\b${KEY_SLOT}$`))),
    sent('askWrong', other, mayWrite ? WRITE : READ, went('moved', 'reply')),
    sent('askOwner', owner, READ, went('reply')),
    ...(replica === undefined
      ? []
      : [{ ...sent('askReplica', replica, READ, went('moved', 'reply')), names: { other: nameIn(before, replica) } }]),
  ]
}

export function tagSteps({ owner }: ClusterScene): LessonStep[] {
  return [
    sent('crossSlots', owner, 'MGET lesson:name lesson:mail', went('crossslot')),
    {
      ...sent('findTagSlot', owner, 'CLUSTER KEYSLOT {lesson}:name', answered(new RegExp(`\\b${TAG_SLOT}$`))),
      names: { slot: String(TAG_SLOT) },
    },
    sent('sameSlot', owner, 'MGET {lesson}:name {lesson}:mail', (trace) => isServed(trace) && trace.keys.length > 1),
  ]
}
