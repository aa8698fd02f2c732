import { CLUSTER_FILE } from '../node-files.ts'
import { untilAgreed } from './agreement.ts'
import { formCluster } from './formation.ts'
import type { SandboxMode } from './mode.ts'

/** Redis Cluster: primaries that share the slots, with their replicas. */
export const cluster: SandboxMode = {
  // With fewer primaries there is no majority left to replace one that fails.
  masters: { least: 3, most: Infinity, usual: 3 },
  replicas: { least: 0, most: Infinity, usual: 1 },
  sentinels: 0,
  hasBus: true,
  takes: ['nodeTimeoutMs', 'atomicSlotMigration'],
  settings: ({ nodeTimeoutMs }) => [
    ['cluster-enabled', 'yes'],
    ['cluster-config-file', CLUSTER_FILE],
    ['cluster-node-timeout', String(nodeTimeoutMs)],
  ],
  form: (host, nodes, { replicas }, signal) => formCluster(host, nodes, replicas, signal),
  untilReady: untilAgreed,
}
