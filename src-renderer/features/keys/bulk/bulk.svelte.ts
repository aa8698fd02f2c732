import { createContext } from 'svelte'
import type { BulkOrder, BulkPreview, JobReport, NodeMemory, Problem } from '../../../../src-main/contract/bulk.ts'
import type { ErrorCode, Result } from '../../../../src-main/contract/errors.ts'
import type { KeyFilter } from '../../../../src-main/contract/model.ts'
import { formatCount } from '../../../../src-main/shared/format.ts'
import type { Message } from '../../../../src-main/shared/message.ts'
import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'

const UPLOAD_BYTES = 512 * 1024

/** What the dialog is open for. */
export interface Proposal extends KeyspaceAddress {
  readonly order: BulkOrder
  readonly file?: File | undefined
}

export function isRunning({ endedAtMs }: JobReport): boolean {
  return endedAtMs === undefined
}

/** The jobs of all connections, and the one that the user is about to start. */
export class Bulk {
  readonly around: FeatureContext
  jobs = $state.raw<readonly JobReport[]>([])
  /** The filter in the form of the page. */
  filter = $state.raw<KeyFilter>({ pattern: '' })
  proposal = $state.raw<Proposal | undefined>(undefined)
  preview = $state.raw<BulkPreview | undefined>(undefined)
  /** From 0 to 1, while a file is being sent. */
  sentShare = $state<number | undefined>(undefined)
  failure = $state.raw<{ readonly code: ErrorCode; readonly message: Message } | undefined>(undefined)
  isStarting = $state(false)
  /** A job has ended that may have changed keys. Whoever lists keys sets it back. */
  hasChangedKeys = $state(false)
  /** The connection whose reports are on the screen. The end of other jobs gets a notice. */
  shownId: string | undefined
  #previewCount = 0
  /** The files of imports, for running them again. */
  #files: readonly { readonly jobId: string; readonly file: File }[] = []

  constructor(around: FeatureContext) {
    this.around = around
    around.bridge.on('bulk.changed', ({ jobs }) => this.#take(jobs))
    around.bridge.on('bulk.previewed', (preview) => {
      if (preview.previewId === String(this.#previewCount)) this.preview = preview
    })
    around.bridge.onLink((status) => {
      if (status === 'open') void this.#load()
    })
  }

  /** Opens the dialog for work on these keys. Nothing is done until the user starts it there. */
  propose(kind: 'delete' | 'expire' | 'copy' | 'export', connectionId: string, filter: KeyFilter): void {
    const orders = {
      delete: { kind: 'delete', filter },
      expire: { kind: 'expire', filter, seconds: 3600 },
      copy: { kind: 'copy', filter, targetId: connectionId, oldPrefix: '', newPrefix: '', replaces: false },
      export: { kind: 'export', filter, format: 'jsonl', path: '' },
    } as const
    void this.#open({ ...this.around.connections.addressOf(connectionId), order: orders[kind] })
  }

  proposeImport(connectionId: string, file: File): void {
    void this.#open({
      ...this.around.connections.addressOf(connectionId),
      order: { kind: 'import', fileName: file.name, replaces: false },
      file,
    })
  }

  /** After a reload, the page no longer has the file of an import. */
  canRepeat({ jobId, order }: JobReport): boolean {
    return order.kind !== 'import' || this.#files.some((each) => each.jobId === jobId)
  }

  proposeAgain({ jobId, connectionId, keyspace, order }: JobReport): void {
    void this.#open({
      connectionId,
      keyspace,
      order: order.kind === 'export' ? { ...order, path: '' } : order,
      file: this.#files.find((each) => each.jobId === jobId)?.file,
    })
  }

  dismiss(): void {
    if (this.proposal === undefined) return
    this.#close()
    void this.around.bridge.call('bulk.dismiss', {})
  }

  /** @returns whether it has started */
  async start(order: BulkOrder): Promise<boolean> {
    const { proposal } = this
    if (proposal === undefined || this.isStarting) return false
    this.isStarting = true
    const result = await this.around.bridge.call('bulk.start', {
      connectionId: proposal.connectionId,
      keyspace: proposal.keyspace,
      order,
      speed: this.around.settings.scanSpeed,
    })
    this.isStarting = false
    this.failure = result.ok ? undefined : result
    if (!result.ok) return false
    const { jobId } = result.value
    if (proposal.file !== undefined)
      this.#files = [
        ...this.#files.filter((each) => this.jobs.some((job) => job.jobId === each.jobId)),
        { jobId, file: proposal.file },
      ]
    // News of it may have come before the answer.
    if (!this.jobs.some((job) => job.jobId === jobId)) this.jobs = [result.value, ...this.jobs]
    this.#close()
    return true
  }

  async stop({ jobId }: JobReport): Promise<void> {
    this.#valueOf(await this.around.bridge.call('bulk.stop', { jobId }))
  }

  async forget({ jobId }: JobReport): Promise<void> {
    this.#valueOf(await this.around.bridge.call('bulk.forget', { jobId }))
  }

  async problemsOf(jobId: string): Promise<readonly Problem[]> {
    return this.#valueOf(await this.around.bridge.call('bulk.problems', { jobId })) ?? []
  }

  /** A keyspace that can't be asked has no figures. Starting a job there says why. */
  async memoryOf({ connectionId, keyspace }: KeyspaceAddress): Promise<readonly NodeMemory[]> {
    const result = await this.around.bridge.call('bulk.memory', { connectionId, keyspace })
    return result.ok ? result.value : []
  }

  /** The whole report as CSV. */
  async reportOf({ jobId }: JobReport): Promise<string | undefined> {
    let text = ''
    for (let from: number | undefined = 0; from !== undefined;) {
      const part: { text: string; next: number | undefined } | undefined = this.#valueOf(
        await this.around.bridge.call('bulk.report', { jobId, from }),
      )
      if (part === undefined) return undefined
      text += part.text
      from = part.next
    }
    return text
  }

  async #open(proposal: Proposal): Promise<void> {
    this.#close()
    this.proposal = proposal
    const { connectionId, keyspace, order, file } = proposal
    if (file !== undefined && !(await this.#send(file, proposal))) return
    const filter = order.kind === 'import' ? undefined : order.filter
    const result = await this.around.bridge.call('bulk.preview', {
      previewId: String(this.#previewCount),
      connectionId,
      keyspace,
      filter,
      speed: this.around.settings.scanSpeed,
    })
    if (!result.ok && this.proposal === proposal) this.failure = result
  }

  #close(): void {
    this.#previewCount++
    this.proposal = this.preview = this.failure = this.sentShare = undefined
  }

  /** Each piece waits until the last is on the disk. @returns whether all of the file has arrived */
  async #send(file: File, proposal: Proposal): Promise<boolean> {
    for (let offset = 0; offset === 0 || offset < file.size; offset += UPLOAD_BYTES) {
      this.sentShare = offset / Math.max(1, file.size)
      const base64 = await base64Of(file.slice(offset, offset + UPLOAD_BYTES))
      if (this.proposal !== proposal) return false
      const result =
        base64 === undefined
          ? ({ ok: false, code: 'REFUSED', message: 'the file has to be chosen again' } as const)
          : await this.around.bridge.call('bulk.upload', { offset, base64 })
      if (this.proposal !== proposal) return false
      if (result.ok) continue
      this.failure = result
      break
    }
    this.sentShare = undefined
    return this.failure === undefined
  }

  async #load(): Promise<void> {
    // The services have dropped the preview and the file together with the old link.
    if (this.proposal !== undefined) void this.#open(this.proposal)
    this.#take(this.#valueOf(await this.around.bridge.call('bulk.jobs', {})) ?? this.jobs)
  }

  #take(jobs: readonly JobReport[]): void {
    const before = (jobId: string): JobReport | undefined => this.jobs.find((job) => job.jobId === jobId)
    const text = this.around.language.messages.bulk
    for (const job of jobs) {
      const known = before(job.jobId)
      if (isRunning(job) || (known !== undefined && !isRunning(known))) continue
      if (job.order.kind !== 'export') this.hasChangedKeys = true
      if (known === undefined || job.connectionId === this.shownId) continue
      this.around.notices.tell(
        `${text.kinds[job.order.kind]}: ${text.states[job.state]}`,
        text.notice(job.connectionName, formatCount(job.total.done)),
        job.state === 'complete' ? 'ok' : 'warn',
      )
    }
    // A report that has ended doesn't change, so its card need not be drawn again.
    this.jobs = jobs.map((job) => (before(job.jobId)?.endedAtMs === undefined ? job : before(job.jobId)!))
  }

  #valueOf<T>(result: Result<T>): T | undefined {
    if (!result.ok) this.around.notices.fail(result)
    return result.ok ? result.value : undefined
  }
}

/** @returns undefined if the file was changed or removed after it was chosen */
function base64Of(piece: Blob): Promise<string | undefined> {
  return new Promise((resolve) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '')
    reader.onerror = () => resolve(undefined)
    reader.readAsDataURL(piece)
  })
}

export const [getBulk, setBulk] = createContext<Bulk>()
