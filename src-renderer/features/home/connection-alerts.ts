import type { MetricAlert } from '../../../src-main/contract/metrics.ts'
import type { ConnectionInfo, SandboxInfo, Topology, TopologyNode } from '../../../src-main/contract/model.ts'
import { type Scene, sceneOf } from '../actions/action.ts'
import { adviceFor } from '../topology/inspector/advice.ts'
import { healthLook } from '../topology/node-health.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { slotMoves } from '../topology/slot-moves.ts'

export type AlertKind =
  | 'connection-lost'
  | 'cluster-down'
  | 'primary-failed'
  | 'slots-uncovered'
  | 'fail'
  | 'pfail'
  | 'unreachable'
  | 'noaddr'
  | 'link-down'
  | 'no-replica'
  | 'slots-open'
  | 'views-differ'
  | MetricAlert['kind']

/** Something about a connection that its operator should know. */
export interface Alert {
  readonly kind: AlertKind
  readonly tone: 'bad' | 'warn'
  /** The node that it is about, unless it is about all of them. */
  readonly node?: { readonly nodeId: string; readonly address: string } | undefined
  /** A count of slots or nodes, or the value of a `MetricAlert`. */
  readonly value: number
}

export interface AlertScene {
  readonly connection: Pick<ConnectionInfo, 'status'>
  readonly topology: Topology | undefined
  readonly sandbox: SandboxInfo | undefined
  readonly metricAlerts: readonly MetricAlert[]
}

const SEVERE_METRICS: ReadonlySet<AlertKind> = new Set(['rejected', 'save-failed'])

/** The gravest first. Of a connection that is lost nothing else is said, because nothing else is known. */
export function alertsOf({ connection, topology, sandbox, metricAlerts }: AlertScene): Alert[] {
  if (connection.status === 'broken') return [alert('connection-lost', 'bad')]
  const alerts = [
    ...(topology === undefined ? [] : topologyAlerts(sceneOf(topology, true, sandbox))),
    ...metricAlerts.map(({ kind, node, value }) => alert(kind, SEVERE_METRICS.has(kind) ? 'bad' : 'warn', node, value)),
  ]
  return [...alerts.filter(({ tone }) => tone === 'bad'), ...alerts.filter(({ tone }) => tone === 'warn')]
}

function alert(
  kind: AlertKind,
  tone: Alert['tone'],
  node?: Pick<TopologyNode, 'nodeId' | 'host' | 'port'>,
  value = 1,
): Alert {
  return { kind, tone, node: node && { nodeId: node.nodeId, address: displayAddress(node) }, value }
}

function topologyAlerts(scene: Scene): Alert[] {
  const { topology, nodes } = scene
  const ofShards = shardAlerts(scene)
  const failedIds = new Set(ofShards.filter(({ kind }) => kind === 'primary-failed').map(({ node }) => node?.nodeId))
  return [
    ...(topology.kind === 'cluster' && topology.state === 'fail' ? [alert('cluster-down', 'bad')] : []),
    ...ofShards,
    ...topology.nodes.filter(({ nodeId }) => !failedIds.has(nodeId)).flatMap(nodeAlerts),
    ...slotMoves(topology).map(({ fromNodeId, toNodeId, slots }) =>
      alert('slots-open', 'warn', nodes.get(fromNodeId) ?? nodes.get(toNodeId), slots.length),
    ),
    ...(topology.disputedCount ? [alert('views-differ', 'warn', undefined, topology.disputedCount)] : []),
  ]
}

/** The topology's advice decides what counts, so that both say the same. Its plans are not needed here. */
function shardAlerts(scene: Scene): Alert[] {
  const primaries = new Map(scene.topology.shards.map(({ letter, primaryId }) => [letter, scene.nodes.get(primaryId)]))
  return adviceFor({ ...scene, labSlot: undefined }).flatMap(({ name, about, count }) => {
    if (name === 'primary-failed' || name === 'slots-uncovered')
      return [alert(name, 'bad', primaries.get(about), count)]
    return name === 'no-replica' ? about.split(' ').map((letter) => alert(name, 'warn', primaries.get(letter))) : []
  })
}

function nodeAlerts(node: TopologyNode): Alert[] {
  const { health, trouble } = node
  if (health === 'ok' || health === 'unknown' || health === 'handshake')
    return trouble?.kind === 'link-down' ? [alert('link-down', 'warn', node)] : []
  return [alert(health, healthLook(health).tone === 'bad' ? 'bad' : 'warn', node)]
}
