import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import { Seeded } from '../fuzz/seeded.ts'
import { newestData } from '../support/kind-data.ts'
import { hiddenKeyCount } from '../support/own-state.ts'
import {
  asExpected,
  compareKeys,
  type Difference,
  type ExpectedKeys,
  readServers,
  type Seen,
} from '../support/people-data/compare-keys.ts'
import type { KeyState } from '../support/people-data/key-state.ts'
import { loadLibrary, missingLibraries } from '../support/people-data/libraries.ts'
import { drawPeopleKeys, type PeopleKey } from '../support/people-data/people-keys.ts'
import { ServerData } from '../support/people-data/server-data.ts'
import type { TestNode } from '../support/redis-nodes.ts'
import type { ServerKind } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import type { Complaint } from './complaint.ts'
import { isUp, type KindCluster } from './kind-cluster.ts'

/** The slots with most of the keys are among the first of each primary, for those go first, and apart, so that keys are on their way all the time. */
const SLOTS = 30
const SLOTS_APART = 20
/** Half of them are in one slot. */
const KEYS = 3000
/** Of every primary. */
const OUTSIDE_SLOTS = Array.from({ length: SLOTS }, (_, i) => SLOT_COUNT - 1 - i * Math.floor(SLOT_COUNT / SLOTS))
export const OWN_LIBRARY = 'own'
const TOLD_DIFFERENCES = 5

/** The keys and function libraries that have to be in a cluster, whatever is done to it. */
export class KeptKeys {
  private readonly cluster: KindCluster
  private expected = new Map<string, KeyState>()
  private readonly libraries: string[] = []
  private seed = 1

  constructor(cluster: KindCluster) {
    this.cluster = cluster
  }

  /** Empties the cluster and fills it anew, so that sessions end while something is done to it. */
  async refill(): Promise<void> {
    const primaries = await this.cluster.primaries()
    for (const { node } of primaries) await node.call('flushall')
    const slots = primaries.flatMap(({ slotRanges }) => someSlots(slotRanges))
    for (const [kind, ofKind] of Map.groupBy(primaries, ({ node }) => node.kind)) {
      const keys = this.draw(kind, slots, this.cluster.databases)
      for (const { node, slotRanges } of ofKind) {
        const own = keys.filter(({ slot }) => slotRanges.some(([first, last]) => slot >= first && slot <= last))
        await withData([node], this.cluster.databases, ([data]) => data!.write(own))
      }
    }
    await loadLibrary(
      primaries.map(({ node }) => node),
      OWN_LIBRARY,
    )
    this.addLibrary(OWN_LIBRARY)
    this.expected = asExpected(await this.look())
    await until('replicas hold what was written', async () => {
      const difference = await this.cluster.replicaDifference()
      if (difference !== undefined) throw new Error(difference)
      return true
    })
  }

  /** Fills a server that is no member with keys that the cluster does not have, and gives them. */
  async fillStandalone(node: TestNode): Promise<ExpectedKeys> {
    const keys = this.draw(node.kind, OUTSIDE_SLOTS, 1).filter(
      ({ name }) => !this.expected.has(`0 ${name.toString('latin1')}`),
    )
    return withData([node], 1, async (servers) => {
      await servers[0]!.write(keys)
      return asExpected(await readServers(servers))
    })
  }

  /** From now on these have to be in the cluster, too. */
  add(keys: ExpectedKeys): void {
    for (const [id, state] of keys) this.expected.set(id, state)
  }

  /** From now on every primary with slots has to have it. */
  addLibrary(name: string): void {
    this.libraries.push(name)
  }

  /** What is lost, doubled, changed or too many in the cluster. */
  async complaints(): Promise<Complaint[]> {
    const primaries = await this.cluster.primaries()
    // A source removes what it gave away as a whole a moment later.
    for (const { node } of primaries)
      await until(`the node on port ${node.port} hides no keys`, async () => (await hiddenKeyCount(node)) === 0)
    const complaints = asComplaints(compareKeys(this.expected, await this.look()))
    for (const { node } of primaries.filter(({ slotCount }) => slotCount > 0)) {
      const missing = await missingLibraries(node, this.libraries)
      if (missing.length > 0)
        complaints.push({
          brief: 'functions are missing',
          detail: `The primary on port ${node.port} lacks the function libraries ${missing.join(', ')}.`,
        })
    }
    return complaints
  }

  /** By each member's own word whether it is a replica: others may not have heard yet. */
  private async look(): Promise<Seen> {
    // A server that is down never answers.
    const members = this.cluster.servers.filter((node) => this.cluster.members.has(node) && isUp(node))
    const isReplica = await Promise.all(
      members.map(async (node) => (await this.cluster.primaryIdOf(node)) !== undefined),
    )
    return withData(
      members.filter((_, i) => !isReplica[i]),
      this.cluster.databases,
      readServers,
    )
  }

  private draw(kind: ServerKind, slots: readonly number[], databases: number): PeopleKey[] {
    return drawPeopleKeys(new Seeded(this.seed++), {
      slots,
      databases,
      ...newestData(kind),
      nowMs: Date.now(),
      keyCount: KEYS,
    })
  }
}

/** What differs at a server that is no member. */
export async function compareStandalone(node: TestNode, expected: ExpectedKeys): Promise<Complaint[]> {
  return asComplaints(compareKeys(expected, await withData([node], 1, readServers)))
}

async function withData<T>(
  nodes: readonly TestNode[],
  databases: number,
  work: (servers: readonly ServerData[]) => Promise<T>,
): Promise<T> {
  const servers = nodes.map(({ port }) => new ServerData(port, databases))
  try {
    return await work(servers)
  } finally {
    for (const server of servers) server.close()
  }
}

function someSlots(ranges: readonly (readonly [number, number])[]): number[] {
  const all = ranges.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i))
  return all.filter((_, i) => i % SLOTS_APART === 0).slice(0, SLOTS)
}

/** One for each kind of difference. */
function asComplaints(differences: readonly Difference[]): Complaint[] {
  return Object.entries(Object.groupBy(differences, ({ kind }) => kind)).map(([kind, those]) => {
    const brief = `${those.length} ${those.length === 1 ? 'key' : 'keys'} ${kind}`
    const told = those.slice(0, TOLD_DIFFERENCES).map(({ text }) => `  ${text}`)
    return { brief, detail: [`${brief}:`, ...told, ...(those.length > told.length ? ['  …'] : [])].join('\n') }
  })
}
