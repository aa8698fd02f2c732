import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { until } from '../../tools/support/until.ts'
import { type ExportLab, expectSuccess, PASSWORD } from './export-lab.ts'
import type { Env } from './paper-network.ts'

/** A client with 1,000 keys, in one of the lab's namespaces. It uses TLS if the export has certificates. */
export class Application {
  readonly #lab: ExportLab
  readonly #place: string
  readonly #seed: () => string
  readonly #env: Env

  constructor(lab: ExportLab, place: string, seed: () => string, env: Env = {}) {
    this.#lab = lab
    this.#place = place
    this.#seed = seed
    this.#env = { PASSWORD, ...env }
  }

  async fill(): Promise<void> {
    expect(expectSuccess(await this.#lab.network.run(this.#place, this.#words('fill'), this.#env))).toBe('1000\n')
  }

  async countKeys(): Promise<number> {
    return Number(expectSuccess(await this.#lab.network.run(this.#place, this.#words('count'), this.#env)))
  }

  /** It reads and writes all the while. No command may fail, and no key or acknowledged write may be lost. */
  async expectUndisturbedBy(work: () => Promise<unknown>): Promise<void> {
    const client = this.#lab.network.start(this.#place, this.#words('traffic'), this.#env)
    await until('the client reads', () => client.output().includes('running'))
    await work()
    await client.stop()
    const { reads, writes, failures } = JSON.parse(client.output().trim().split('\n').at(-1)!) as {
      reads: number
      writes: number
      failures: string[]
    }
    expect(failures).toEqual([])
    expect(Math.min(reads, writes)).toBeGreaterThan(50)
    expect(await this.countKeys()).toBe(1000)
  }

  #words(task: string): string[] {
    const secrets = join(this.#lab.folder, 'secrets')
    return [
      process.execPath,
      join(import.meta.dirname, 'strict-client.ts'),
      task,
      this.#seed(),
      ...(existsSync(join(secrets, 'ca.crt')) ? [secrets] : []),
    ]
  }
}
