import type { NodeAddress } from '../../shared/address.ts'
import { refuseUnfitFolder } from '../backup/backup-shelf.ts'
import type { ChangeRequest } from './change.ts'
import type { LoadMeasure } from '../operation/slot-loads.ts'
import type { SlotRange } from '../../shared/slots.ts'
import type { FailoverStep } from '../plan/step.ts'
import { addNode } from '../subcommands/add-node.ts'
import { backup } from '../subcommands/backup.ts'
import { createCluster } from '../subcommands/create.ts'
import { delNode } from '../subcommands/del-node.ts'
import { failOver } from '../subcommands/failover.ts'
import { fix } from '../subcommands/fix.ts'
import { forgetNode } from '../subcommands/forget.ts'
import { grow } from '../subcommands/grow.ts'
import { importLiveFrom } from '../subcommands/import-live.ts'
import { importKeysFrom } from '../subcommands/import.ts'
import { rebalance } from '../subcommands/rebalance.ts'
import { replicateNode } from '../subcommands/replicate.ts'
import { reshard } from '../subcommands/reshard.ts'
import { restartNodes } from '../subcommands/restart.ts'
import { restore } from '../subcommands/restore.ts'
import { shrink } from '../subcommands/shrink.ts'
import { spread } from '../subcommands/spread.ts'

/** What the user wants changed in a cluster, as plain data. Nodes are named by id, the beginning of an id, or host:port. */
export type WantedChange =
  | { readonly kind: 'reshard'; readonly slotCount: number; readonly to: string; readonly from: readonly string[] }
  /** These slots, whoever serves them. */
  | { readonly kind: 'move-slots'; readonly ranges: readonly SlotRange[]; readonly to: string }
  | {
      readonly kind: 'rebalance'
      readonly by?: 'slots' | LoadMeasure | undefined
      readonly thresholdPercent?: number | undefined
      readonly useEmptyPrimaries?: boolean | undefined
      readonly weights?: readonly string[] | undefined
    }
  | {
      readonly kind: 'add-node'
      readonly host: string
      readonly port: number
      readonly asReplica?: boolean | undefined
      readonly primaryId?: string | undefined
    }
  | {
      readonly kind: 'del-node'
      readonly nodeId: string
      readonly drain?: boolean | undefined
      readonly shutdown?: boolean | undefined
    }
  /** Nodes that run and are empty join, take their share of the slots, and get `replicas` replicas each. */
  | { readonly kind: 'grow'; readonly nodes: readonly NodeAddress[]; readonly replicas: number }
  /** These nodes give their slots to the others and leave. */
  | { readonly kind: 'shrink'; readonly nodeIds: readonly string[]; readonly shutdown?: boolean | undefined }
  | { readonly kind: 'replicate'; readonly nodeId: string; readonly primaryId: string }
  | { readonly kind: 'forget'; readonly nodeId: string }
  | {
      readonly kind: 'failover'
      readonly nodeId: string
      readonly mode: FailoverStep['mode']
      readonly onlyIfDown?: boolean | undefined
    }
  /** All nodes, one after the other, while the cluster goes on serving. */
  | { readonly kind: 'restart' }
  /** `hosts` and `zones` give a name by node id, host:port or host. */
  | {
      readonly kind: 'spread'
      readonly hosts?: Readonly<Record<string, string>> | undefined
      readonly zones?: Readonly<Record<string, string>> | undefined
    }
  /** With `givesUpLost`, the slots of primaries that don't answer are given to others, without their keys. Nodes that have moved are looked for at `nodes`. */
  | {
      readonly kind: 'fix'
      readonly givesUpLost?: boolean | undefined
      readonly nodes?: readonly NodeAddress[] | undefined
    }
  /** Nodes that run and are empty become a cluster, with `replicas` replicas for each primary. */
  | { readonly kind: 'create'; readonly nodes: readonly NodeAddress[]; readonly replicas: number }
  | WantedImport
  | { readonly kind: 'backup'; readonly folder: string }
  | {
      readonly kind: 'restore'
      readonly folder: string
      readonly replace?: boolean | undefined
      readonly renewsTtl?: boolean | undefined
      readonly isPartial?: boolean | undefined
    }

/** Keys of a server or of another cluster. Only a live import can ask a sentinel for that server. */
export interface WantedImport {
  readonly kind: 'import'
  readonly source: NodeAddress
  readonly way: 'live' | 'copy' | 'move'
  readonly db?: number | undefined
  readonly isSentinel?: boolean | undefined
  readonly primaryName?: string | undefined
  /** As SCAN's MATCH takes it. Without one, all keys. */
  readonly pattern?: string | undefined
}

/**
 * Makes the change, or with `isDryRun` only shows what it would do.
 * @throws TribRefusal
 */
export async function makeChange(wanted: WantedChange, request: ChangeRequest): Promise<unknown> {
  switch (wanted.kind) {
    case 'reshard':
      return reshard({ ...request, slotCount: wanted.slotCount, to: wanted.to, from: wanted.from })
    case 'move-slots':
      return reshard({ ...request, ranges: wanted.ranges, to: wanted.to })
    case 'rebalance':
      return rebalance({
        ...request,
        by: wanted.by,
        thresholdPercent: wanted.thresholdPercent,
        useEmptyMasters: wanted.useEmptyPrimaries,
        weights: wanted.weights,
      })
    case 'add-node':
      return addNode({
        ...request,
        newcomer: { host: wanted.host, port: wanted.port },
        asReplica: wanted.asReplica,
        primary: wanted.primaryId,
      })
    case 'del-node':
      return delNode({ ...request, nodeId: wanted.nodeId, drain: wanted.drain, shutdown: wanted.shutdown })
    case 'grow':
      return grow({ ...request, newcomers: wanted.nodes, replicas: wanted.replicas })
    case 'shrink':
      return shrink({ ...request, nodeIds: wanted.nodeIds, shutdown: wanted.shutdown })
    case 'replicate':
      return replicateNode({ ...request, nodeId: wanted.nodeId, primaryId: wanted.primaryId })
    case 'forget':
      return forgetNode({ ...request, nodeId: wanted.nodeId })
    case 'failover':
      return failOver({ ...request, nodeId: wanted.nodeId, mode: wanted.mode, onlyIfDown: wanted.onlyIfDown })
    case 'spread':
      return spread({
        ...request,
        hosts: new Map(Object.entries(wanted.hosts ?? {})),
        zones: new Map(Object.entries(wanted.zones ?? {})),
      })
    case 'restart':
      return restartNodes(request)
    case 'fix':
      return fix({ ...request, withUnreachable: wanted.givesUpLost, lookAt: wanted.nodes })
    case 'create':
      return createCluster({ ...request, nodes: wanted.nodes, replicas: wanted.replicas })
    case 'import':
      return importAsWanted(wanted, request)
    case 'backup':
      refuseUnfitFolder(wanted.folder)
      return backup({ ...request, folder: wanted.folder })
    case 'restore':
      return restore({ ...request, ...wanted })
  }
}

function importAsWanted(
  { source, way, db = 0, isSentinel = false, primaryName, pattern }: WantedImport,
  request: ChangeRequest,
): Promise<unknown> {
  if (way === 'live')
    return importLiveFrom({ ...request, pattern, source: { address: source, isSentinel, name: primaryName, db } })
  return importKeysFrom({ ...request, source, db, pattern, copy: way === 'copy' })
}

/** Whether a change has no plan to keep: `fix` plans each repair on what the one before it left, and a backup only reads. */
export function runsWithoutPlan({ kind }: WantedChange): boolean {
  return kind === 'fix' || kind === 'backup'
}
