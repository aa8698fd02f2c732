import { isUnavailable } from '../../client/classify-error.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { askClusterNodes } from '../../client/replies/nodes-substitute.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { parseInfoFields } from '../../client/replies/info.ts'
import { ConnectFailure, unlessLost } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import type { Message } from '../../shared/message.ts'
import { topologyMessages } from '../messages.ts'
import { historyIdsIn, replicationFactsIn } from '../replication/replication-info.ts'
import { SINGLE_ENDPOINT_FIELD } from '../replication/server-report.ts'
import { isSameCluster, membershipOf, membershipOfLines } from '../same-cluster.ts'
import type { Topology } from '../topology.ts'

export interface IdentitySources {
  /** The latest snapshot of the connection. */
  topology(): Topology
  /** Whether sentinels name this server as the primary. */
  isNamedBySentinels(address: NodeAddress): boolean
  /** A connection that nobody has checked. */
  connect(address: NodeAddress): Promise<NodeConnection>
}

/** What a server without cluster mode says of itself. Without INFO it has no ids. */
interface Server {
  readonly connection: NodeConnection
  readonly runId: string | undefined
  /** Its replication id, and the one before its last promotion. */
  readonly historyIds: readonly string[]
  readonly isReplica: boolean
  readonly isSingleEndpoint: boolean
}

/** In larger clusters, each node's list of all nodes is long, so a known owner of slots only gives its id. */
const MAX_LISTED_NODES = 64

/**
 * The data set that a piece of work was confirmed for. Addresses, group names and the snapshot can all come to lead elsewhere, so each socket
 * has to prove that its server holds this data set before it is used. Once one has failed to, none is admitted any more.
 */
export class DataIdentity {
  readonly #sources: IdentitySources
  readonly #proofs = new WeakMap<NodeConnection, Promise<void>>()
  readonly #runIds = new Set<string>()
  readonly #historyIds: Set<string>
  /** The address that was confirmed, without cluster mode. */
  readonly #home: NodeAddress | undefined
  #holder: Server | undefined
  /** The last snapshot that was of this data set. */
  #picture: Topology
  #breach: Message | undefined

  constructor(sources: IdentitySources, home: NodeAddress | undefined, historyIds: readonly string[]) {
    this.#sources = sources
    this.#picture = sources.topology()
    this.#home = home
    this.#historyIds = new Set(historyIds)
  }

  /** Why the work must not go on. */
  get breach(): Message | undefined {
    this.#follow()
    return this.#breach
  }

  /** Whether a server without cluster mode has been admitted, with which others can be compared. */
  get hasServer(): boolean {
    return this.#holder !== undefined
  }

  /** Never that of another cluster. */
  get topology(): Topology {
    this.#follow()
    return this.#picture
  }

  /** @throws ConnectFailure */
  async admit(connection: NodeConnection): Promise<NodeConnection> {
    if (this.breach === undefined) {
      if (!this.#proofs.has(connection))
        this.#proofs.set(
          connection,
          this.#picture.kind === 'cluster' ? this.#proveNode(connection) : this.#proveServer(connection),
        )
      await this.#proofs.get(connection)!.catch((error: unknown) => {
        this.#proofs.delete(connection)
        throw error
      })
    }
    if (this.#breach !== undefined)
      throw new ConnectFailure('refused', connection.address, topologyMessages.mayHoldOtherData)
    return connection
  }

  #follow(): void {
    const now = this.#sources.topology()
    if (now === this.#picture || this.#breach !== undefined) return
    const isSame =
      this.#picture.kind === 'cluster'
        ? now.kind === 'cluster' && isSameCluster(this.#picture, membershipOf(now))
        : now.kind !== 'cluster'
    if (isSame) this.#picture = now
    else this.#breach = topologyMessages.otherCluster(now.viewOf)
  }

  async #proveNode(connection: NodeConnection): Promise<void> {
    const { address } = connection
    if (this.#picture.nodes.length > MAX_LISTED_NODES) {
      const nodeId = replyBytes(await connection.send(['CLUSTER', 'MYID']))
      if (membershipOf(this.#picture).owners.some(({ primaryId }) => primaryId === nodeId)) return
    }
    const lines = parseClusterNodes(textOf(await askClusterNodes((args) => connection.send(args), address), address))
    if (!isSameCluster(this.topology, membershipOfLines(lines)))
      this.#breach ??= topologyMessages.otherCluster(formatAddress(address))
  }

  async #proveServer(connection: NodeConnection): Promise<void> {
    const server = await serverAt(connection)
    const doubt = await this.#doubtAbout(server)
    if (doubt !== undefined)
      return void (this.#breach ??= topologyMessages.breach(formatAddress(connection.address), doubt))
    const isNew = server.runId !== undefined && !this.#runIds.has(server.runId)
    // A known server that has become a replica may copy anybody.
    if (isNew || !server.isReplica) for (const id of server.historyIds) this.#historyIds.add(id)
    if (server.runId !== undefined) this.#runIds.add(server.runId)
    if (isNew || this.#holder === undefined) this.#holder = server
  }

  async #doubtAbout({
    connection: { address },
    runId,
    historyIds,
    isReplica,
    isSingleEndpoint,
  }: Server): Promise<Message | undefined> {
    if (isSingleEndpoint) return topologyMessages.proxyEndpoint
    const holder = this.#holder
    if (holder === undefined && this.#home !== undefined && sameAddress(address, this.#home)) return undefined
    // Each connection to a service's endpoint may land on another proxy or shard, so their run ids prove nothing.
    const isEndpoint = this.#picture.service?.layout === 'endpoint' && !this.#runIds.has(runId ?? '')
    if (isEndpoint || runId === undefined || (holder !== undefined && holder.runId === undefined)) {
      // While the first socket lives, its server has not left this address.
      const isStillThere =
        holder !== undefined &&
        sameAddress(address, holder.connection.address) &&
        (await unlessLost(holder.connection.send(['PING']))) !== undefined
      return isStillThere ? undefined : topologyMessages.reconnectedUnchecked
    }
    if (this.#runIds.has(runId)) return undefined
    const former = await this.#formerPrimary()
    if (!historyIds.some((id) => this.#historyIds.has(id))) return topologyMessages.otherServer
    if (isReplica) throw new ConnectFailure('lost', address, topologyMessages.notPrimaryYet)
    return this.#sources.isNamedBySentinels(address) || former?.isReplica === true
      ? undefined
      : topologyMessages.unconfirmedSuccessor
  }

  /** Asks the server that held the data until now, unless sentinels know better. One that is down says nothing. */
  async #formerPrimary(): Promise<Server | undefined> {
    const holder = this.#holder
    if (holder === undefined || this.#picture.sentinelGroups !== undefined) return undefined
    const now = await unlessLost(this.#sources.connect(holder.connection.address).then(serverAt))
    return now?.runId === holder.runId ? now : undefined
  }
}

async function serverAt(connection: NodeConnection): Promise<Server> {
  const replies = await connection.pipeline([
    ['INFO', 'server'],
    ['INFO', 'replication'],
  ])
  const info = parseInfoFields(replies.map((reply) => textOf(reply, connection.address)).join('\r\n'))
  return {
    connection,
    runId: info.get('run_id') || undefined,
    historyIds: historyIdsIn(info),
    isReplica: replicationFactsIn(info)?.link !== undefined,
    isSingleEndpoint: info.has(SINGLE_ENDPOINT_FIELD),
  }
}

/** @returns nothing for a refusal @throws ConnectFailure if the server may answer later */
function textOf(reply: RespValue, address: NodeAddress): string {
  if (reply.type !== 'error') return textFromBytes(replyBytes(reply) ?? '')
  if (isUnavailable(reply.message)) throw new ConnectFailure('lost', address, reply.message)
  return ''
}
