import { ConnectFailure } from '../../client/connect-failure.ts'
import { callsIn, infoFields } from '../../client/replies/info.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import { rangesText } from '../../shared/slots.ts'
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
 * Primaries are read one after the other, so a key that moves meanwhile may be seen twice or never. Call `begin` before the first is
 * read, and `warnIfMoved` after the last.
 */
export class SlotWatch {
  private readonly run: ToolRun
  private readonly nodes: ToolNodes
  private readonly before: readonly (OwnSlots | undefined)[]

  private constructor(run: ToolRun, nodes: ToolNodes, before: readonly (OwnSlots | undefined)[]) {
    this.run = run
    this.nodes = nodes
    this.before = before
  }

  /** Warns if the primaries' keys may not be those that clients see. @throws ConnectFailure */
  static async begin(run: ToolRun, nodes: ToolNodes): Promise<SlotWatch> {
    const watch = new SlotWatch(run, nodes, nodes.layout === undefined ? [] : await ownSlotsOfAll(run, nodes))
    for (const warning of watch.warnings) run.problem(`Warning: ${warning}\n`)
    return watch
  }

  get warnings(): string[] {
    const { unserved = [] } = this.nodes
    return [
      ...(unserved.length === 0
        ? []
        : [`the named node knows no owner of slots ${rangesText(unserved)}, so their keys may be missing.`]),
      ...(this.before.some((own) => own?.migrateCount !== undefined)
        ? ['slots are open, so there may be copies of keys that were changed or deleted. Finish their move first.']
        : []),
    ]
  }

  /** @returns whether it warned @throws ToolFailure, ConnectFailure */
  async warnIfMoved(): Promise<boolean> {
    const { run, nodes, before } = this
    if (nodes.layout === undefined) return false
    const isSame = (await toolNodes(run)).layout === nodes.layout
    if (isSame && !(await ownSlotsOfAll(run, nodes)).some((after, i) => hasChanged(before[i], after))) return false
    run.problem('Warning: slots moved meanwhile, so keys may be missing or there twice.\n')
    return true
  }
}

function ownSlotsOfAll(run: ToolRun, { addresses }: ToolNodes): Promise<(OwnSlots | undefined)[]> {
  return mapConcurrently(addresses, NODES_AT_ONCE, (address) => ownSlots(run, address))
}

/** No key moves in a slot that an interrupted move has left open. */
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
