import { firstLine, type Message } from '../../shared/message.ts'
import { countSlots } from '../../shared/slots.ts'
import type { LoadedNode } from '../cluster-view.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { withoutPrefix } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { earlierEviction } from './eviction-settings.ts'
import { weakerPersistenceWarning } from './persistence.ts'
import { missingLogin } from './weaker-nodes.ts'

/** For a rebalance, whose targets the user has not chosen. Each is named once. @throws ConnectFailure */
export async function newOwnerWarnings(
  { kind, steps }: OperationPlan,
  members: readonly LoadedNode[],
): Promise<Message[]> {
  const nodes = new Map(members.map(({ myself, node }) => [myself.nodeId, node]))
  const byTarget = new Map<TribNode, Message[]>()
  for (const step of kind === 'rebalance' ? steps : []) {
    const [source, target] = step.do === 'move-slots' ? [nodes.get(step.sourceId), nodes.get(step.targetId)] : []
    if (source && target && !byTarget.get(target)?.length) byTarget.set(target, await risksAt(target, source))
  }
  return [...byTarget.values()].flat()
}

/** The primaries at which keys are less safe than at the one with the most slots. @throws ConnectFailure */
export async function weakerPrimaryIds(members: readonly LoadedNode[]): Promise<string[]> {
  const [model, ...others] = members
    .filter(({ myself }) => myself.role === 'primary')
    .sort((a, b) => countSlots(b.myself.slotRanges) - countSlots(a.myself.slotRanges))
  const ids: string[] = []
  for (const { node, myself } of others)
    if ((await risksAt(node, model!.node)).length > 0 || (await weakerPersistenceWarning(model!.node, node)))
      ids.push(myself.nodeId)
  return ids
}

async function risksAt(node: TribNode, owner: TribNode): Promise<Message[]> {
  const eviction = await earlierEviction(node, owner)
  return [eviction && withoutPrefix(firstLine(eviction.parts[0]!)), await missingLogin(node, owner)].filter(
    (text) => text !== undefined,
  )
}
