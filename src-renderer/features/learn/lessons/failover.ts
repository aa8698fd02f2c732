import { nodeAt } from '../../topology/shard-groups.ts'
import type { TrialFacts } from '../trial-step.ts'
import { type ClusterScene, ownerIdIn } from './scene.ts'
import { answered, isServed, type LessonStep, READ, sent, went, WRITE } from './steps.ts'

/** Kills a primary, but only after a replica has confirmed that it has the data. */
export function failoverSteps({ owner, other }: ClusterScene): LessonStep[] {
  const isReplaced = ({ topology }: TrialFacts): boolean => ![undefined, owner.nodeId].includes(ownerIdIn(topology))
  // The page may miss a state that lasts a moment, so what comes after it counts too.
  const hasBeen =
    (...healths: readonly string[]) =>
    (facts: TrialFacts): boolean =>
      healths.includes(nodeAt(facts.topology, owner)?.health ?? '') || isReplaced(facts)
  return [
    sent('writeKey', owner, WRITE, isServed),
    sent('awaitCopy', owner, 'WAIT 1 5000', answered(/\b[1-9]\d*$/)),
    { id: 'killOwner', action: { kind: 'kill', port: owner.port }, isDone: hasBeen('unreachable', 'pfail', 'fail') },
    { id: 'awaitFail', isDone: hasBeen('fail') },
    { id: 'awaitElection', isDone: (facts) => isReplaced(facts) && facts.topology.state === 'ok' },
    sent('readAtHeir', other, READ, went('moved', 'reply')),
    {
      id: 'restartOwner',
      action: { kind: 'restart', port: owner.port },
      isDone: ({ topology }) => {
        const node = nodeAt(topology, owner)
        return node?.role === 'replica' && node.health === 'ok' && node.replicationLagBytes !== undefined
      },
    },
    {
      id: 'handBack',
      action: { kind: 'plan', wanted: { kind: 'failover', nodeId: owner.nodeId, mode: 'plain' } },
      isDone: ({ topology, isChanging }) => !isChanging && ownerIdIn(topology) === owner.nodeId,
    },
  ]
}
