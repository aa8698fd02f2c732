import type { Bytes } from '../../shared/bytes.ts'
import { sameAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { wasEmptied } from './emptying.ts'
import type { Job } from './job.ts'
import { hasOtherHistory, type SourceState, stateAt, wipesBetween } from './source-state.ts'

const SAMPLE_COUNT = 1000

/** Call it when a dialog begins to count, and its result before the job starts. That gives the reason if the database may have been exchanged. */
export function watchForSwap(cluster: ClusterConnections): () => Promise<Message | undefined> {
  const [node] = cluster.primaries
  if (cluster.topology.kind === 'cluster' || node === undefined) return async () => undefined
  const first = stateAt(cluster, node)
  return async () => {
    const [before, now] = [await first, await stateAt(cluster, node)]
    if (before === undefined || now === undefined) return undefined
    return (
      whyExchanged(wipesBetween(before, now)) ??
      (hasCopiedOtherData(before, now) ? bulkMessages.replicaResynced : undefined)
    )
  }
}

/** As when its primary has come back empty. */
function hasCopiedOtherData(before: SourceState, now: SourceState): boolean {
  return before.replication?.link !== undefined && hasOtherHistory(before, now)
}

function whyExchanged(wipes: readonly string[]): Message | undefined {
  const name = wipes.find((each) => each === 'SWAPDB' || each === 'REPLICAOF')
  return name && bulkMessages.commandRanBefore(name)
}

/** Notices commands that empty or exchange the database that a job writes to. */
export class WipeWatch {
  readonly #job: Job
  readonly #before: SourceState[]
  /** The first keys that were not written since they were there. */
  readonly #kept: Bytes[] = []

  private constructor(job: Job, before: SourceState[]) {
    this.#job = job
    this.#before = before
  }

  static async begin(job: Job): Promise<WipeWatch> {
    const { cluster } = job.writer
    const states = await Promise.all(cluster.primaries.map((node) => stateAt(cluster, node)))
    return new WipeWatch(
      job,
      states.flatMap((state) => state ?? []),
    )
  }

  /** After SWAPDB or REPLICAOF the same socket leads to other keys. Clusters don't have these commands. */
  async stopIfSwapped(): Promise<void> {
    if (this.#job.writer.cluster.topology.kind === 'cluster') return
    await this.#meetSuccessor()
    const why = whyExchanged((await this.#wipes()).map(({ name }) => name))
    if (why !== undefined) this.#job.abort(why)
  }

  noteKept(key: Bytes): void {
    if (this.#kept.length < SAMPLE_COUNT) this.#kept.push(key)
  }

  async end(): Promise<void> {
    const { writer } = this.#job
    const wipes = await this.#wipes()
    for (const { name, node } of wipes)
      this.#job.remark({
        text: bulkMessages.commandRanInJob(name),
        node,
        isGap: true,
      })
    if (wipes.length > 0 || this.#kept.length === 0 || this.#job.isHalted()) return
    await Promise.all(
      this.#before.map(async (before) => {
        const now = writer.cluster.staysPrimary(before.node) ? await stateAt(writer.cluster, before.node) : undefined
        if (now === undefined || (await wasEmptied(writer, before, now, this.#kept)) !== true) return
        this.#job.remark({
          text: bulkMessages.emptiedInJob,
          node: before.node,
          isGap: true,
        })
      }),
    )
  }

  /** Nobody has seen a promoted replica's counters before, so any SWAPDB among them may have come since the confirmation. */
  async #meetSuccessor(): Promise<void> {
    const { cluster } = this.#job.writer
    const node = cluster.primaries.find((primary) => !this.#before.some((known) => sameAddress(known.node, primary)))
    const state = node && (await stateAt(cluster, node))
    if (state !== undefined)
      this.#before.push({ ...state, callCounts: state.callCounts && new Map([...state.callCounts, ['swapdb', 0]]) })
  }

  /** A node that no longer answers is reported as one that has failed. */
  async #wipes(): Promise<{ readonly name: string; readonly node: SourceState['node'] }[]> {
    const { cluster } = this.#job.writer
    const found = await Promise.all(
      this.#before.map(async (before) => {
        const now =
          before.callCounts !== undefined && !this.#job.isHalted() && cluster.staysPrimary(before.node)
            ? await stateAt(cluster, before.node)
            : undefined
        return now === undefined ? [] : wipesBetween(before, now).map((name) => ({ name, node: before.node }))
      }),
    )
    return found.flat()
  }
}
