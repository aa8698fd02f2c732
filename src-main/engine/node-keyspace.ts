import type { Bytes } from '../shared/bytes.ts'
import type { Propagation } from './dispatch/propagation.ts'
import { keepAccount } from './keyspace/database-memory.ts'
import { followEncodingConfig } from './keyspace/encoding-config.ts'
import type { EventClass } from './keyspace/event-class.ts'
import { Keyspace } from './keyspace/keyspace.ts'
import type { KeyspaceObserver } from './keyspace/keyspace-observer.ts'
import type { NodeServices } from './node-services.ts'

/** Publishes a keyspace event. */
export type PublishEvent = (dbIndex: number, kind: EventClass, event: string, key: Bytes) => void

/** For databases that are not served: no keys expire there, and nobody watches them. */
const UNOBSERVED = { expired: () => undefined, changed: () => undefined }

/** Creates the node's databases. In cluster mode there is only one. */
export function databasesOf(node: NodeServices, propagation: Propagation, publish: PublishEvent): Keyspace[] {
  const count = node.config.boolean('cluster-enabled') ? 1 : node.config.integer('databases')
  const databases = Array.from(
    { length: count },
    (_, index) => new Keyspace(node.datasetClock, keyspaceObserver(index, node, propagation, publish)),
  )
  followEncodingConfig(node.config, databases)
  return databases
}

/** Creates as many empty databases as the node has, for data that is not served yet. Once it is, eviction needs its sizes and uses. */
export function emptyDatabasesOf({ clock, databases }: Pick<NodeServices, 'clock' | 'databases'>): Keyspace[] {
  return databases.map((served) => {
    const empty = new Keyspace(clock, UNOBSERVED, served.encodingLimits)
    keepAccount(empty, served.account !== undefined)
    empty.uses.trackLike(served.uses)
    return empty
  })
}

/** Passes on what happens in a database to snapshots, replicas, and clients that watch, track or wait for keys. */
function keyspaceObserver(
  dbIndex: number,
  node: NodeServices,
  propagation: Propagation,
  publish: PublishEvent,
): KeyspaceObserver {
  const { stats, tracking, watchedKeys } = node
  /** Propagates a removal by expiry. It doesn't count as a change by the command that found the key, which may fail or only read. */
  const expiredOf = (command: readonly Bytes[]): void => {
    propagation.dirty--
    propagation.add(dbIndex, command)
  }
  return {
    beforeWrite: (slot) => {
      node.snapshots.beforeWrite(dbIndex, slot)
      if (node.slotMigrations.isActive) node.slotMigrations.beforeWrite(slot)
    },
    event: (kind, event, key) => publish(dbIndex, kind, event, key),
    expired: (key) => {
      stats.expiredKeys++
      if (tracking.isActive) tracking.expired(key)
      expiredOf(['DEL', key])
    },
    fieldsExpired: (key, fields) => {
      stats.expiredFields += fields.length
      expiredOf(['HDEL', key, ...fields])
    },
    changed: (key) => {
      propagation.dirty++
      if (!watchedKeys.isEmpty) watchedKeys.touched(dbIndex, key)
      if (tracking.isActive) tracking.changed(key)
      if (!node.blockedClients.isEmpty) node.blockedClients.touched(dbIndex, key)
    },
    noted: () => void propagation.dirty++,
  }
}
