import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { type ConnectFailure, failureOfDoubt } from '../client/connect-failure.ts'
import { visibleText } from '../shared/quoting/display-text.ts'
import { failedProbe, type NodeProbe } from './node-probe.ts'
import { TOLD, type ToldTrouble, type ServerDoubt } from '../client/node-trouble.ts'
import { mapMessage } from '../shared/message.ts'
import type { ReplicationFacts } from './replication/replication-data.ts'
import { resyncOf } from './replication/resync.ts'
import type { SentinelGroup } from './sentinel/sentinel-data.ts'
import type { Shard, Topology, TopologyNode } from './topology.ts'
import type { PodPlace } from '../shared/kube.ts'

/** Everything learned in one round: one node's view, and what each node says about itself. */
export interface Sightings {
  readonly takenAtMs: number
  readonly kind: Topology['kind']
  readonly viewOf: NodeAddress
  readonly lines: readonly ClusterNodeLine[]
  readonly clusterInfo: ReadonlyMap<string, string>
  readonly probes: ReadonlyMap<string, NodeProbe>
  readonly disputedCount?: number | undefined
  /** Commands that the user may not run, noticed while reading the view. */
  readonly barred?: readonly string[] | undefined
  readonly service?: Topology['service']
  readonly sentinelGroups?: readonly SentinelGroup[] | undefined
  /** By node id. */
  readonly pods?: ReadonlyMap<string, PodPlace | undefined> | undefined
  /** By node id. */
  readonly doubts?: ReadonlyMap<string, ServerDoubt> | undefined
  readonly runIds?: ReadonlyMap<string, string> | undefined
}

/** Builds the topology from one round. Pure: equal sightings give equal topologies. */
export function snapshotOf(sightings: Sightings, shards: readonly Shard[]): Topology {
  const state = sightings.clusterInfo.get('cluster_state')
  const nodes = sightings.lines
    .map((line) => nodeOf(line, sightings))
    .sort((a, b) => (a.host < b.host ? -1 : a.host > b.host ? 1 : a.port - b.port))
  const slotsAssigned = Number(
    numberIn(sightings.clusterInfo, 'cluster_slots_assigned') ??
      shards.reduce((sum, shard) => sum + shard.slotCount, 0),
  )
  return {
    takenAtMs: sightings.takenAtMs,
    kind: sightings.kind,
    state: state === 'ok' || state === 'fail' ? state : 'unknown',
    viewOf: formatAddress(sightings.viewOf),
    currentEpoch: numberIn(sightings.clusterInfo, 'cluster_current_epoch') ?? '0',
    slotsAssigned,
    slotsServed: Math.min(
      Number(numberIn(sightings.clusterInfo, 'cluster_slots_ok') ?? slotsAssigned),
      slotsAssigned - slotsOutOfReach(shards, nodes),
    ),
    disputedCount: sightings.disputedCount,
    barred: barredIn(sightings),
    service: sightings.service,
    sentinelGroups: sightings.sentinelGroups,
    shards,
    nodes,
  }
}

/**
 * Number of slots whose primary neither the asked node nor we can reach. They are not served, although a node that has just started
 * does not flag anyone as failed yet.
 */
function slotsOutOfReach(shards: readonly Shard[], nodes: readonly TopologyNode[]): number {
  const lost = new Set(
    nodes
      .filter(({ health, linkState }) => health === 'unreachable' && linkState === 'disconnected')
      .map(({ nodeId }) => nodeId),
  )
  return shards.reduce((sum, { primaryId, slotCount }) => (lost.has(primaryId) ? sum + slotCount : sum), 0)
}

function barredIn({ barred = [], probes }: Sightings): readonly string[] | undefined {
  const all = new Set([...barred, ...[...probes.values()].flatMap((probe) => probe.barred)])
  return all.size === 0 ? undefined : [...all].sort()
}

/** A field as digits; undefined if it is no number. A 64-bit epoch has at most 20 digits. */
function numberIn(fields: ReadonlyMap<string, string>, name: string): string | undefined {
  const text = fields.get(name)
  return text !== undefined && /^\d{1,20}$/.test(text) ? text : undefined
}

function nodeOf(line: ClusterNodeLine, sightings: Sightings): TopologyNode {
  const doubt = sightings.doubts?.get(line.nodeId)
  const isRefused = doubt === 'other' || doubt === 'stray'
  const probe = isRefused ? failedProbe(failureOfDoubt(doubt, line.address)) : sightings.probes.get(line.nodeId)
  const own = probe?.myself ?? line
  return {
    nodeId: line.nodeId,
    host: visibleText(line.address.host),
    ip: line.ip === undefined ? undefined : visibleText(line.ip),
    port: line.address.port,
    busPort: line.busPort,
    hostname: visibleText(line.hostname),
    pod: probe?.failure?.reason === 'wrong-node' ? undefined : sightings.pods?.get(line.nodeId),
    role: line.role,
    primaryId: line.primaryId,
    ...healthOf(line, probe),
    answers: probe && probe.failure === undefined,
    linkState: line.linkState,
    configEpoch: line.configEpoch,
    migrating: own.migrating,
    importing: own.importing,
    keyCount: probe?.keyCount,
    replicationLagBytes: lagOf(line, sightings.probes),
    replication: replicationOf(line, sightings),
    doubt,
    runId: sightings.runIds?.get(line.nodeId),
    version: probe?.version === undefined ? undefined : visibleText(probe.version),
    server: probe?.server === undefined ? undefined : visibleText(probe.server),
  }
}

type Health = Pick<TopologyNode, 'health' | 'reason' | 'trouble'>

/** What gossip says comes first, then what we found out ourselves. */
function healthOf(line: ClusterNodeLine, probe: NodeProbe | undefined): Health {
  const failure = probe?.failure
  if (line.flags.has('fail')) return failure === undefined ? told('fail', 'failed') : seen('fail', failure)
  if (line.flags.has('fail?')) return failure === undefined ? told('pfail', 'doubted') : seen('pfail', failure)
  if (line.flags.has('o_down')) return failure === undefined ? told('fail', 'down') : seen('fail', failure)
  if (line.flags.has('s_down')) return failure === undefined ? told('pfail', 'suspected') : seen('pfail', failure)
  if (line.flags.has('noaddr')) return told('noaddr', 'no-address')
  if (line.flags.has('handshake')) return told('handshake', 'joining')
  if (failure !== undefined) return seen(failure.reason === 'foreign' ? 'unknown' : 'unreachable', failure)
  if (probe === undefined) return { health: 'unknown', reason: undefined }
  if (probe.primaryLink === 'down') return told('ok', 'link-down')
  return probe.primaryLink === 'sync' ? told('ok', 'copying') : { health: 'ok', reason: undefined }
}

function told(health: TopologyNode['health'], kind: ToldTrouble): Health {
  return { health, reason: TOLD[kind], trouble: { kind, at: '', detail: '' } }
}

function seen(health: TopologyNode['health'], { reason, address, detail, text }: ConnectFailure): Health {
  return {
    health,
    reason: mapMessage(text, visibleText),
    trouble: { kind: reason, at: visibleText(formatAddress(address)), detail: mapMessage(detail, visibleText) },
  }
}

function lagOf(line: ClusterNodeLine, probes: ReadonlyMap<string, NodeProbe>): number | undefined {
  if (line.role !== 'replica' || line.primaryId === undefined) return undefined
  const applied = probes.get(line.nodeId)?.replicationOffset
  const written = probes.get(line.primaryId)?.replicationOffset
  if (applied === undefined || written === undefined) return undefined
  return written > applied ? Number(written - applied) : 0
}

/** What the node says of its replication. For a replica without a link, also what would happen if it came back now. */
function replicationOf(line: ClusterNodeLine, { kind, probes }: Sightings): ReplicationFacts | undefined {
  const own = probes.get(line.nodeId)?.replication
  const primary = line.primaryId === undefined ? undefined : probes.get(line.primaryId)?.replication
  if (kind === 'cluster' || own?.link === undefined || own.link.state === 'connected' || primary === undefined)
    return kind === 'cluster' ? undefined : own
  return { ...own, link: { ...own.link, next: resyncOf(own, primary) } }
}

/** Whether two topologies are equal except for their time. */
export function sameSnapshot(a: Topology, b: Topology): boolean {
  return JSON.stringify({ ...a, takenAtMs: 0 }) === JSON.stringify({ ...b, takenAtMs: 0 })
}
