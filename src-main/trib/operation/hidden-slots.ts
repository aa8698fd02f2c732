import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import type { Finding } from '../event.ts'
import { offeredDialects } from '../mover/atomic/offered-dialect.ts'
import { setSlot, textOrRefuse } from '../mover/slot-commands.ts'
import { inTransaction, servedSlots, type Waiting } from '../node-keys.ts'
import { slotsOf } from '../../shared/slots.ts'
import { countHiddenKeys } from '../preflight/hidden-keys.ts'
import { TribRefusal } from '../refusal.ts'
import { runningImports } from '../running-imports.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { Message } from '../../shared/message.ts'
import { repairMessages } from '../messages/repair.ts'
import { tribMessages } from '../messages/trib.ts'
import type { TribNode } from '../trib-node.ts'

/** A transaction of this many slots holds a server up for about a millisecond. */
const SLOTS_AT_ONCE = 512

/** A primary that has, or may have, keys that no slot's count shows. */
export interface HidingNode extends Pick<LoadedNode, 'node' | 'myself'> {
  readonly hiddenCount: number
  /** The count says nothing then: during an atomic import, DBSIZE leaves hidden keys out, and INFO counts those that arrive. */
  readonly isMigrating: boolean
}

/** Changes nothing. @throws TribRefusal, ConnectFailure */
export async function findHidingNodes(view: ClusterView, context: Waiting): Promise<HidingNode[]> {
  const found = await Promise.all(
    view.loaded
      .filter(({ myself }) => myself.role !== 'replica')
      .map(async ({ node, myself }): Promise<HidingNode[]> => {
        const wasMigrating = await hasActiveMigration(node)
        const hiddenCount = await countHiddenKeys(node, context)
        const isMigrating = wasMigrating || (await hasActiveMigration(node))
        return hiddenCount > 0 || isMigrating ? [{ node, myself, hiddenCount, isMigrating }] : []
      }),
  )
  return found.flat()
}

/** CLUSTER INFO tells users who may not list migrations, but not in which direction keys go. */
async function hasActiveMigration(node: TribNode): Promise<boolean> {
  return Number((await node.view()).info.get('cluster_slot_migration_active_tasks') ?? 0) > 0
}

export function uncountedWords({ name }: TribNode): Message {
  return repairMessages.straysUncounted(name)
}

export function hiddenKeyFindings(hiding: readonly HidingNode[]): Finding[] {
  return hiding
    .filter((one) => !one.isMigrating)
    .map(({ node, hiddenCount }) => ({
      code: 'MULTIPLE_OWNERS',
      level: 'warning',
      sentence: repairMessages.strayKeys(node.name, hiddenCount),
      details: [
        'No client finds them, and the node deletes them when it restarts. It does not say which slots they are of; slotscope trib fix finds out.',
      ],
    }))
}

/**
 * Counts the keys that a node hides of these slots. Each slot is set importing, counted and closed again within one transaction, so no
 * client sees it open, and no crash leaves it so.
 * @returns only slots with keys
 * @throws TribRefusal if the node does not allow that; ConnectFailure
 */
export async function countBySettingImporting(
  hiding: HidingNode,
  slots: readonly number[],
): Promise<Map<number, number>> {
  const { node } = hiding
  if (!(await opensSlotsInTransactions(node))) throw cannotLook(hiding)
  const counts = new Map<number, number>()
  for (let at = 0; at < slots.length; at += SLOTS_AT_ONCE) {
    const [{ myself }, imports] = await Promise.all([node.view(), runningImports(node)])
    const skipped = new Set([...servedSlots(myself), ...imports.flatMap(({ ranges }) => slotsOf(ranges))])
    const some = slots.slice(at, at + SLOTS_AT_ONCE).filter((slot) => !skipped.has(slot))
    if (some.length === 0) continue
    // Nobody sees whom it imports from, and the node itself is the one primary that it is sure to know.
    const replies = await inTransaction(
      node,
      some.flatMap((slot) => [
        setSlot(slot, ['IMPORTING', myself.nodeId]),
        ['CLUSTER', 'COUNTKEYSINSLOT', String(slot)],
        setSlot(slot, ['STABLE']),
      ]),
    )
    if (replies === undefined) throw cannotLook(hiding)
    for (const [i, slot] of some.entries()) {
      textOrRefuse(replies[3 * i]!, node, `CLUSTER SETSLOT ${slot} IMPORTING`)
      const count = Number(textOrRefuse(replies[3 * i + 1]!, node, 'CLUSTER COUNTKEYSINSLOT'))
      if (count > 0) counts.set(slot, count)
    }
  }
  return counts
}

/** SETSLOT in a transaction ends a Valkey server. Where INFO is forbidden, its commands tell Redis from it. */
async function opensSlotsInTransactions(node: TribNode): Promise<boolean> {
  const { opensSlotsInScripts, redisVersion } = await serverFacts(node)
  const isRedis = redisVersion === undefined ? (await offeredDialects(node)).has('redis') : opensSlotsInScripts
  // Without the right to MULTI, the commands would run one by one.
  return isRedis && (await inTransaction(node, [])) !== undefined
}

function cannotLook({ node, hiddenCount, isMigrating }: HidingNode): TribRefusal {
  if (isMigrating) return new TribRefusal('NEEDS_FIX', [tribMessages.error(uncountedWords(node))])
  return new TribRefusal('NEEDS_FIX', [repairMessages.straySlotsUnknown(node.name, hiddenCount)])
}
