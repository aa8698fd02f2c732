import { infoFields } from '../../client/replies/info.ts'
import { formatAddress, sameAddress } from '../../shared/address.ts'
import { readDatabases } from '../../topology/connections/databases.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { Databases, NodeLabel } from '../../topology/connections/connections-data.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { ask, wholeIn } from './ask.ts'
import type { NodeMemory } from './bulk-data.ts'
import type { Job } from './job.ts'
import { type SourceState, stateAt, wereReset } from './source-state.ts'

/** What a node doesn't say is undefined. */
interface Counts extends Partial<SourceState> {
  readonly node: NodeLabel
  readonly isAnswering: boolean
}

export function memoryOfPrimaries(cluster: ClusterConnections): Promise<NodeMemory[]> {
  return Promise.all(cluster.primaries.map((node) => memoryOf(cluster, node)))
}

export async function memoryOf(cluster: ClusterConnections, node: NodeLabel): Promise<NodeMemory> {
  const [info] = await ask(cluster, node, [['INFO', 'memory']])
  const fields = infoFields(info)
  const [mostBytes, usedBytes, uncountedBytes = 0] = ['maxmemory', 'used_memory', 'mem_not_counted_for_evict'].map(
    (name) => wholeIn(fields.get(name)),
  )
  const policy = /^[a-z-]{1,40}$/.exec(fields.get('maxmemory_policy') ?? '')?.[0]
  if (mostBytes === undefined || usedBytes === undefined || policy === undefined) return { node, memory: undefined }
  return {
    node,
    memory: {
      freeBytes: mostBytes === 0 ? undefined : Math.max(0, mostBytes - usedBytes + uncountedBytes),
      policy,
    },
  }
}

/** Notices keys that the target evicts to make room for those of a job. */
export class EvictionWatch {
  readonly #job: Job
  readonly #before: readonly Counts[]
  /** Only if `countsKeys`. A full server evicts from all its databases. */
  #databases: Databases | undefined

  private constructor(job: Job, before: readonly Counts[]) {
    this.#job = job
    this.#before = before
  }

  static async begin(job: Job): Promise<EvictionWatch> {
    const { cluster } = job.writer
    const watch = new EvictionWatch(job, await Promise.all(cluster.primaries.map((node) => countsAt(cluster, node))))
    if (watch.countsKeys) watch.#databases = await readDatabases(cluster)
    return watch
  }

  /** Without INFO, only the number of keys can show evictions. */
  get countsKeys(): boolean {
    return this.#before.some(({ isAnswering, evictedCount }) => isAnswering && evictedCount === undefined)
  }

  /** @param addedCount by how many keys the job has made the target grow, if `countsKeys` */
  async end(addedCount: number): Promise<void> {
    const {
      cluster,
      primaryCheck: { nodes: answeredNodes },
    } = this.#job.writer
    if (cluster.isClosed || answeredNodes.length === 0) return
    const nodes = new Map(
      [...this.#before.map(({ node }) => node), ...answeredNodes].map((node) => [formatAddress(node), node]),
    )
    const after = await Promise.all([...nodes.values()].map((node) => countsAt(cluster, node)))
    // A node that no longer answers is reported as one that has failed.
    const evictedCounts = after
      .filter(({ node, isAnswering }) => isAnswering && answeredNodes.some((each) => sameAddress(each, node)))
      .map((now) => this.#remarkOnEvictions(now))
    if (!evictedCounts.includes(undefined)) return
    const missingCount = this.countsKeys ? keyCountOf(this.#before) + addedCount - keyCountOf(after) : NaN
    if (Number.isNaN(missingCount))
      return this.#job.remark({
        text: bulkMessages.evictionsUnchecked,
        isGap: true,
      })
    this.#job.remark({
      text: bulkMessages.onlyCountCompared,
      isGap: false,
    })
    this.#job.findings.add('fewerKeys', undefined, Math.max(0, missingCount) + (await this.#missingElsewhere()))
  }

  /** By how many keys the target's other databases have shrunk. */
  async #missingElsewhere(): Promise<number> {
    const { cluster } = this.#job.writer
    const [before, after] = [this.#databases!, await readDatabases(cluster)]
    if (!before.isCounted || !after.isCounted) {
      this.#job.remark({
        text: bulkMessages.otherDatabasesUnchecked,
        isGap: true,
      })
      return 0
    }
    const others = before.filled.filter(({ db }) => db !== cluster.keyspace.db)
    return others.reduce(
      (sum, { db, keyCount }) =>
        sum + Math.max(0, keyCount - (after.filled.find((each) => each.db === db)?.keyCount ?? 0)),
      0,
    )
  }

  /** @returns undefined if nobody knows, as after CONFIG RESETSTAT */
  #remarkOnEvictions({ node, evictedCount, callCounts }: Counts): number | undefined {
    const { evictedCount: before, callCounts: callsBefore } =
      this.#before.find((each) => sameAddress(each.node, node)) ?? {}
    if (wereReset(callsBefore, callCounts)) return undefined
    if (evictedCount === 0) return 0
    if (evictedCount === undefined || before === undefined || evictedCount < before) return undefined
    if (evictedCount > before)
      this.#job.remark({
        text: bulkMessages.targetEvicted((evictedCount - before).toLocaleString('en-US')),
        node,
        isGap: true,
      })
    return evictedCount - before
  }
}

async function countsAt(cluster: ClusterConnections, node: NodeLabel): Promise<Counts> {
  const state = await stateAt(cluster, node)
  return { ...state, node, isAnswering: state !== undefined }
}

/** @returns NaN if a node doesn't say */
function keyCountOf(counts: readonly Counts[]): number {
  return counts.reduce((sum, { keyCount = NaN }) => sum + keyCount, 0)
}
