import type { Rule } from '../../rule.ts'
import { chainedReplica } from './chained-replica.ts'
import { clusterDown } from './cluster-down.ts'
import { clusterNotCreated } from './cluster-not-created.ts'
import { corruptNodesConf } from './corrupt-nodes-conf.ts'
import { flagsItself } from './flags-itself.ts'
import { emptySuccessor } from './empty-successor.ts'
import { failoverRunning } from './failover-running.ts'
import { mergedClusters } from './merged-clusters.ts'
import { noMajority } from './no-majority.ts'
import { noReplica } from './no-replica.ts'
import { noSlots } from './no-slots.ts'
import { nodeDown } from './node-down.ts'
import { nodeUnreachable } from './node-unreachable.ts'
import { orphanedReplica } from './orphaned-replica.ts'
import { primaryDown } from './primary-down.ts'
import { reshardRunning } from './reshard-running.ts'
import { slotConflict } from './slot-conflict.ts'
import { slotsOpen } from './slots-open.ts'
import { slotsUncovered } from './slots-uncovered.ts'
import { slotsUneven } from './slots-uneven.ts'
import { staleReplica } from './stale-replica.ts'
import { tooFewPrimaries } from './too-few-primaries.ts'
import { viewsDiffer } from './views-differ.ts'

export const CLUSTER_RULES: readonly Rule[] = [
  mergedClusters,
  corruptNodesConf,
  flagsItself,
  slotConflict,
  noMajority,
  staleReplica,
  orphanedReplica,
  primaryDown,
  slotsUncovered,
  clusterNotCreated,
  chainedReplica,
  clusterDown,
  nodeDown,
  nodeUnreachable,
  slotsOpen,
  viewsDiffer,
  emptySuccessor,
  noReplica,
  tooFewPrimaries,
  noSlots,
  slotsUneven,
  reshardRunning,
  failoverRunning,
]
