import { loadOther } from '../cluster-view.ts'
import type { Step } from '../plan/step.ts'
import { plannedNode } from './cluster-plan-view.ts'
import type { OperationContext } from './operation-context.ts'

const SENDS_KEYS: ReadonlySet<Step['do']> = new Set([
  'move-slots',
  'gather-keys',
  'import-keys',
  'import-live',
  'import-cluster',
  'restore-keys',
])
/** The first answer counts, so that a node that hangs holds nothing up. */
const ASKED_PRIMARIES = 3

/** Adds the replicas that have joined since the plan was made. They can take over, so every check for a failover must know them. */
export async function addLateReplicas(
  steps: readonly Step[],
  { nodes, access }: Pick<OperationContext, 'nodes' | 'access'>,
): Promise<void> {
  if (!steps.some((step) => SENDS_KEYS.has(step.do))) return
  const shardIds = new Map(nodes.members.map(({ nodeId, primaryId = nodeId }) => [nodeId, primaryId]))
  const asked = nodes.primaryIds.slice(0, ASKED_PRIMARIES).map(async (nodeId) => {
    const node = await nodes.get(nodeId)
    const { lines } = await node.view()
    if (lines.length === 1) throw new Error(`${node.name} knows no other node`)
    return { from: node.address, lines }
  })
  // If none answers, the preflight says why.
  const gossip = await Promise.any(asked).catch(() => undefined)
  if (gossip === undefined) return
  // Gossip may still call a new replica a primary, so each is asked itself.
  const strangers = gossip.lines.filter(({ nodeId, slotRanges }) => !shardIds.has(nodeId) && slotRanges.length === 0)
  for (const found of await Promise.all(strangers.map((line) => loadOther(line, gossip.from, access)))) {
    if (!('node' in found)) continue
    found.node.close()
    const primaryId = shardIds.get(found.myself.primaryId ?? '')
    if (primaryId !== undefined) nodes.add({ ...plannedNode(found), primaryId })
  }
}
