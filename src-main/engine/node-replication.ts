import type { Bytes } from '../shared/bytes.ts'
import { replicationPortOf } from './config/own-ports.ts'
import { emptyDatabasesOf } from './node-keyspace.ts'
import type { NodeServices } from './node-services.ts'
import { snapshotFacts } from './node-snapshots.ts'
import { backgroundSavesOf } from './persistence/background-saves.ts'
import type { ReplicationRole } from './replication/replication-deps.ts'
import { Replication } from './replication/replication.ts'

/** The line of nodes.conf for a node that is itself a replica. More flags may follow, such as `nofailover`. */
const OWN_REPLICA_LINE = / myself,slave[ ,]/

/** What replication needs besides {@link NodeServices}. */
interface StreamWires {
  /** Runs a command of the primary's stream. */
  applyFromPrimary(dbIndex: number, args: readonly Bytes[]): string | undefined
  whyUnknown(args: readonly Bytes[]): string | undefined
}

/** The node's replication, connected to what it affects: clients, databases and the append-only file. */
export function replicationOf(node: NodeServices, { applyFromPrimary, whyUnknown }: StreamWires): Replication {
  const { clock, config, databases, disk, random, scripting, snapshots } = node
  return new Replication({
    clock,
    random,
    config,
    databases,
    disk,
    snapshots,
    applyFromPrimary,
    whyUnknown,
    functions: scripting.functions,
    traffic: node.stats,
    saves: backgroundSavesOf(() => node.persistence, config),
    log: (level, message) => node.log(level, message),
    ownPort: () => replicationPortOf(config),
    snapshotFacts: () => snapshotFacts(node),
    syncMark: () => node.appendOnlyFile.syncMark(),
    putOff: (run) => scripting.putOff(run),
    onRoleChange: (role) => changeRole(node, role),
    holdWrites: (isHeld) =>
      isHeld ? node.clientPause.start('write', Infinity, 'failover') : node.clientPause.end('failover'),
    onDatasetReplaced: () => takeReplacedDataset(node),
    soon: (run) => node.surroundings.soon(run),
    emptyDatabases: () => emptyDatabasesOf(node),
    describeCommand: (request) => node.commands.describe(request),
    nextClientId: () => node.clients.nextId(),
    connect: node.surroundings.dialler(node.tls.dialler('tls-replication')),
  })
}

/** Whether a node will start as a replica, according to its configuration or, in a cluster, to nodes.conf. */
export function startsAsReplica({ config, disk }: NodeServices): boolean {
  if (!config.boolean('cluster-enabled')) return config.get('replicaof') !== ''
  return OWN_REPLICA_LINE.test(disk.read(config.get('cluster-config-file')) ?? '')
}

/** Follows the primary that `replicaof` names. In a cluster, nodes.conf says which one to follow instead. */
export function followConfiguredPrimary({ cluster, config, replication }: NodeServices): void {
  if (cluster !== undefined) return
  const [host, port] = config.get('replicaof').split(' ')
  if (host !== undefined && port !== undefined) replication.becomeReplicaOf(host, Number(port))
}

function changeRole(node: NodeServices, role: ReplicationRole): void {
  node.log('notice', `This node is now a ${role}`)
  if (role === 'replica') node.blockedClients.disconnectAll()
}

/** A full resync replaced every key: transactions with watched keys must fail (replicationEmptyDbCallback), and the append-only file starts anew. */
function takeReplacedDataset(node: NodeServices): void {
  node.slotMigrations.failAll('A new dataset was loaded')
  node.appendOnlyFile.restart()
  for (const index of node.databases.keys()) node.watchedKeys.flushed(index, () => true)
  node.tracking.flushing(() => undefined)
}
