import type { CommandSpec } from '../command.ts'
import { clusterAddslots } from './cluster-addslots.ts'
import { clusterAddslotsrange } from './cluster-addslotsrange.ts'
import { clusterBumpepoch } from './cluster-bumpepoch.ts'
import { clusterCancelslotmigrations } from './cluster-cancelslotmigrations.ts'
import { clusterCountFailureReports } from './cluster-count-failure-reports.ts'
import { clusterCountkeysinslot } from './cluster-countkeysinslot.ts'
import { clusterDelslots } from './cluster-delslots.ts'
import { clusterDelslotsrange } from './cluster-delslotsrange.ts'
import { clusterFailover } from './cluster-failover.ts'
import { clusterFlushslot } from './cluster-flushslot.ts'
import { clusterFlushslots } from './cluster-flushslots.ts'
import { clusterForget } from './cluster-forget.ts'
import { clusterGetkeysinslot } from './cluster-getkeysinslot.ts'
import { clusterGetslotmigrations } from './cluster-getslotmigrations.ts'
import { clusterHelp } from './cluster-help.ts'
import { clusterInfo } from './cluster-info.ts'
import { clusterKeyslot } from './cluster-keyslot.ts'
import { clusterLinks } from './cluster-links.ts'
import { clusterMeet } from './cluster-meet.ts'
import { clusterMigrateslots } from './cluster-migrateslots.ts'
import { clusterMigration } from './cluster-migration.ts'
import { clusterMyid } from './cluster-myid.ts'
import { clusterMyshardid } from './cluster-myshardid.ts'
import { clusterNodes } from './cluster-nodes.ts'
import { clusterReplicas } from './cluster-replicas.ts'
import { clusterReplicate } from './cluster-replicate.ts'
import { clusterReset } from './cluster-reset.ts'
import { clusterSaveconfig } from './cluster-saveconfig.ts'
import { clusterSetConfigEpoch } from './cluster-set-config-epoch.ts'
import { clusterSetslot } from './cluster-setslot.ts'
import { clusterShards } from './cluster-shards.ts'
import { clusterSlaves } from './cluster-slaves.ts'
import { clusterSlotStats } from './cluster-slot-stats.ts'
import { clusterSlots } from './cluster-slots.ts'
import { clusterSyncslots } from './cluster-syncslots.ts'
import { clusterDoc } from './helpers/in-cluster.ts'

export const cluster: CommandSpec = {
  name: 'cluster',
  arity: -2,
  flags: [],
  acl: [],
  doc: clusterDoc('Looks at and changes the cluster.', '3.0.0', '', 'Depends on the subcommand'),
  subcommands: [
    clusterAddslots,
    clusterAddslotsrange,
    clusterBumpepoch,
    clusterCountFailureReports,
    clusterCountkeysinslot,
    clusterDelslots,
    clusterDelslotsrange,
    clusterFailover,
    clusterFlushslot,
    clusterFlushslots,
    clusterForget,
    clusterGetkeysinslot,
    clusterHelp,
    clusterInfo,
    clusterKeyslot,
    clusterLinks,
    clusterMeet,
    clusterMyid,
    clusterMyshardid,
    clusterNodes,
    clusterReplicas,
    clusterReplicate,
    clusterReset,
    clusterSaveconfig,
    clusterSetConfigEpoch,
    clusterSetslot,
    clusterShards,
    clusterSlaves,
    clusterSlotStats,
    clusterSlots,
    // Which of these are available depends on `atomic-slot-migration`.
    clusterCancelslotmigrations,
    clusterGetslotmigrations,
    clusterMigrateslots,
    clusterMigration,
    clusterSyncslots,
  ],
}
