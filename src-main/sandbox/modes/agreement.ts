import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { countSlots } from '../../shared/slots.ts'
import { parseClusterNodes, type ClusterNodeLine } from '../../client/replies/nodes.ts'
import { parseInfoFields, infoFields } from '../../client/replies/info.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { NodeIdentity, NodePlace, ReadyOptions } from './mode.ts'
import { untilSettled } from './settling.ts'

/**
 * Waits until every node says cluster_state:ok, has heard from every other node and sees none in handshake or failed, until all agree on
 * roles and slots, and until every replica has its primary's data, so that it could take over.
 * @throws SandboxRefusal TIMEOUT with the last reason, CANCELLED when the signal aborts
 */
export function untilAgreed(places: readonly NodePlace[], options: ReadyOptions): Promise<NodeIdentity[]> {
  return untilSettled(places, options, async (connections) => {
    const views = await Promise.all(connections.map(viewOf))
    return {
      identities: views.map((view) => view.identity),
      doubt: doubtAbout(views),
      sureNodes: views.filter((view) => view.doubt === undefined).length,
    }
  })
}

/** What one node thinks of the cluster. */
interface NodeView {
  readonly identity: NodeIdentity
  /** Equal for two nodes exactly when they agree about ids, roles and slots. */
  readonly signature: string
  readonly knownNodes: number
  /** What keeps the cluster from being ready in this node's own view; undefined when nothing does. */
  readonly doubt: string | undefined
}

async function viewOf(connection: NodeConnection): Promise<NodeView> {
  const [info, nodes, replication] = await connection.pipeline([
    ['CLUSTER', 'INFO'],
    ['CLUSTER', 'NODES'],
    ['INFO', 'replication'],
  ])
  const state = infoFields(info).get('cluster_state') ?? 'unknown'
  const text = replyBytes(nodes) ?? ''
  const lines = parseClusterNodes(text)
  const { port } = connection.address
  const myself = lines.find((line) => line.flags.has('myself'))
  return {
    identity: { port, nodeId: myself?.nodeId ?? '', role: myself?.role === 'replica' ? 'replica' : 'primary' },
    signature: lines.map(signatureOf).sort().join('\n'),
    knownNodes: lines.length,
    doubt: ownDoubt(port, state, lines) ?? unheardOf(port, text) ?? withoutData(port, replyBytes(replication) ?? ''),
  }
}

function ownDoubt(port: number, state: string, lines: readonly ClusterNodeLine[]): string | undefined {
  if (state !== 'ok') return `node ${port} says cluster_state:${state}`
  const odd = lines.find((line) => ['handshake', 'fail', 'fail?', 'noaddr'].some((flag) => line.flags.has(flag)))
  if (odd !== undefined) return `node ${port} sees ${odd.nodeId} as ${[...odd.flags].join(',')}`
  const covered = lines.reduce((sum, line) => sum + countSlots(line.slotRanges), 0)
  return covered === SLOT_COUNT ? undefined : `node ${port} sees ${covered} of ${SLOT_COUNT} slots served`
}

/** Being told about a node is not the same as hearing from it. Until it first answers, its pong-recv (the sixth field of its line) is 0. */
function unheardOf(port: number, nodesText: string): string | undefined {
  const silent = nodesText
    .split('\n')
    .map((line) => line.split(' '))
    .find(([, , flags, , , pongReceived]) => pongReceived === '0' && !flags?.includes('myself'))
  return silent && `node ${port} has not heard from ${silent[0]} yet`
}

function withoutData(port: number, replicationText: string): string | undefined {
  const fields = parseInfoFields(replicationText)
  const isReady = fields.get('role') !== 'slave' || fields.get('master_link_status') === 'up'
  return isReady ? undefined : `replica ${port} does not have its primary's data yet`
}

function doubtAbout(views: readonly NodeView[]): string | undefined {
  const [first] = views
  for (const view of views) {
    if (view.doubt !== undefined) return view.doubt
    if (view.knownNodes !== views.length)
      return `node ${view.identity.port} knows ${view.knownNodes} of ${views.length} nodes`
    if (view.signature !== first?.signature)
      return `nodes ${first?.identity.port} and ${view.identity.port} tell different slot tables`
  }
  return undefined
}

function signatureOf(line: ClusterNodeLine): string {
  return `${line.nodeId} ${line.role} ${line.primaryId ?? '-'} ${line.slotRanges.map(([first, last]) => `${first}-${last}`).join(',')}`
}
