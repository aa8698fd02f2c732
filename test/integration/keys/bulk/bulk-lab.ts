import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { Redis } from 'ioredis'
import Papa from 'papaparse'
import { expect, vi } from 'vitest'
import type { BulkOrder, BulkPreview, JobReport } from '../../../../src-main/contract/bulk.ts'
import type { CallArgument } from '../../../../src-main/contract/contract.ts'
import type { ScanSpeed } from '../../../../src-main/contract/model.ts'
import { type RunningSandbox, type SandboxOptions, startSandbox } from '../../../../src-main/library.ts'
import { createServices, type Services } from '../../../../src-main/services/index.ts'
import { startWebShell, type WebShell } from '../../../../src-main/web/web-shell.ts'
import { inEnglish } from '../../../tools/support/in-english.ts'
import { BridgePage } from '../../services/bridge-page.ts'
import { startNodes, stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { serverProgram, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'

const UPLOAD_BYTES = 512 * 1024

export interface Standalone {
  readonly id: string
  readonly port: number
  readonly client: Redis
}

/** The services with a page, and servers that the app did not start itself. */
export class BulkLab {
  readonly home = mkdtempSync(join(tmpdir(), 'slotscope-bulk-'))
  readonly services: Services
  page!: BridgePage
  #shell!: WebShell
  readonly #logged: string[] = []
  readonly #sandboxes: RunningSandbox[] = []
  readonly #servers: TestNode[] = []
  readonly #clients: Redis[] = []
  #fileCount = 0

  private constructor() {
    vi.stubEnv('SLOTSCOPE_HOME', this.home).stubEnv('XDG_DATA_HOME', this.home)
    this.services = createServices({ version: '0.0.0', shell: 'web', log: (line) => this.#logged.push(line) })
  }

  static async open(): Promise<BulkLab> {
    const lab = new BulkLab()
    lab.#shell = await startWebShell({ services: lab.services, root: lab.home })
    lab.page = await BridgePage.open(lab.#shell.url)
    return lab
  }

  async reload(): Promise<void> {
    this.page.close()
    this.page = await BridgePage.open(this.#shell.url)
  }

  async sandbox(kind: ServerKind, options: SandboxOptions): Promise<RunningSandbox> {
    const engine = kind === 'slotscope' ? 'embedded' : kind.startsWith('valkey') ? 'valkey-server' : 'redis-server'
    if (kind !== 'slotscope' && kind !== 'redis-server') {
      const programs = mkdtempSync(join(this.home, 'programs-'))
      symlinkSync(serverProgram(kind), join(programs, engine))
      vi.stubEnv('PATH', `${programs}${delimiter}${process.env['PATH']}`)
    }
    this.#sandboxes.push(await startSandbox({ engine, ...options }))
    return this.#sandboxes.at(-1)!
  }

  async standalone(kind: ServerKind): Promise<Standalone> {
    const [server] = await startNodes(kind, 1, ['--save', ''])
    this.#servers.push(server!)
    return { id: await this.connect(server!.port), port: server!.port, client: this.client(server!.port) }
  }

  /** Connects as a new user with these rules. */
  async connectAs({ client, port }: Standalone, rules: string): Promise<string> {
    const username = rules.replaceAll(' ', '')
    await client.call('ACL', 'SETUSER', username, 'on', '>secret', ...rules.split(' '))
    return this.connect(port, { username, password: 'secret' })
  }

  /** For one node. It may be killed, so the client doesn't dial again. */
  client(port: number): Redis {
    this.#clients.push(new Redis({ port, retryStrategy: () => null }).on('error', () => undefined))
    return this.#clients.at(-1)!
  }

  async connect(port: number, more: Partial<CallArgument<'connection.open'>> = {}): Promise<string> {
    return (await this.page.value('connection.open', { host: '127.0.0.1', port, ...more })).connectionId
  }

  async start(connectionId: string, order: BulkOrder, speed: ScanSpeed = 'fast'): Promise<string> {
    return (await this.page.value('bulk.start', { connectionId, order, speed })).jobId
  }

  async report(jobId: string): Promise<JobReport> {
    return (await this.page.value('bulk.jobs', {})).find((job) => job.jobId === jobId)!
  }

  ended(jobId: string): Promise<JobReport> {
    return until(
      'the job ends',
      async () => {
        const job = await this.report(jobId)
        return job.endedAtMs !== undefined && job
      },
      110_000,
    )
  }

  async run(connectionId: string, order: BulkOrder, speed?: ScanSpeed): Promise<JobReport> {
    return this.ended(await this.start(connectionId, order, speed))
  }

  async export(
    connectionId: string,
    format: 'jsonl' | 'csv' = 'jsonl',
    speed?: ScanSpeed,
  ): Promise<{ job: JobReport; file: Buffer }> {
    const job = await this.run(
      connectionId,
      { kind: 'export', filter: { pattern: '' }, format, path: join(this.home, `export-${++this.#fileCount}`) },
      speed,
    )
    return { job, file: readFileSync(job.saved!.path) }
  }

  copy(
    connectionId: string,
    targetId: string,
    more: Partial<Extract<BulkOrder, { kind: 'copy' }>> = {},
    speed?: ScanSpeed,
  ): Promise<JobReport> {
    return this.run(
      connectionId,
      { kind: 'copy', filter: { pattern: '' }, targetId, oldPrefix: '', newPrefix: '', replaces: false, ...more },
      speed,
    )
  }

  async previewOf(connectionId: string, file: Buffer): Promise<BulkPreview> {
    const previewId = String(++this.#fileCount)
    await this.upload(file)
    await this.page.value('bulk.preview', { previewId, connectionId, speed: 'fast' })
    return until('the file is read', () =>
      this.page.events('bulk.previewed').find((preview) => preview.previewId === previewId && preview.isOver),
    )
  }

  async reasons({ jobId }: JobReport): Promise<string[]> {
    return (await this.page.value('bulk.problems', { jobId })).map(({ key, reason }) => `${key}: ${reason}`)
  }

  async upload(file: Buffer): Promise<void> {
    for (let offset = 0; offset < file.length; offset += UPLOAD_BYTES)
      await this.page.value('bulk.upload', { offset, base64: file.toString('base64', offset, offset + UPLOAD_BYTES) })
  }

  async import(connectionId: string, file: Buffer, replaces = false): Promise<JobReport> {
    await this.upload(file)
    return this.run(connectionId, { kind: 'import', fileName: 'keys', replaces })
  }

  /** The report as users save it. */
  async savedReport({ jobId }: JobReport): Promise<Record<string, string>[]> {
    let text = ''
    for (let from: number | undefined = 0; from !== undefined;) {
      const part: { text: string; next: number | undefined } = await this.page.value('bulk.report', { jobId, from })
      text += part.text
      from = part.next
    }
    return Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true }).data
  }

  async close(): Promise<void> {
    this.page.close()
    for (const client of this.#clients) client.disconnect()
    await Promise.all([this.#shell.close(), this.services.close()])
    await Promise.all(this.#sandboxes.map((sandbox) => sandbox.stop()))
    await stopNodes(this.#servers)
    vi.unstubAllEnvs()
    rmSync(this.home, { recursive: true, force: true })
    expect(this.#logged).toEqual([])
  }
}

/** The verdict, and then the remarks. */
export function verdictOf({ state, remarks }: JobReport): string[] {
  return [state, ...inEnglish(remarks.map(({ text }) => text))]
}

/** Writes keys that a node serves. @returns their names */
export async function fill(node: Redis, prefix: string, count: number): Promise<string[]> {
  for (let tag = 0; ; tag++) {
    const keys = Array.from({ length: count }, (_, index) => `${prefix}{${tag}}${index}`)
    const isOwn = await node.exists(keys[0]!).then(
      () => true,
      (error: Error) => (error.message.startsWith('MOVED') ? false : Promise.reject(error)),
    )
    if (isOwn) return node.mset(keys.flatMap((key) => [key, 'v'])).then(() => keys)
  }
}
