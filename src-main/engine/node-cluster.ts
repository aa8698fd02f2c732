import { resolve } from 'node:path'
import { ClusterRuntime } from './bus/cluster-runtime.ts'
import type { BusTls } from './bus/links.ts'
import { bindAddresses } from './client/bind-addresses.ts'
import { type ClusterConfig, defaultClusterConfig } from './cluster/config.ts'
import type { NodeEffect, ObserverEffect } from './cluster/effects.ts'
import { redirectText } from './cluster/redirect-reply.ts'
import { routeBlocked } from './cluster/route.ts'
import type { ClusterEvent } from './cluster/events.ts'
import { openCluster } from './cluster/open-cluster.ts'
import { ConfigError } from './config/config-error.ts'
import type { Config } from './config/config.ts'
import { keySlot } from '../shared/key-slot.ts'
import type { NodeServices } from './node-services.ts'
import { lockFile, type Unlock } from './ports/socket-lock.ts'

/** The directives that the cluster core uses. A change to any of them takes effect at once. */
const CLUSTER_DIRECTIVES = [
  'cluster-node-timeout',
  'cluster-require-full-coverage',
  'cluster-allow-reads-when-down',
  'cluster-allow-pubsubshard-when-down',
  'cluster-allow-replica-migration',
  'cluster-migration-barrier',
  'cluster-replica-validity-factor',
  'cluster-replica-no-failover',
  'repl-ping-replica-period',
  'cluster-preferred-endpoint-type',
  'cluster-announce-ip',
  'cluster-announce-port',
  'cluster-announce-bus-port',
  'cluster-announce-hostname',
  'cluster-announce-human-nodename',
  'cluster-announce-tls-port',
  'port',
  'tls-port',
  'tls-cluster',
  'tls-replication',
] as const

/** The settings of the two client ports. First comes the one of the same kind as the bus. */
function portNamesOf(config: Config): readonly [first: string, second: string] {
  return config.boolean('tls-cluster') ? ['tls-port', 'port'] : ['port', 'tls-port']
}

/** The bus port: `cluster-port`, or the first client port plus 10000 (clusterInit). @throws ConfigError if the node only has the second */
function busPortOf(config: Config): number {
  const [first, second] = portNamesOf(config)
  if (config.integer(first) === 0 && config.integer(second) !== 0 && config.integer('cluster-port') === 0) {
    throw new ConfigError(
      `With tls-cluster ${config.get('tls-cluster')}, other nodes know this one by its ${first}, which is 0. Set ${first}, or change tls-cluster.`,
    )
  }
  return config.integer('cluster-port') || config.integer(first) + 10000
}

/** @param busPort as at the start: the bus doesn't move with the client port */
function clusterConfigOf(config: Config, busPort: number): ClusterConfig {
  const [first, second] = portNamesOf(config)
  return {
    ...defaultClusterConfig(config.integer(first), busPort),
    secondPort: config.integer(`cluster-announce-${second}`) || config.integer(second),
    isTls: config.boolean('tls-cluster'),
    isReplicationTls: config.boolean('tls-replication'),
    nodeTimeoutMs: config.integer('cluster-node-timeout'),
    requireFullCoverage: config.boolean('cluster-require-full-coverage'),
    allowReadsWhenDown: config.boolean('cluster-allow-reads-when-down'),
    allowPubsubshardWhenDown: config.boolean('cluster-allow-pubsubshard-when-down'),
    allowReplicaMigration: config.boolean('cluster-allow-replica-migration'),
    migrationBarrier: config.integer('cluster-migration-barrier'),
    replicaValidityFactor: config.integer('cluster-replica-validity-factor'),
    replicaNoFailover: config.boolean('cluster-replica-no-failover'),
    replPingReplicaPeriodSeconds: config.integer('repl-ping-replica-period'),
    preferredEndpointType: config.get('cluster-preferred-endpoint-type') as ClusterConfig['preferredEndpointType'],
    announceIp: config.get('cluster-announce-ip'),
    announcePort: config.integer(`cluster-announce-${first}`),
    announceBusPort: config.integer('cluster-announce-bus-port'),
    announceHostname: config.get('cluster-announce-hostname'),
    announceNodename: config.get('cluster-announce-human-nodename'),
    spreadsForget: true,
  }
}

/**
 * Locks nodes.conf for this node. Two nodes with the same file would keep overwriting it (clusterLockConfig).
 * @throws ConfigError if another node has locked it.
 */
export async function lockClusterConfig(config: Config): Promise<Unlock> {
  const file = config.get('cluster-config-file')
  const unlock = await lockFile(resolve(config.get('dir'), file))
  if (unlock !== undefined) return unlock
  throw new ConfigError(
    `Sorry, the cluster configuration file ${file} is already used by a different Redis Cluster node. Please make sure that different nodes use different cluster configuration files.`,
  )
}

/** Effects that change our dataset or fetch another one. They wait until ours was loaded from disk. */
const WAITS_FOR_DATASET: ReadonlySet<string> = new Set([
  'replicate-from',
  'stop-replication',
  'flush-all-keys',
  'delete-keys-in-slot',
])

/** The cluster side of a node that already answers its peers. */
export interface OpenedCluster {
  readonly cluster: ClusterRuntime
  /** Call this once the dataset is loaded. From then on, the node also acts on its own. */
  begin(): void
}

/**
 * Opens the cluster side of a node: reads nodes.conf, listens on the bus, and follows changes of the configuration.
 * @throws ConfigError if nodes.conf is damaged beyond what Redis repairs. Rejects with the system's error if the bus port can't be opened.
 */
export async function openClusterSide(opts: {
  node: NodeServices
  onFatal: (reason: string) => void
  onEvent: (event: ClusterEvent) => void
}): Promise<OpenedCluster> {
  const { node } = opts
  const { config, clock, random, disk } = node
  const configFile = config.get('cluster-config-file')
  const busPort = busPortOf(config)
  const opened = openCluster(
    { config: clusterConfigOf(config, busPort), facts: factsOf(node), conf: disk.read(configFile) },
    { nowMs: clock.nowMs(), random },
  )
  if (!opened.ok)
    throw new ConfigError(`Unrecoverable error: corrupted cluster config file ${configFile}: ${opened.problem}`)
  let held: (NodeEffect | ObserverEffect)[] | undefined = []
  const cluster = new ClusterRuntime({
    core: opened.core,
    clock,
    random,
    disk,
    configFile,
    bindHost: bindAddresses(config.get('bind'))[0]?.host ?? '127.0.0.1',
    busPort,
    tls: busTlsOf(node),
    surroundings: node.surroundings,
    sendBufferLimitBytes: config.memoryBytes('cluster-link-sendbuf-limit'),
    apply: (effect) => {
      if (held !== undefined && WAITS_FOR_DATASET.has(effect.kind)) held.push(effect)
      else carryOut(node, effect, opts.onEvent)
    },
    onFatal: opts.onFatal,
    soon: (run) => node.surroundings.soon(run),
  })
  await cluster.listen()
  cluster.apply(opened.first)
  for (const warning of opened.warnings) node.log('warning', warning)
  for (const directive of CLUSTER_DIRECTIVES)
    config.onChange(directive, () => cluster.configure(clusterConfigOf(config, busPort)))
  config.onChange('cluster-link-sendbuf-limit', () =>
    cluster.setSendBufferLimit(config.memoryBytes('cluster-link-sendbuf-limit')),
  )
  node.log('notice', `Node id ${cluster.core.myself.id}, cluster bus on port ${busPort}`)
  return {
    cluster,
    begin() {
      const waiting = held ?? []
      held = undefined
      for (const effect of waiting) carryOut(node, effect, opts.onEvent)
      cluster.startCron()
      cluster.step({ kind: 'data-loaded' })
    },
  }
}

function busTlsOf(node: NodeServices): BusTls {
  return {
    isOn: () => node.config.boolean('tls-cluster'),
    options: () => node.tls.forBus,
    dial: node.tls.dialler('tls-cluster'),
    onRefused: (reason) => node.log('verbose', `Error accepting cluster node connection: ${reason}`),
  }
}

function factsOf(node: NodeServices): Parameters<typeof openCluster>[0]['facts'] {
  const db = node.databases[0]!
  return {
    replicationOffset: () => node.replication.dataOffset,
    primarySilenceMs: () => node.replication.dataAgeMs,
    dataFlaw: () => node.replication.dataFlaw,
    countKeysInSlot: (slot) => db.slots.countIn(slot),
    keyCount: () => db.size,
    hasSubscribers: (sharded) =>
      node.pubsub.channelCount(sharded ? 'shard' : 'channel') > 0 || (!sharded && node.pubsub.patternCount > 0),
  }
}

/** Applies an effect of the cluster core to the rest of the node. Effects must come in the order in which the core gave them. */
function carryOut(
  node: NodeServices,
  effect: NodeEffect | ObserverEffect,
  onEvent: (event: ClusterEvent) => void,
): void {
  switch (effect.kind) {
    case 'replicate-from':
      return node.replication.becomeReplicaOf(effect.host, effect.port)
    case 'stop-replication':
      return node.replication.becomePrimary()
    case 'flush-all-keys':
      return node.tracking.flushing(() => void node.databases[0]!.clear())
    case 'delete-keys-in-slot':
      return deleteSlot(node, effect.slot)
    case 'unsubscribe-slots':
      return dropShardChannels(node, new Set(effect.slots))
    case 'pause-writes':
      node.replication.isPaused = true
      return node.clientPause.start('write', effect.untilMs - node.clock.nowMs(), 'failover')
    case 'resume-writes':
      node.replication.isPaused = false
      return node.clientPause.end('failover')
    case 'publish':
      return void node.pubsub.publish(effect.sharded ? 'shard' : 'channel', effect.channel, effect.message)
    case 'log':
      return node.log(effect.level, effect.message)
    case 'event':
      return onEvent(effect.event)
    case 'slot-map-changed':
      node.slotMigrations.ownershipChanged()
      return refuseBlockedElsewhere(node)
    case 'state-changed':
      return refuseBlockedElsewhere(node)
  }
}

/** Redirects blocked clients that wait for keys whose slots are now served elsewhere. */
function refuseBlockedElsewhere({ blockedClients, cluster, commands }: NodeServices): void {
  if (cluster === undefined || blockedClients.isEmpty) return
  const { core } = cluster
  blockedClients.refuseWhere((client, firstKey) => {
    const isWrite = commands.get(client.lastCommand)?.flags.includes('write') !== false
    const redirection = routeBlocked(core, keySlot(firstKey), { isReadonlyClient: client.isReadonlyMode, isWrite })
    return redirection && redirectText(core.config, redirection, client.isTls)
  })
}

/** Deletes the keys of a slot that another node now owns. Replicas get a DEL for each key (delKeysInSlot). */
function deleteSlot(node: NodeServices, slot: number): void {
  const keys = [...node.databases[0]!.slots.keysIn(slot)]
  node.databases[0]!.clearSlot(slot)
  for (const key of keys) node.propagate(0, ['DEL', key])
}

function dropShardChannels(node: NodeServices, slots: ReadonlySet<number>): void {
  node.pubsub.dropShardChannels((channel) => !slots.has(keySlot(channel)))
}
