import type { HistoryEntry, HistorySnapshot, SentinelNote } from './topology-change.ts'
import { topologyChanges } from './topology-diff.ts'
import type { Topology, TopologyNode } from './topology.ts'

/*
 * Each entry holds a whole topology that shares its unchanged nodes with the one before, so any moment shows at once.
 */

const MAX_ENTRIES = 1000
const MAX_CHANGES_PER_ENTRY = 200
/** Limit for the nodes in all entries together, about 30 MB. Entries share unchanged nodes, which count once. */
const MAX_NODES_KEPT = 50_000

interface Moment extends HistoryEntry {
  /** The topology from this entry to the next, including what was learned in between. */
  picture: Topology
  /** Number of nodes not shared with the previous entry. */
  weight: number
}

/** The newest changes of a cluster since its connection opened, each with the topology at that time. */
export class TopologyHistory {
  readonly #moments: Moment[] = []
  #nextId = 0
  #openedAtMs = 0
  #weight = 0

  /** Takes the next topology. Adds an entry only if more than key counts or replication offsets changed. */
  note(topology: Topology): void {
    const last = this.#moments.at(-1)
    if (last === undefined) {
      this.#openedAtMs = topology.takenAtMs
      this.#add(topology, [], topology.nodes.length)
      return
    }
    const changes = topologyChanges(last.picture, topology)
    const { picture, weight } = sharing(last.picture, topology)
    if (changes.length > 0) this.#add(picture, changes, weight)
    else this.#replaceLast(last, picture, weight)
  }

  /** Adds what sentinels told. The topology is the latest one, since what follows from it is not seen yet. */
  noteEvents(topology: Topology, notes: readonly SentinelNote[]): void {
    const first = notes[0]
    if (first !== undefined) this.#add({ ...topology, takenAtMs: first.atMs }, notes, 0)
  }

  /** The entries after the one with this id, or all entries without an id. */
  since(id = -1): HistorySnapshot {
    const entries = this.#moments
      .filter((moment) => moment.id > id)
      .map(({ id: entryId, atMs, changes, moreChanges }) => ({ id: entryId, atMs, changes, moreChanges }))
    return { openedAtMs: this.#openedAtMs, entries, firstId: this.#moments[0]?.id ?? 0 }
  }

  /** The topology from that entry to the next; undefined if the entry is no longer kept. */
  pictureAt(id: number): Topology | undefined {
    return this.#moments.find((moment) => moment.id === id)?.picture
  }

  #add(picture: Topology, changes: HistoryEntry['changes'], weight: number): void {
    this.#moments.push({
      id: this.#nextId++,
      atMs: picture.takenAtMs,
      changes: changes.slice(0, MAX_CHANGES_PER_ENTRY),
      moreChanges: Math.max(0, changes.length - MAX_CHANGES_PER_ENTRY),
      picture,
      weight,
    })
    this.#weight += weight
    while (this.#moments.length > MAX_ENTRIES || (this.#weight > MAX_NODES_KEPT && this.#moments.length > 1))
      this.#weight -= this.#moments.shift()!.weight
  }

  #replaceLast(last: Moment, picture: Topology, weight: number): void {
    const grown = Math.min(picture.nodes.length, last.weight + weight)
    this.#weight += grown - last.weight
    last.weight = grown
    last.picture = picture
  }
}

/** Reuses the node objects that did not change since the previous topology. `weight` counts the others. */
function sharing(before: Topology, after: Topology): { picture: Topology; weight: number } {
  const known = new Map(before.nodes.map((node) => [node.nodeId, node]))
  let weight = 0
  const nodes = after.nodes.map((node): TopologyNode => {
    const old = known.get(node.nodeId)
    if (old !== undefined && JSON.stringify(old) === JSON.stringify(node)) return old
    weight++
    return node
  })
  return { picture: { ...after, nodes }, weight }
}
