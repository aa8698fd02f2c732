import { nodeAt } from '../../topology/shard-groups.ts'
import { type ClusterScene, isWhole, KEY, KEY_SLOT, ownerIdIn } from './scene.ts'
import { answered, importing, isServed, type LessonStep, READ, sent, went, WRITE } from './steps.ts'

/** The move begins by hand. A plan ends it, because the slot may also hold keys of the user's, and those have to come along. */
export function migrationSteps(scene: ClusterScene): LessonStep[] {
  const { owner, other } = scene
  return [
    sent('writeKey', owner, WRITE, isServed),
    importing('markImporting', scene),
    {
      id: 'markMigrating',
      at: owner,
      command: `CLUSTER SETSLOT ${KEY_SLOT} MIGRATING ${other.nodeId}`,
      isDone: ({ topology }) => nodeAt(topology, owner)?.migrating.some(({ slot }) => slot === KEY_SLOT) === true,
    },
    sent('readAtSource', owner, READ, went('reply')),
    sent('moveKey', owner, `MIGRATE ${other.ip ?? other.host} ${other.port} ${KEY} 0 5000`, answered(/^OK$/)),
    sent('followAsk', owner, READ, went('ask', 'reply')),
    {
      id: 'finishMove',
      action: { kind: 'plan', wanted: { kind: 'fix' } },
      isDone: ({ topology, isChanging }) => !isChanging && isWhole(topology) && ownerIdIn(topology) === other.nodeId,
    },
    sent('followMoved', owner, READ, went('moved', 'reply')),
  ]
}
