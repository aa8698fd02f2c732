import type { LoadedNode } from '../cluster-view.ts'
import { databaseSizes } from '../databases.ts'
import { refuseFormerMember } from '../forgotten-nodes.ts'
import { tribMessages } from '../messages/trib.ts'
import { refuseUnreachable } from '../reach.ts'
import { TribRefusal } from '../refusal.ts'
import { allOrFirstFailure, type TribNode } from '../trib-node.ts'

/**
 * Checks that nodes can join each other and the members of a cluster: each is a different node, knows no others, serves no slots, has no
 * keys, and can be reached by the others.
 * @throws TribRefusal NOT_EMPTY, DUPLICATE_NODE, BAD_ARGUMENT
 */
export async function readNewcomers(
  nodes: readonly TribNode[],
  members: readonly LoadedNode[] = [],
): Promise<LoadedNode[]> {
  const newcomers = await allOrFirstFailure(nodes.map(readNewcomer))
  const nameById = new Map<string, string>()
  for (const { myself, node } of newcomers) {
    const twin = nameById.get(myself.nodeId)
    if (twin !== undefined)
      throw new TribRefusal('DUPLICATE_NODE', [tribMessages.sameNode(twin, node.name, myself.nodeId)])
    nameById.set(myself.nodeId, node.name)
  }
  const knownIds = new Set(members.flatMap(({ lines }) => lines.map(({ nodeId }) => nodeId)))
  await allOrFirstFailure(newcomers.filter(({ myself }) => !knownIds.has(myself.nodeId)).map(refuseFormerMember))
  await refuseUnreachable([...members, ...newcomers])
  return newcomers
}

async function readNewcomer(node: TribNode): Promise<LoadedNode> {
  const [view, sizes] = await Promise.all([node.view(), databaseSizes(node)])
  const database = sizes[0]?.database ?? 0
  if (view.lines.length > 1 || sizes.length > 0)
    throw new TribRefusal('NOT_EMPTY', [tribMessages.nodeNotEmpty(node.name, database)])
  if (view.myself.slotRanges.length > 0) throw new TribRefusal('NOT_EMPTY', [tribMessages.nodeServesSlots(node.name)])
  return { node, ...view }
}
