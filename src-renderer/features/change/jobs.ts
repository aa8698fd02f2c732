import type { NodeAddress } from '../../../src-main/contract/model.ts'
import type { ChangePreview } from '../../../src-main/contract/trib.ts'
import { plan } from '../actions/action-plans.ts'
import type { Action, Scene, WantedChange } from '../actions/action.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'

/* Jobs for a whole cluster: creating it, and bringing keys in or out. */

/** With fewer, no majority is left to replace a failed one. */
const MIN_PRIMARIES = 3

/** Whether this is a server in cluster mode that has met nobody and has no slots. */
export function isBlank({ topology }: Scene): boolean {
  return topology.nodes.length === 1 && topology.shards.every(({ slotCount }) => slotCount === 0)
}

/** The server that the page shows comes first. A sandbox knows the others. */
export function create({ topology, sandbox }: Scene): Action {
  const others = (sandbox?.nodes ?? []).filter(
    ({ port, status }) => status === 'running' && port !== topology.nodes[0]?.port,
  )
  return { name: 'create', act: plan(createOf([...topology.nodes, ...others])) }
}

/** Each primary gets a replica if that leaves enough primaries. */
export function createOf(nodes: readonly NodeAddress[]): WantedChange {
  return {
    kind: 'create',
    nodes: nodes.map(({ host, port }) => ({ host, port })),
    replicas: nodes.length >= 2 * MIN_PRIMARIES ? 1 : 0,
  }
}

/** Their dialogs ask for the server or the folder. */
export const KEY_JOBS: readonly Action[] = [
  { name: 'backup', act: plan({ kind: 'backup', folder: '' }) },
  { name: 'restore', act: plan({ kind: 'restore', folder: '' }) },
  { name: 'import', act: plan({ kind: 'import', source: { host: '', port: 0 }, way: 'live' }) },
]

/** What the user still has to say before there can be a plan. */
export function missingChoice(wanted: WantedChange): 'nodes' | 'source' | 'folder' | undefined {
  if (wanted.kind === 'create') return wanted.nodes.length < 2 ? 'nodes' : undefined
  if (wanted.kind === 'import') return wanted.source.host === '' ? 'source' : undefined
  return 'folder' in wanted && wanted.folder === '' ? 'folder' : undefined
}

/** A name for a backup's folder that every file system takes, with the local time. */
export function backupName(clusterName: string, at: Date): string {
  const time = new Date(at.getTime() - at.getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 19)
    .replace('T', '-')
    .replaceAll(':', '')
  return [...(clusterName.slice(0, 40).match(/[\p{L}\p{M}\p{N}]+/gu) ?? []), time].join('-')
}

export interface PlannedShard {
  readonly slotRanges: readonly SlotRange[]
  readonly primary: string
  readonly replicas: readonly string[]
  /** Whether one of its replicas is left when the primary's machine fails. */
  readonly outlivesHost: boolean
}

/** The shards of a new cluster, in the order of their slots. */
export function plannedShards(layout: NonNullable<ChangePreview['layout']>): PlannedShard[] {
  const hostOf = (address: string): string => address.slice(0, address.lastIndexOf(':'))
  const byPrimary = Map.groupBy(layout, ({ primaryId }) => primaryId)
  const shards = layout
    .filter(({ role }) => role === 'primary')
    .map(({ nodeId, address, slotRanges }): PlannedShard => {
      const replicas = (byPrimary.get(nodeId) ?? []).map((replica) => replica.address)
      return {
        slotRanges,
        primary: address,
        replicas,
        outlivesHost: replicas.some((replica) => hostOf(replica) !== hostOf(address)),
      }
    })
  return shards.sort((a, b) => (a.slotRanges[0]?.[0] ?? 0) - (b.slotRanges[0]?.[0] ?? 0))
}
