import { asExpected, compareKeys, type Difference, keyId, readServers } from '../support/people-data/compare-keys.ts'
import type { KeyState } from '../support/people-data/key-state.ts'
import { drawPeopleKeys, type PeopleKey } from '../support/people-data/people-keys.ts'
import { ServerData } from '../support/people-data/server-data.ts'
import { clusterDatabases, expiresFields } from '../support/server-kinds.ts'
import { breakSlots } from './break-slots.ts'
import { chance, type Draw } from './draw.ts'
import { DrawnCluster } from './drawn-cluster.ts'
import { type TribRun, TribRuns } from './trib-runs.ts'
import { disagreements, findOpenSlots, type Verdict } from './verdict.ts'
import { Writer } from './writer.ts'

export interface DrawnResult extends Verdict {
  readonly draw: Draw
  readonly runs: readonly TribRun[]
  readonly journals: string
  readonly logs: string
  readonly keyCount: number
  readonly writes: number
  readonly durationMs: number
}

/** Of each primary: operations take the lowest slots first. */
const FIRST_SLOTS = 40

/** Carries out what a seed draws, on servers of its own, and looks at what is left. */
export async function runDrawn(draw: Draw): Promise<DrawnResult> {
  const startedAt = performance.now()
  const cluster = await DrawnCluster.start(draw)
  const runs = new TribRuns(draw, cluster)
  const lab = new DataLab(draw, cluster)
  try {
    await lab.fill()
    lab.startWriters()
    const stuck = await runs.toTheEnd()
    const writes = await lab.stopWriters()
    const downs = cluster.downs()
    const address = cluster.places.addresses[1]!
    const complaints = [...(stuck === undefined ? [] : [stuck]), ...lab.complaints(), ...(downs.length > 0 ? [] : await disagreements(cluster, address, (one) => runs.check(one)))]
    const openSlots = await findOpenSlots(cluster)
    const differences = await lab.differences(runs.isTakenBack || stuck !== undefined)
    return { draw, runs: runs.runs, journals: runs.journals(), logs: cluster.logs(), keyCount: lab.keyCount, writes, downs, complaints, openSlots, differences, durationMs: performance.now() - startedAt }
  } finally {
    await lab.close()
    runs.remove()
    await cluster.stop()
  }
}

/** The data of a run: what was there before, what clients write meanwhile, and what must be there in the end. */
class DataLab {
  private readonly draw: Draw
  private readonly cluster: DrawnCluster
  private readonly writers: Writer[] = []
  private expected = new Map<string, KeyState>()
  private imported = new Map<string, KeyState>()

  constructor(draw: Draw, cluster: DrawnCluster) {
    this.draw = draw
    this.cluster = cluster
  }

  get keyCount(): number {
    return this.expected.size + this.imported.size
  }

  async fill(): Promise<void> {
    const { operation, seed } = this.draw
    const keys = this.drawKeys(4)
    const firsts = operation.slotCounts.map((_, index) => operation.slotCounts.slice(0, index).reduce((sum, count) => sum + count, 0))
    const ownerOf = (slot: number): number => firsts.findLastIndex((first) => slot >= first)
    this.expected = await this.seen([0, 1, 2], (servers) => Promise.all(servers.map((server, index) => server.write(keys.filter(({ slot }) => ownerOf(slot) === index)))))
    if (operation.name === 'fix') await breakSlots(chance(seed, 6), this.cluster, this.slots())
    if (this.cluster.standalone !== undefined) await this.fillStandalone(keys)
  }

  startWriters(): void {
    const ports = this.cluster.nodes.slice(0, 3).map(({ port }) => port)
    for (let i = 0; i < this.draw.writerCount; i++) this.writers.push(new Writer(ports, i, this.draw.seed, this.slots()))
    for (const writer of this.writers) writer.start()
  }

  async stopWriters(): Promise<number> {
    const turns = await Promise.all(this.writers.map((writer) => writer.stop()))
    return turns.reduce((sum, count) => sum + count, 0)
  }

  complaints(): string[] {
    return this.writers.flatMap(({ complaints }) => complaints)
  }

  /** @param isPartial where the operation was taken back: what was imported may be at either side */
  async differences(isPartial: boolean): Promise<Difference[]> {
    const isCopied = this.draw.operation.argv(this.cluster.places).includes('--copy')
    const written = this.writers.flatMap((writer) => [...writer.expected()])
    const { standalone } = this.cluster
    const holders = await this.primaries()
    const servers = holders.map(({ port }) => this.serverAt(port))
    const source = standalone === undefined ? [] : [new ServerData(standalone.port)]
    try {
      const own = new Map([...this.expected, ...written])
      if (!isCopied) return compareKeys(new Map([...own, ...this.imported]), await readServers([...servers, ...source]))
      const atSource = compareKeys(this.imported, await readServers(source))
      const inCluster = compareKeys(isPartial ? own : new Map([...own, ...this.imported]), await readServers(servers), this.imported)
      return [...atSource, ...inCluster]
    } finally {
      for (const server of [...servers, ...source]) server.close()
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.writers.map((writer) => writer.stop()))
  }

  private async primaries(): Promise<{ readonly port: number }[]> {
    const { nodes } = this.cluster
    const living = nodes.filter((node) => this.cluster.living().includes(node))
    const roles = await Promise.all(living.map((node) => node.call('role')))
    return living.filter((_, i) => String((roles[i] as unknown[])[0]) === 'master')
  }

  private serverAt(port: number): ServerData {
    return new ServerData(port, clusterDatabases(this.draw.kind))
  }

  /** What servers hold once something was written to them. */
  private async seen(indexes: readonly number[], write: (servers: readonly ServerData[]) => Promise<unknown>): Promise<Map<string, KeyState>> {
    const servers = indexes.map((index) => this.serverAt(this.cluster.nodes[index]!.port))
    try {
      await write(servers)
      return asExpected(await readServers(servers))
    } finally {
      for (const server of servers) server.close()
    }
  }

  /** Other names than those of the cluster: whose value counts where both have a key is a question of its own. */
  private async fillStandalone(others: readonly PeopleKey[]): Promise<void> {
    const taken = new Set(others.map(({ name }) => keyId(name)))
    const keys = this.drawKeys(5).filter(({ name }) => !taken.has(keyId(name))).map((key) => ({ ...key, database: 0 }))
    const server = new ServerData(this.cluster.standalone!.port)
    await server.write([...new Map(keys.map((key) => [keyId(key.name), key])).values()])
    this.imported = asExpected(await readServers([server]))
    server.close()
  }

  private drawKeys(question: number): PeopleKey[] {
    const { kind, seed, keyCount } = this.draw
    return drawPeopleKeys(chance(seed, question), { slots: this.slots(), databases: clusterDatabases(kind), hasFieldExpiry: expiresFields(kind), nowMs: Date.now(), keyCount })
  }

  /** Where the keys are: those first that move first. */
  private slots(): number[] {
    const { slotCounts, source } = this.draw.operation
    const ranges = slotCounts.map((count, index) => {
      const first = slotCounts.slice(0, index).reduce((sum, one) => sum + one, 0)
      return Array.from({ length: Math.min(count, FIRST_SLOTS) }, (_, i) => first + i)
    })
    return [...ranges[source]!, ...ranges.filter((_, index) => index !== source).flat()]
  }
}
