import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from 'ioredis'
import { expect } from 'vitest'
import { preloading } from '../../../tools/support/preloading.ts'
import { type Finished, slotscope } from '../../../tools/support/program.ts'
import { type ServerKind, startNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import { type Captured, capture } from '../../../unit/trib/capture.ts'
import { builtTrib } from '../built-trib.ts'
import { wrongSamples, writeSamples } from '../sample-data.ts'
import { TribCluster } from '../trib-cluster.ts'
import type { CrashSubject } from './crash-subject.ts'

const PRELOAD = preloading(new URL('../../../tools/support/crash-after.ts', import.meta.url))
/** Tags of slots 0 to 3, the lowest there are: those that move. */
export const TAGS = ['{3560}', '{22179}', '{48756}', '{2977}']
const CROWD = 2500
/** Twenty in each slot, and a crowd in the last one. */
const KEY_NAMES = [
  ...Array.from({ length: 80 }, (_, i) => `${TAGS[i % TAGS.length]!}:${i}`),
  ...Array.from({ length: CROWD }, (_, i) => `${TAGS.at(-1)!}:crowd:${i}`),
]
export const KEYS = KEY_NAMES.length
/** Where the journals of runs are that were not killed. */
const SCRATCH = 'scratch'

/** Three primaries, and a node that is not in the cluster. */
export class CrashLab {
  readonly cluster: TribCluster
  /** Servers that are in no cluster: none until a subject asks for them. */
  fresh: readonly TestNode[] = []
  standalone: TestNode | undefined
  private readonly ids: string[]

  private constructor(cluster: TribCluster) {
    this.cluster = cluster
    this.ids = [...cluster.ids]
  }

  /** @param extra further arguments of the cluster's nodes */
  static async start(kind: ServerKind = 'redis-server', extra: readonly string[] = []): Promise<CrashLab> {
    const cluster = await TribCluster.start(kind, { primaries: 3, spare: 1, extra })
    const lab = new CrashLab(cluster)
    await lab.withClient((client) => writeSamples(client, KEY_NAMES))
    return lab
  }

  async startFresh(): Promise<void> {
    if (this.fresh.length === 0) this.fresh = await startNodes(this.cluster.nodes[0]!.kind, 3)
  }

  async startStandalone(): Promise<TestNode> {
    return (this.standalone ??= (await startNodes(this.cluster.nodes[0]!.kind, 1, ['--save', '']))[0]!)
  }

  /** Keys whose value or expiry is another than in the beginning. */
  wrongKeys(keys = KEY_NAMES): Promise<string[]> {
    return this.withClient((client) => wrongSamples(client, keys))
  }

  private async withClient<T>(act: (client: Cluster) => Promise<T>): Promise<T> {
    const client = this.cluster.client()
    try {
      return await act(client)
    } finally {
      client.disconnect()
    }
  }

  get seed(): string {
    return this.cluster.address(2)
  }

  id(index: number): string {
    return this.ids[index]!
  }

  /** Servers that spread FORGET let a node come back after a minute only, unless it has a new id. Its keys must be gone. */
  async renewId(index: number): Promise<void> {
    await this.cluster.nodes[index]!.call('cluster', 'reset', 'hard')
    this.ids[index] = await this.cluster.nodes[index]!.text('cluster', 'myid')
  }

  /** A run in a process of its own, that may be killed. */
  killable({ argv, uncounted }: CrashSubject, env: Record<string, string>): Promise<Finished> {
    this.clearJournals()
    return slotscope(['trib', ...argv(this)], {
      env: {
        XDG_DATA_HOME: this.cluster.journalFolder,
        ...PRELOAD,
        CRASH_SKIP: uncounted ?? '',
        ...env,
      },
      timeoutMs: 60_000,
    })
  }

  /** How many commands a whole run sends. */
  async commandCount(subject: CrashSubject, env: Record<string, string>): Promise<number> {
    const file = join(this.cluster.journalFolder, 'count')
    const { code, stdout, stderr } = await this.killable(subject, { CRASH_COUNT_FILE: file, ...env })
    expect(code, stdout + stderr).toBe(0)
    return Number(readFileSync(file, 'utf8'))
  }

  /** The operation that was interrupted, if any began. */
  async unfinished(): Promise<string | undefined> {
    return (await this.trib('resume')).stdout.match(/^[a-z-]+-\d{8}-\S+/m)?.[0]
  }

  /** Whether an operation has begun since the journals were cleared. */
  hasBegun(): boolean {
    return existsSync(this.journals) && readdirSync(this.journals).some((name) => name.endsWith('.jsonl'))
  }

  /** `trib` reads all journals, and a run with every point would leave a thousand. */
  private clearJournals(): void {
    for (const folder of [this.journals, join(this.cluster.journalFolder, SCRATCH)])
      rmSync(folder, { recursive: true, force: true })
  }

  get journals(): string {
    return join(this.cluster.journalFolder, 'slotscope', 'trib')
  }

  trib(...argv: string[]): Promise<Captured> {
    return capture(builtTrib, argv, { env: { XDG_DATA_HOME: this.cluster.journalFolder } })
  }

  /** Something that has to succeed, whose journal is nobody's concern. */
  async succeed(...argv: string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await capture(builtTrib, argv, {
      env: { XDG_DATA_HOME: join(this.cluster.journalFolder, SCRATCH) },
    })
    expect(exitCode, `${argv.join(' ')}: ${stdout}${stderr}`).toBe(0)
    return stdout
  }

  /** Keys of slots 0 to 3, at every node; a key at two nodes counts twice. */
  async expectKeys(): Promise<void> {
    let total = 0
    for (const node of this.cluster.nodes.slice(0, 3))
      for (let slot = 0; slot < TAGS.length; slot++)
        total += Number(await node.text('cluster', 'countkeysinslot', slot))
    expect(total).toBe(KEYS)
  }

  /** check finds nothing, as soon as gossip has told everybody. */
  async expectWhole(): Promise<void> {
    await until(
      'check finds nothing',
      async () => {
        const { exitCode, stdout } = await this.trib('check', this.seed)
        if (exitCode !== 0) throw new Error(stdout)
        return true
      },
      15_000,
    )
    await this.expectKeys()
  }

  /** Brings slots 0 to 3 back to the first node, whoever has them. */
  async gatherLowSlots(): Promise<void> {
    const nodes = this.cluster.nodes.slice(0, 3)
    for (const index of [1, 2]) {
      for (let slot = 0; slot < TAGS.length; slot++) await this.bringHome(slot, index, nodes)
    }
    await this.expectWhole()
  }

  private async bringHome(slot: number, index: number, nodes: readonly TestNode[]): Promise<void> {
    const keys = (await nodes[index]!.call('cluster', 'getkeysinslot', slot, KEYS)) as string[]
    if (keys.length === 0) return
    await nodes[0]!.call('cluster', 'setslot', slot, 'importing', this.id(index))
    await nodes[index]!.call('cluster', 'setslot', slot, 'migrating', this.id(0))
    await nodes[index]!.call('migrate', '127.0.0.1', nodes[0]!.port, '', 0, 5000, 'keys', ...keys)
    for (const node of nodes) await node.call('cluster', 'setslot', slot, 'node', this.id(0))
  }

  async stop(): Promise<void> {
    await this.cluster.stop()
    await Promise.all([...this.fresh, this.standalone].map((node) => node?.stop()))
  }
}
