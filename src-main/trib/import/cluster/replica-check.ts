import { setTimeout as delay } from 'node:timers/promises'
import { infoFields } from '../../../client/replies/info.ts'
import { ask, wholeIn } from '../../../keys/bulk/ask.ts'
import { replyBytes } from '../../../resp/reply-value.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import type { ClusterConnections } from '../../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../../topology/connections/connections-data.ts'
import { importMessages } from '../../messages/import.ts'
import { readingOf } from '../../verify/activity.ts'

/** A replica confirms its offset every second. */
const REPLICATION_TIMEOUT_MS = 3000
const POLL_MS = 50
/** Other clients may write between two counts. */
const COUNT_ATTEMPTS = 3

/** Tells whether the replicas of a cluster have what their primaries were given. One that fails to run a command confirms it all the same. */
export class ReplicaCheck {
  readonly #cluster: ClusterConnections
  /** By node id. */
  readonly #errorCounts: ReadonlyMap<string, number>

  private constructor(cluster: ClusterConnections, errorCounts: ReadonlyMap<string, number>) {
    this.#cluster = cluster
    this.#errorCounts = errorCounts
  }

  static async begin(cluster: ClusterConnections): Promise<ReplicaCheck> {
    const silentIds = cluster.topology.nodes.flatMap(({ nodeId, answers }) => (answers === false ? [nodeId] : []))
    const replicas = cluster.nodes.filter(({ nodeId, role }) => role === 'replica' && !silentIds.includes(nodeId))
    const counts = replicas.map(async (node) => [node.nodeId, await errorCountAt(cluster, node)] as const)
    return new ReplicaCheck(cluster, new Map(await Promise.all(counts)))
  }

  /** Call it after the last write. */
  async doubts(): Promise<Message[]> {
    const shards = await Promise.all(this.#cluster.primaries.map((primary) => this.#look(primary)))
    const unconfirmed = shards.flatMap(({ primary, isConfirmed }) => (isConfirmed ? [] : [formatAddress(primary)]))
    const diverged = shards.flatMap((shard) => shard.diverged.map(formatAddress))
    return [
      ...(unconfirmed.length === 0 ? [] : [importMessages.notReplicated(unconfirmed.join(', '))]),
      ...(diverged.length === 0 ? [] : [importMessages.replicasLackKeys(diverged.join(', '))]),
    ]
  }

  async #look(primary: NodeLabel): Promise<{ primary: NodeLabel; isConfirmed: boolean; diverged: NodeLabel[] }> {
    const cluster = this.#cluster
    const replicas = cluster.nodes.filter(({ shard, role }) => shard === primary.shard && role === 'replica')
    const answering = replicas.filter((node) =>
      cluster.topology.nodes.some(({ nodeId, answers }) => nodeId === node.nodeId && answers !== false),
    )
    if (replicas.length === 0) return { primary, isConfirmed: true, diverged: [] }
    if (!(await this.#isConfirmed(primary, Math.max(1, answering.length))))
      return { primary, isConfirmed: false, diverged: [] }
    const verdicts = await Promise.all(answering.map((replica) => this.#hasDiverged(replica, primary)))
    return { primary, isConfirmed: true, diverged: answering.filter((_, index) => verdicts[index]) }
  }

  /** WAIT covers only the writes of this connection, and an earlier process may have made them all. So the offsets decide, where they are told. */
  async #isConfirmed(primary: NodeLabel, replicaCount: number): Promise<boolean> {
    const cluster = this.#cluster
    const [info, count] = await ask(cluster, primary, [
      ['INFO', 'replication'],
      ['WAIT', String(replicaCount), String(REPLICATION_TIMEOUT_MS)],
    ])
    const offset = wholeIn(infoFields(info).get('master_repl_offset'))
    if (offset === undefined) return replyBytes(count) !== '0'
    for (const startedAtMs = performance.now(); ; await delay(POLL_MS)) {
      const [now] = await ask(cluster, primary, [['INFO', 'replication']])
      const confirmed = Array.from((replyBytes(now) ?? '').matchAll(/state=online,offset=(\d+)/g), ([, text]) =>
        Number(text),
      )
      const doneCount = confirmed.filter((each) => each >= offset).length
      if (doneCount >= replicaCount || performance.now() - startedAtMs > REPLICATION_TIMEOUT_MS) return doneCount > 0
    }
  }

  async #hasDiverged(replica: NodeLabel, primary: NodeLabel): Promise<boolean> {
    const cluster = this.#cluster
    if ((await errorCountAt(cluster, replica)) > (this.#errorCounts.get(replica.nodeId) ?? Infinity)) return true
    const sizeOf = async (node: NodeLabel): Promise<number> =>
      wholeIn(replyBytes((await ask(cluster, node, [['DBSIZE']]))[0])) ?? NaN
    for (let attempt = 0; attempt < COUNT_ATTEMPTS; attempt++) {
      const [before, own, after] = [await sizeOf(primary), await sizeOf(replica), await sizeOf(primary)]
      if (!(own < Math.min(before, after))) return false
    }
    return true
  }
}

async function errorCountAt(cluster: ClusterConnections, node: NodeLabel): Promise<number> {
  const replies = await ask(
    cluster,
    node,
    ['server', 'stats', 'commandstats'].map((section) => ['INFO', section]),
  )
  return readingOf(replies.map((reply) => replyBytes(reply) ?? '').join('\n'), Date.now()).activity.streamErrors
}
