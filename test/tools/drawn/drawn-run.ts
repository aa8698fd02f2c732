import { commonDatabases, hasFunctions, newestData } from '../support/kind-data.ts'
import { ownStates } from '../support/own-state.ts'
import { asExpected, compareKeys, type Difference, keyId, readServers } from '../support/people-data/compare-keys.ts'
import type { KeyState } from '../support/people-data/key-state.ts'
import { loadLibrary, missingLibraries } from '../support/people-data/libraries.ts'
import { drawPeopleKeys, type PeopleKey } from '../support/people-data/people-keys.ts'
import { randomBytes } from '../support/people-data/people-values.ts'
import { ServerData } from '../support/people-data/server-data.ts'
import { tagOfSlot } from '../support/people-data/slot-tags.ts'
import type { ServerKind } from '../support/server-kinds.ts'
import { breakSlots, leaveStrays } from './break-slots.ts'
import { chance, type Draw } from './draw.ts'
import { DrawnCluster, TIGHT_ROOM_BYTES } from './drawn-cluster.ts'
import { isUnsynced } from './drawn-hazards.ts'
import type { Hazard } from './refusals.ts'
import { type TribRun, TribRuns } from './trib-runs.ts'
import { disagreements, findHiddenKeys, findOpenSlots, type Verdict } from './verdict.ts'
import { verificationComplaints } from './verification-lines.ts'
import { Writer } from './writer.ts'

export interface DrawnResult extends Verdict {
  readonly draw: Draw
  readonly runs: readonly TribRun[]
  readonly refusals: readonly Hazard[]
  readonly journals: string
  readonly logs: string
  readonly keyCount: number
  readonly writes: number
  readonly durationMs: number
}

/** Of each primary: operations take the lowest slots first. */
const FIRST_SLOTS = 40
const BALLAST_VALUE_BYTES = 50_000
/** Three times what a tight target has room for. */
const BALLAST_KEYS = (3 * TIGHT_ROOM_BYTES) / BALLAST_VALUE_BYTES
const BALLAST_SLOTS = 4
/** One in so many of the cluster's keys has a namesake at the source, where an import is to replace. */
const SHARED_EVERY = 3
const [OWN_LIBRARY, IMPORTED_LIBRARY] = ['own', 'imported']

/** Carries out what a seed draws, on servers of its own, and looks at what is left. */
export async function runDrawn(draw: Draw): Promise<DrawnResult> {
  const startedAt = performance.now()
  const cluster = await DrawnCluster.start(draw)
  const runs = new TribRuns(draw, cluster)
  const lab = new DataLab(draw, cluster)
  try {
    await cluster.form()
    // A primary that got its keys before it had a replica has an offset of 0, as a replica without keys does.
    const areReplicasLate = isUnsynced(draw.replicas)
    if (!areReplicasLate) await cluster.attachReplicas()
    await lab.fill()
    if (areReplicasLate) await cluster.attachReplicas()
    await cluster.limitMemory()
    lab.startWriters()
    const stuck = await runs.toTheEnd()
    await runs.lift('no room')
    await runs.lift('unsynced replica')
    const writes = await lab.stopWriters()
    const downs = cluster.downs()
    const unrest =
      downs.length > 0
        ? []
        : [...(await disagreements(draw, cluster, (one) => runs.check(one))), ...(await findHiddenKeys(cluster))]
    const openSlots = await findOpenSlots(cluster)
    const isPartial = runs.isTakenBack || stuck !== undefined
    const differences = await lab.differences(isPartial)
    const lacking = await lab.lackingLibraries(isPartial)
    const isLoss = lacking.length > 0 || differences.some(({ kind }) => kind !== 'came back')
    const complaints = [
      ...(stuck === undefined ? [] : [stuck]),
      ...runs.complaints,
      ...verificationComplaints(runs.runs, isLoss),
      ...lacking,
      ...lab.complaints(),
      ...unrest,
    ]
    return {
      draw,
      runs: runs.runs,
      refusals: runs.refusals,
      journals: runs.journals(),
      logs: cluster.logs(),
      keyCount: lab.keyCount,
      writes,
      downs,
      complaints,
      openSlots,
      differences,
      durationMs: performance.now() - startedAt,
    }
  } catch (error) {
    const complaints = [`it could not be carried out: ${error instanceof Error ? error.stack! : String(error)}`]
    return {
      draw,
      runs: runs.runs,
      refusals: runs.refusals,
      journals: runs.journals(),
      logs: cluster.logs(),
      keyCount: lab.keyCount,
      writes: 0,
      downs: cluster.downs(),
      complaints,
      openSlots: [],
      differences: [],
      durationMs: performance.now() - startedAt,
    }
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
  /** Writes at the source of a live import. */
  private sourceWriter: Writer | undefined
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
    const { operation, seed, versions, strays, hasLibrary } = this.draw
    const ownerOf = (slot: number): number =>
      operation.slotCounts.findLastIndex((_, index) => slot >= this.firstSlotOf(index))
    const ofSource = [
      ...this.drawKeys(4, versions.from),
      ...(operation.name === 'import' ? [] : this.ballast(operation.source)),
    ]
    const ofOthers = versions.from === versions.to ? ofSource : this.drawKeys(4, versions.to)
    this.expected = await this.seen([0, 1, 2], (servers) =>
      Promise.all(
        servers.map((server, index) =>
          server.write(
            (index === operation.source ? ofSource : ofOthers).filter(({ slot }) => ownerOf(slot) === index),
          ),
        ),
      ),
    )
    if (hasLibrary) await loadLibrary(this.cluster.nodes.slice(0, 3), OWN_LIBRARY)
    if (operation.name === 'fix') await breakSlots(chance(seed, 6), this.cluster, this.slots())
    if (strays !== undefined)
      for (const [id, state] of await leaveStrays(
        chance(seed, 6),
        this.cluster,
        strays,
        this.firstSlotsOf(strays.owner),
      ))
        this.expected.set(id, state)
    if (this.cluster.standalone !== undefined) await this.fillStandalone([...ofSource, ...ofOthers])
  }

  /** At primaries with slots. @param isPartial as for `differences` */
  async lackingLibraries(isPartial: boolean): Promise<string[]> {
    const { hasLibrary, operation, versions } = this.draw
    if (!hasLibrary) return []
    // A replica has only what its primary could have.
    const own = operation.name === 'failover' && !hasFunctions(versions.from) ? [] : [OWN_LIBRARY]
    const names = [
      ...own,
      ...(operation.name === 'import' && hasFunctions(versions.from) && !isPartial ? [IMPORTED_LIBRARY] : []),
    ]
    const primaries = await this.cluster.primaries()
    const states = await ownStates(primaries)
    const serving = primaries.filter((_, i) => states[i]!.split(' ').length > 2)
    return (
      await Promise.all(
        serving.map(async (node) =>
          (await missingLibraries(node, names)).map((name) => `node ${node.port} lacks the function library ${name}`),
        ),
      )
    ).flat()
  }

  startWriters(): void {
    const ports = this.cluster.nodes.slice(0, 3).map(({ port }) => port)
    for (let i = 0; i < this.draw.writerCount; i++)
      this.writers.push(new Writer(ports, i, this.draw.seed, this.slots()))
    if (this.draw.operation.importManner?.way === 'live')
      this.sourceWriter = new Writer(this.cluster.standalone!.port, this.writers.length, this.draw.seed, this.slots())
    for (const writer of this.allWriters) writer.start()
  }

  private get allWriters(): Writer[] {
    return this.sourceWriter === undefined ? this.writers : [...this.writers, this.sourceWriter]
  }

  async stopWriters(): Promise<number> {
    const turns = await Promise.all(this.allWriters.map((writer) => writer.stop()))
    return turns.reduce((sum, count) => sum + count, 0)
  }

  complaints(): string[] {
    return this.allWriters.flatMap(({ complaints }) => complaints)
  }

  /** @param isPartial where the operation was taken back: what was imported may be at either side */
  async differences(isPartial: boolean): Promise<Difference[]> {
    const { way, replaces } = this.draw.operation.importManner ?? {}
    const imported = new Map([...this.imported, ...(this.sourceWriter?.expected() ?? [])])
    const written = this.writers.flatMap((writer) => [...writer.expected()])
    const { standalone } = this.cluster
    const holders = await this.cluster.primaries()
    const servers = holders.map(({ port }) => this.serverAt(port))
    const source = standalone === undefined ? [] : [new ServerData(standalone.port)]
    try {
      const own = new Map([...this.expected, ...written])
      if (way === undefined || (way === 'move' && replaces === false))
        return compareKeys(new Map([...own, ...imported]), await readServers([...servers, ...source]))
      const atSource = compareKeys(way === 'move' && !isPartial ? new Map() : imported, await readServers(source))
      const inCluster = compareKeys(
        isPartial ? own : new Map([...own, ...imported]),
        await readServers(servers),
        way === 'copy' ? imported : undefined,
      )
      // A rollback leaves the copies of keys that the source has deleted or shortened since, as it can't tell that from a loss.
      return [
        ...atSource,
        ...inCluster.filter(({ text }) => !(isPartial && this.sourceWriter?.isNamedIn(text) === true)),
      ]
    } finally {
      for (const server of [...servers, ...source]) server.close()
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.allWriters.map((writer) => writer.stop()))
  }

  private serverAt(port: number): ServerData {
    return new ServerData(port, commonDatabases(this.draw.versions))
  }

  /** What servers hold once something was written to them. */
  private async seen(
    indexes: readonly number[],
    write: (servers: readonly ServerData[]) => Promise<unknown>,
  ): Promise<Map<string, KeyState>> {
    const servers = indexes.map((index) => this.serverAt(this.cluster.nodes[index]!.port))
    try {
      await write(servers)
      return asExpected(await readServers(servers))
    } finally {
      for (const server of servers) server.close()
    }
  }

  /** Other names than those of the cluster, unless the import is to replace. */
  private async fillStandalone(others: readonly PeopleKey[]): Promise<void> {
    const taken = new Set(others.map(({ name }) => keyId(name)))
    const keys = [...this.drawKeys(5, this.draw.versions.from), ...this.ballast(this.draw.operation.target)]
      .filter(({ name }) => !taken.has(keyId(name)))
      .map((key) => ({ ...key, database: 0 }))
    const shared =
      this.draw.operation.importManner?.replaces === true
        ? others.filter(({ database }, i) => database === 0 && i % SHARED_EVERY === 0)
        : []
    const namesakes = shared.map((key): PeopleKey => ({ ...key, commands: [['SET', key.name, 'of the source']] }))
    const server = new ServerData(this.cluster.standalone!.port)
    await server.write([...new Map([...keys, ...namesakes].map((key) => [keyId(key.name), key])).values()])
    this.imported = asExpected(await readServers([server]))
    server.close()
    if (this.draw.hasLibrary) await loadLibrary([this.cluster.standalone!], IMPORTED_LIBRARY)
  }

  private drawKeys(question: number, kind: ServerKind): PeopleKey[] {
    const { versions, seed, keyCount } = this.draw
    return drawPeopleKeys(chance(seed, question), {
      slots: this.slots(),
      databases: commonDatabases(versions),
      ...newestData(kind),
      nowMs: Date.now(),
      keyCount,
    })
  }

  /** More than a tight target has room for, in the first slots of a primary. */
  private ballast(index: number): PeopleKey[] {
    if (this.draw.memoryLimit?.isTight !== true) return []
    const value = randomBytes(chance(this.draw.seed, 11), BALLAST_VALUE_BYTES)
    return Array.from({ length: BALLAST_KEYS }, (_, i) => {
      const slot = this.firstSlotOf(index) + (i % BALLAST_SLOTS)
      const name = Buffer.from(`{${tagOfSlot(slot)}}:ballast:${i}`)
      return { name, slot, database: 0, commands: [['SET', name, value]] }
    })
  }

  /** Where the keys are: those first that move first. */
  private slots(): number[] {
    const { source } = this.draw.operation
    return [source, ...[0, 1, 2].filter((index) => index !== source)].flatMap((index) => this.firstSlotsOf(index))
  }

  private firstSlotsOf(index: number): number[] {
    return Array.from({ length: FIRST_SLOTS }, (_, i) => this.firstSlotOf(index) + i)
  }

  private firstSlotOf(index: number): number {
    return this.draw.operation.slotCounts.slice(0, index).reduce((sum, count) => sum + count, 0)
  }
}
