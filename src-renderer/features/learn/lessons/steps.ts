import type { CommandTrace, HopReply, NodeAddress } from '../../../../src-main/contract/model.ts'
import { displayAddress } from '../../../../src-main/shared/address.ts'
import { nodeAt } from '../../topology/shard-groups.ts'
import type { Step } from '../trial-step.ts'
import { type ClusterScene, KEY, KEY_SLOT } from './scene.ts'

/* What the steps of several lessons have in common. */

export type LessonStepId =
  | 'findSlot'
  | 'askWrong'
  | 'askOwner'
  | 'askReplica'
  | 'crossSlots'
  | 'findTagSlot'
  | 'sameSlot'
  | 'writeKey'
  | 'markImporting'
  | 'markMigrating'
  | 'readAtSource'
  | 'moveKey'
  | 'followAsk'
  | 'finishMove'
  | 'followMoved'
  | 'awaitCopy'
  | 'killOwner'
  | 'awaitFail'
  | 'awaitElection'
  | 'readAtHeir'
  | 'restartOwner'
  | 'handBack'
  | 'addShard'
  | 'awaitShare'
  | 'readAfterGrowth'
  | 'abandonMove'
  | 'dropSlot'
  | 'readDown'
  | 'findDamage'
  | 'mend'
  | 'readMended'
  | 'readEmpty'
  | 'meetFirst'
  | 'meetMore'
  | 'assignFirst'
  | 'assignMore'
  | 'awaitOk'
  | 'replicateFirst'
  | 'replicateMore'
  | 'useBuilt'

export type LessonStep = Step<LessonStepId>

/** NX leaves a key of that name as it is, and EX sees to it that ours doesn't stay behind. */
export const WRITE = `SET ${KEY} hello NX EX 3600`
export const READ = `GET ${KEY}`

type TraceTest = (trace: CommandTrace) => boolean

/** The nodes on the command's way answered like this, one after the other. */
export function went(...kinds: readonly HopReply['kind'][]): TraceTest {
  return ({ hops }) => hops.length === kinds.length && hops.every(({ reply }, index) => reply.kind === kinds[index])
}

export const isServed: TraceTest = ({ outcome }) => outcome === 'reply'

export function answered(expected: RegExp): TraceTest {
  return ({ hops }) => hops.some(({ reply }) => reply.kind === 'reply' && expected.test(reply.summary))
}

/** A step that is done when a command that begins with the same two words was sent to this node, and went as expected. */
export function sent(id: LessonStepId, at: NodeAddress, command: string, isExpected: TraceTest): LessonStep {
  const isIt = ({ command: typed, hops: [first] }: CommandTrace): boolean =>
    first !== undefined && displayAddress(first.node) === displayAddress(at) && headOf(typed) === headOf(command)
  return { id, at, command, isDone: ({ traces }) => traces.some((trace) => isIt(trace) && isExpected(trace)) }
}

function headOf(command: string): string {
  return command.toLowerCase().split(' ', 2).join(' ')
}

export function importing(id: LessonStepId, { owner, other }: ClusterScene): LessonStep {
  return {
    id,
    at: other,
    command: `CLUSTER SETSLOT ${KEY_SLOT} IMPORTING ${owner.nodeId}`,
    isDone: ({ topology }) => nodeAt(topology, other)?.importing.some(({ slot }) => slot === KEY_SLOT) === true,
  }
}
