import { ConnectFailure } from '../../client/connect-failure.ts'
import { callsIn, infoFields } from '../../client/replies/info.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import type { ToolRun } from './tool.ts'
import { NODES_AT_ONCE, toolNodes, type ToolNodes } from './tool-nodes.ts'

/** What a primary says of its own slots. Other nodes don't know which of them are open. */
interface OwnSlots {
  /** With the config epoch, which alone shows slots that have moved there and back. */
  readonly text: string
  /** Only if a slot is open: how often the node has run MIGRATE, or `unknown` if it doesn't say. */
  readonly migrateCount: number | 'unknown' | undefined
}

/**
 * Primaries are read one after the other, so a key that moves meanwhile may be seen twice or never. Call this before the first is read.
 * @returns what to call after the last, which says whether it has warned
 * @throws ConnectFailure
 */
export async function watchSlots(run: ToolRun, nodes: ToolNodes): Promise<() => Promise<boolean>> {
  if (nodes.layout === undefined) return () => Promise.resolve(false)
  const look = (): Promise<(OwnSlots | undefined)[]> =>
    mapConcurrently(nodes.addresses, NODES_AT_ONCE, (address) => ownSlots(run, address))
  const before = await look()
  return async () => {
    const isSame = (await toolNodes(run)).layout === nodes.layout
    if (isSame && !(await look()).some((after, index) => hasChanged(before[index], after))) return false
    run.problem('Warning: slots moved meanwhile, so keys may be missing or there twice.\n')
    return true
  }
}

/** A slot that an interrupted move has left open is no reason to warn. */
function hasChanged(before: OwnSlots | undefined, after: OwnSlots | undefined): boolean {
  if (before === undefined || after === undefined) return (before ?? after)?.migrateCount !== undefined
  return before.text !== after.text || before.migrateCount !== after.migrateCount || after.migrateCount === 'unknown'
}

/** Undefined if it doesn't say. A node that is gone fails the tool only if it is still to be read. */
async function ownSlots({ client }: ToolRun, address: NodeAddress): Promise<OwnSlots | undefined> {
  try {
    const lines = parseClusterNodes(replyBytes(await client.sendTo(address, ['CLUSTER', 'NODES'])) ?? '')
    const own = lines.find(({ flags }) => flags.has('myself'))
    if (own === undefined) return undefined
    const { slotRanges, configEpoch, migrating, importing } = own
    const text = JSON.stringify([slotRanges, configEpoch, migrating, importing])
    if (migrating.length + importing.length === 0) return { text, migrateCount: undefined }
    const stats = await client.sendTo(address, ['INFO', 'commandstats'])
    return {
      text,
      migrateCount: stats.type === 'error' ? 'unknown' : callsIn(infoFields(stats).get('cmdstat_migrate')),
    }
  } catch (error) {
    if (error instanceof ConnectFailure) return undefined
    throw error
  }
}
