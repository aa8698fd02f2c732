import type { Step } from '../plan/step.ts'
import type { NodePool } from './node-pool.ts'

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
export async function addLateReplicas(steps: readonly Step[], nodes: NodePool): Promise<void> {
  if (!steps.some((step) => SENDS_KEYS.has(step.do))) return
  await observeLateReplicas(nodes)
  nodes.admitLateReplicas()
}

/** Finds them by gossip. One that has taken over already can't be told from any other new primary. */
export async function observeLateReplicas(nodes: NodePool): Promise<void> {
  const asked = nodes.primaryIds.slice(0, ASKED_PRIMARIES).map(async (nodeId) => {
    const node = await nodes.get(nodeId)
    const { lines } = await node.view()
    if (lines.length === 1) throw new Error(`${node.name} knows no other node`)
    return { from: node.address, lines }
  })
  // If none answers, whatever needs them next says why.
  const gossip = await Promise.any(asked).catch(() => undefined)
  if (gossip === undefined) return
  // Gossip may still call a new replica a primary, so each is asked itself.
  const slotless = gossip.lines.filter(({ slotRanges }) => slotRanges.length === 0)
  await Promise.all(slotless.map((line) => nodes.observe(line, gossip.from)))
}
