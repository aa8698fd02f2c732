import type { BulkAnswers, JobReport } from '../contract/bulk.ts'
import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { readExported } from '../keys/bulk/export-file.ts'
import { Job } from '../keys/bulk/job.ts'
import { shownName } from '../keys/bulk/ledger.ts'
import { Preview } from '../keys/bulk/preview.ts'
import { reportTable } from '../keys/bulk/report-table.ts'
import { Spool } from '../keys/bulk/spool.ts'
import { BulkRefusal } from '../keys/bulk/trouble.ts'
import { watchForSwap } from '../keys/bulk/wipe-watch.ts'
import { workOf } from '../keys/bulk/work-of.ts'
import { fileMessages } from '../keys/messages/file.ts'
import type { Message } from '../shared/message.ts'
import type { CallerScope, CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import type { ServiceContext } from './service-context.ts'

const MAX_RUNNING = 4
const MAX_KEPT = 12
const MAX_SHOWN_PROBLEMS = 100
const NEWS_MS = 250

/** The jobs of all pages, and each page's preview and file. */
export class BulkJobs {
  readonly #context: ServiceContext
  /** The oldest first. */
  readonly #jobs = new Map<string, { readonly job: Job; readonly ended: Promise<void> }>()
  readonly #previews = new Map<string, Preview>()
  /** The data that each page's dialog has counted, which is what its user confirms. */
  readonly #counted = new Map<
    string,
    {
      readonly connectionId: string
      readonly reach: ClusterConnections
      readonly swap: () => Promise<Message | undefined>
    }
  >()
  readonly #spools = new Map<string, Spool>()

  constructor(context: ServiceContext) {
    this.#context = context
    context.onPageClosed((sessionId) => this.dismiss(sessionId))
  }

  get reports(): JobReport[] {
    return [...this.#jobs.values()].map(({ job }) => job.report).reverse()
  }

  get running(): { readonly connectionId: string; readonly kind: string }[] {
    return [...this.#jobs.values()]
      .filter(({ job }) => !job.isOver)
      .map(({ job: { options } }) => ({ connectionId: options.connectionId, kind: options.order.kind }))
  }

  get(jobId: string): Job {
    const job = this.#jobs.get(jobId)?.job
    if (job === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSuchJob)
    return job
  }

  preview(
    { previewId, connectionId, keyspace, filter, speed }: ValidArgument<'bulk.preview'>,
    { sessionId, emit }: CallerScope,
  ): void {
    const preview = new Preview(previewId)
    const work =
      filter === undefined
        ? preview.ofFile(this.#spools.get(sessionId) ?? new Spool())
        : preview.ofKeys(this.#pinForDialog(sessionId, connectionId, keyspace), filter, speed)
    this.#previews.get(sessionId)?.stop()
    this.#previews.set(sessionId, preview)
    void this.#follow(work, () => this.#previews.get(sessionId) === preview && emit('bulk.previewed', preview.report))
  }

  dismiss(sessionId: string): void {
    this.#previews.get(sessionId)?.stop()
    this.#previews.delete(sessionId)
    this.#counted.delete(sessionId)
    this.#spools
      .get(sessionId)
      ?.close()
      .catch((error: unknown) => this.#log(error))
    this.#spools.delete(sessionId)
  }

  async upload({ offset, base64 }: ValidArgument<'bulk.upload'>, sessionId: string): Promise<void> {
    if (offset === 0) {
      this.dismiss(sessionId)
      this.#spools.set(sessionId, new Spool())
    }
    const spool = this.#spools.get(sessionId)
    if (spool?.sizeBytes !== offset) throw new BulkRefusal(fileMessages.chooseAgain)
    await spool.append(Buffer.from(base64, 'base64'))
  }

  async start(
    { connectionId, keyspace, order, speed }: ValidArgument<'bulk.start'>,
    sessionId: string,
  ): Promise<JobReport> {
    const { connections } = this.#context
    const source = connections.get(connectionId)
    const target =
      order.kind === 'export'
        ? undefined
        : connections.getForChange(order.kind === 'copy' ? order.targetId : connectionId)
    if (this.running.length >= MAX_RUNNING) throw new BulkRefusal(serviceMessages.tooManyJobs(MAX_RUNNING))
    const from = this.#confirmed(sessionId, connectionId, source.reachOf(keyspace))
    const sameKeyspace = target === source ? from.keyspace : undefined
    const toChange =
      target &&
      connections.reachForChange(
        target.connectionId,
        order.kind === 'copy' ? (order.targetKeyspace ?? sameKeyspace) : sameKeyspace,
      )
    const to = toChange && (order.kind === 'copy' ? toChange.pinned() : from)
    const doubt = from.doubt ?? to?.doubt
    if (doubt !== undefined) throw new BulkRefusal(doubt)
    const counted = this.#counted.get(sessionId)
    const breach =
      (await from.identify()) ?? (await to?.identify()) ?? (counted?.reach === from ? await counted.swap() : undefined)
    if (breach !== undefined) throw new BulkRefusal(serviceMessages.openDialogAgain(breach))
    const job = new Job({
      connectionId,
      connectionName: source.info.name,
      order,
      speed,
      source: from,
      target: to,
      targetName: target?.info.name,
    })
    const work = await workOf(job.options, () => this.#takeSpool(sessionId))
    this.dismiss(sessionId)
    const ended = this.#follow(job.run(work), () => this.tell())
    for (const entry of new Set([source, target ?? source])) {
      void ended.then(
        entry.onClosed(() => {
          job.stop(serviceMessages.jobConnectionClosed)
          return ended
        }),
      )
    }
    this.#jobs.set(job.jobId, { job, ended })
    const oldest = [...this.#jobs.values()].find((each) => each.job.isOver)
    if (this.#jobs.size > MAX_KEPT && oldest !== undefined) this.#jobs.delete(oldest.job.jobId)
    this.tell()
    return job.report
  }

  forget(jobId: string): void {
    if (!this.get(jobId).isOver) throw new Refusal('REFUSED', serviceMessages.jobStillRunning)
    this.#jobs.delete(jobId)
    this.tell()
  }

  tell(): void {
    this.#context.broadcast('bulk.changed', { jobs: this.reports })
  }

  async close(): Promise<void> {
    for (const sessionId of [...this.#previews.keys(), ...this.#spools.keys()]) this.dismiss(sessionId)
    for (const { job } of this.#jobs.values()) job.stop()
    await Promise.all([...this.#jobs.values()].map(({ ended }) => ended))
  }

  #pinForDialog(sessionId: string, connectionId: string, keyspace: Keyspace | undefined): ClusterConnections {
    const reach = this.#context.connections.get(connectionId).reachOf(keyspace).pinned()
    this.#counted.set(sessionId, { connectionId, reach, swap: watchForSwap(reach) })
    return reach
  }

  #confirmed(sessionId: string, connectionId: string, asked: ClusterConnections): ClusterConnections {
    const counted = this.#counted.get(sessionId)
    const nameOf = ({ keyspace: { db, group, fromReplica = false } }: ClusterConnections): string =>
      JSON.stringify([db, group, fromReplica])
    return counted?.connectionId === connectionId && nameOf(counted.reach) === nameOf(asked)
      ? counted.reach
      : asked.pinned()
  }

  #takeSpool(sessionId: string): Spool {
    const spool = this.#spools.get(sessionId)
    if (spool === undefined) throw new BulkRefusal(fileMessages.chooseAgain)
    this.#spools.delete(sessionId)
    return spool
  }

  /** Calls `tell` some times a second, and at the end. Never rejects. */
  async #follow(work: Promise<void>, tell: () => unknown): Promise<void> {
    const timer = setInterval(tell, NEWS_MS)
    await work.catch((error: unknown) => this.#log(error))
    clearInterval(timer)
    tell()
  }

  #log(error: unknown): void {
    this.#context.log(`bulk work failed: ${error instanceof Error ? error.stack : String(error)}`)
  }
}

export function bulkCalls(jobs: BulkJobs): CallTable<keyof BulkAnswers> {
  return {
    'bulk.preview': (arg, caller) => (jobs.preview(arg, caller), null),
    'bulk.dismiss': (_, { sessionId }) => (jobs.dismiss(sessionId), null),
    'bulk.upload': (arg, { sessionId }) => jobs.upload(arg, sessionId).then(() => null, refuse),
    'bulk.start': (arg, { sessionId }) => jobs.start(arg, sessionId).catch(refuse),
    'bulk.stop': ({ jobId }) => (jobs.get(jobId).stop(), null),
    'bulk.forget': ({ jobId }) => (jobs.forget(jobId), null),
    'bulk.jobs': () => jobs.reports,
    'bulk.problems': ({ jobId }) =>
      jobs
        .get(jobId)
        .ledger.entries(0, MAX_SHOWN_PROBLEMS)
        .map(({ key, ...entry }) => ({ ...entry, key: key === undefined ? undefined : shownName(key) })),
    'bulk.download': async ({ jobId, startByte }) => {
      const { saved } = jobs.get(jobId).report
      if (saved === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSuchJob)
      return (await readExported(saved, startByte).catch(refuse)).toString('base64')
    },
    'bulk.report': ({ jobId, from }) => reportTable(jobs.get(jobId), from),
  }
}

function refuse(error: unknown): never {
  throw error instanceof BulkRefusal ? new Refusal('REFUSED', error.text) : error
}
