import { ConnectionPool } from '../../client/connection-pool.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import { loadOther } from '../cluster-view.ts'
import type { PlannedNode } from '../plan/operation-plan.ts'
import { TribRefusal } from '../refusal.ts'
import { plannedNode } from './cluster-plan-view.ts'
import { markConnection } from './connection-marks.ts'
import { PresentAddresses } from './present-address.ts'
import { asRefusal, TribNode, type SentListener } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { tribMessages } from '../messages/trib.ts'

/** A new node that doesn't answer is asked again after this time. */
const RETRY_MS = 10_000

/** The nodes of an operation by id. Connects when a node is first needed, and again after the connection was lost, also at another address. */
export class NodePool {
  private readonly planned: Map<string, PlannedNode>
  private readonly observedIds = new Set<string>()
  private readonly lateReplicas = new Map<string, PlannedNode>()
  private readonly attempts = new Map<string, { readonly isReached: Promise<boolean>; retryAtMs: number }>()
  private readonly open = new ConnectionPool<TribNode>()
  private readonly access: NodeAccess
  private readonly seeds: readonly NodeAddress[]
  private readonly addresses: PresentAddresses
  private readonly onSent: SentListener | undefined
  private mark: string | undefined
  private onLateReplica: ((node: PlannedNode) => void) | undefined

  /**
   * @param access with the node that the user has named just now, if any
   * @param onSent is told of every command that the operation sends
   */
  constructor(
    nodes: readonly PlannedNode[],
    access: NodeAccess & { readonly seed?: NodeAddress },
    onSent?: SentListener,
  ) {
    this.planned = new Map(nodes.map((node) => [node.nodeId, node]))
    this.access = access
    this.seeds = access.seed === undefined ? [] : [access.seed]
    this.addresses = new PresentAddresses(access)
    this.onSent = onSent
  }

  /**
   * Lets `get` reach a node that has joined since the plan was made. It is no member yet, since the checks of this run have begun without it.
   * @param from the node that has listed it
   * @returns false if it is unknown and doesn't answer
   */
  async observe(line: ClusterNodeLine, from: NodeAddress): Promise<boolean> {
    const { nodeId } = line
    // One that was no replica yet may be one now.
    if (this.planned.has(nodeId) && (!this.observedIds.has(nodeId) || this.lateReplicas.has(nodeId))) return true
    const earlier = this.attempts.get(nodeId)
    if (earlier !== undefined && performance.now() < earlier.retryAtMs) return earlier.isReached
    const attempt = { isReached: this.askNewcomer(line, from), retryAtMs: Infinity }
    this.attempts.set(nodeId, attempt)
    const isReached = await attempt.isReached
    attempt.retryAtMs = performance.now() + (isReached ? 0 : RETRY_MS)
    return isReached
  }

  private async askNewcomer(line: ClusterNodeLine, from: NodeAddress): Promise<boolean> {
    const { nodeId } = line
    const found = await loadOther(line, from, this.access)
    if (!('node' in found)) return false
    found.node.close()
    const primary = this.planned.get(found.myself.primaryId ?? '')
    const node = { ...plannedNode(found), primaryId: primary?.primaryId ?? primary?.nodeId }
    this.planned.set(nodeId, node)
    this.observedIds.add(nodeId)
    if (primary === undefined) return true
    this.lateReplicas.set(nodeId, node)
    this.onLateReplica?.(node)
    return true
  }

  /** Makes members of the replicas that were observed. */
  admitLateReplicas(): void {
    for (const nodeId of this.lateReplicas.keys()) this.observedIds.delete(nodeId)
  }

  /** Tells of the replicas that have been observed, and of each further one, until it is called without a listener. */
  tellLateReplicas(listener?: (node: PlannedNode) => void): void {
    this.onLateReplica = listener
    for (const node of this.lateReplicas.values()) listener?.(node)
  }

  /** Those of the plan, and those that were observed. */
  replicaIdsOf(primaryId: string): string[] {
    return [...this.planned.values()].flatMap((node) => (node.primaryId === primaryId ? [node.nodeId] : []))
  }

  /** From now on, new connections are named after the operation. */
  setMark(operationId: string): void {
    this.mark = operationId
  }

  /** @throws TribRefusal when the node is unknown or cannot be reached */
  get(nodeId: string): Promise<TribNode> {
    return this.open.get(nodeId, () => this.connect(nodeId))
  }

  all(nodeIds: readonly string[]): Promise<TribNode[]> {
    return Promise.all(nodeIds.map((nodeId) => this.get(nodeId)))
  }

  /** All other nodes that can be reached. Replicas of the plan are among them, because they may be primaries by now. */
  async othersThan(node: TribNode): Promise<TribNode[]> {
    const reached = await Promise.allSettled(this.members.map(({ nodeId }) => this.get(nodeId)))
    return reached.flatMap((one) => (one.status === 'fulfilled' && one.value !== node ? [one.value] : []))
  }

  get members(): readonly PlannedNode[] {
    return [...this.planned.values()].filter(({ nodeId }) => !this.observedIds.has(nodeId))
  }

  get primaryIds(): readonly string[] {
    return this.members.filter(({ role }) => role === 'primary').map(({ nodeId }) => nodeId)
  }

  /** `host:port`, without connecting. */
  nameOf(nodeId: string): string {
    const node = this.planned.get(nodeId)
    return node === undefined ? nodeId : formatAddress(node)
  }

  planOf(nodeId: string): PlannedNode {
    const node = this.planned.get(nodeId)
    if (node === undefined) throw new TribRefusal('UNKNOWN_NODE', [tribMessages.noSuchNode(nodeId)])
    return node
  }

  close(): void {
    this.open.close()
  }

  private async connect(nodeId: string): Promise<TribNode> {
    const planned = this.planOf(nodeId)
    try {
      return await this.connectAt(planned)
    } catch (error) {
      const moved = await this.addresses.find(planned, [...this.seeds, ...this.members])
      if (moved === undefined) throw error
      this.planned.set(nodeId, moved)
      return this.connectAt(moved)
    }
  }

  private async connectAt({ nodeId, host, port }: PlannedNode): Promise<TribNode> {
    try {
      const node = await TribNode.connect({ host, port }, this.access)
      await refuseOtherNode(node, nodeId).catch((error: unknown) => {
        node.close()
        throw error
      })
      node.tellSent(this.onSent)
      if (this.mark !== undefined) await markConnection(node, this.mark)
      return node
    } catch (error) {
      throw asRefusal(error)
    }
  }
}

/** Nodes may come back at each other's addresses. One that is alone has lost its nodes.conf, which the steps explain better. */
async function refuseOtherNode(node: TribNode, nodeId: string): Promise<void> {
  const reply = await node.send(['CLUSTER', 'MYID'])
  const isStandalone = reply.type === 'error' && /cluster support disabled/i.test(reply.message)
  if (!isStandalone && (reply.type !== 'bulk' || reply.bytes === nodeId || (await node.view()).lines.length === 1))
    return
  throw new TribRefusal('UNREACHABLE', [
    tribMessages.nodeReplaced(nodeId, node.name, reply.type === 'bulk' ? reply.bytes : tribMessages.plainServer),
  ])
}
