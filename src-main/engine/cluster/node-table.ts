import type { Random } from '../ports/random.ts'
import { Census } from './census.ts'
import type { ClusterNode } from './node.ts'
import { prefetchAt } from './prefetch.ts'

/** So many that two ids seldom share one. */
const HINTS_PER_NODE = 8

/**
 * All nodes we know, by id and in the order in which we met them. Gossip is about fifty nodes at once, and asks for their
 * positions: in a large cluster, that is much faster than fetching them one by one. A position holds until a node is deleted.
 */
export class NodeTable implements Iterable<ClusterNode> {
  readonly #census = new Census()
  readonly #positions = new Map<string, number>()
  #list: ClusterNode[] = []
  /** For each hash of an id, the position at which such a node was last found. A hint is always checked. */
  #hints = new Uint16Array(0)

  get size(): number {
    return this.#list.length
  }

  get census(): Readonly<Omit<Census, 'count'>> {
    return this.#census
  }

  get(id: string): ClusterNode | undefined {
    const position = this.#positions.get(id)
    return position === undefined ? undefined : this.at(position)
  }

  at(position: number): ClusterNode {
    const node = this.#list[position]
    if (!node) throw new Error(`no node at position ${position}`)
    return node
  }

  /** The position of each id; undefined for an unknown one. */
  positionsOf(ids: readonly string[]): (number | undefined)[] {
    if (this.#hints.length < this.size * HINTS_PER_NODE) this.#hints = new Uint16Array(this.size * HINTS_PER_NODE * 2)
    const hints = this.#hints
    const hashes = ids.map((id) => hashOf(id) % hints.length)
    const hinted = hashes.map((hash) => hints[hash] as number)
    prefetchAt(this.#list, hinted)
    return ids.map((id, index) => {
      if (this.#list[hinted[index] as number]?.id === id) return hinted[index]
      const position = this.#positions.get(id)
      if (position !== undefined) hints[hashes[index] as number] = position
      return position
    })
  }

  /** So many positions at random; one may be drawn twice. */
  drawPositions(random: Random, count: number): number[] {
    const positions: number[] = []
    while (positions.length < count) positions.push(random.below(this.size))
    prefetchAt(this.#list, positions)
    return positions
  }

  add(node: ClusterNode): void {
    if (this.#positions.has(node.id)) throw new Error(`node ${node.id} is known already`)
    this.#positions.set(node.id, this.size)
    this.#list.push(node)
    node.countIn(this.#census)
  }

  delete(node: ClusterNode): void {
    this.#list = this.#list.filter((known) => known !== node)
    this.#positions.delete(node.id)
    this.#list.forEach(({ id }, position) => this.#positions.set(id, position))
    node.countIn(undefined)
  }

  rename(node: ClusterNode, id: string): void {
    this.#positions.delete(node.id)
    node.id = id
    this.#positions.set(id, this.#list.indexOf(node))
  }

  /** Nodes may be deleted during the iteration, because `delete` replaces the list instead of changing it. */
  [Symbol.iterator](): Iterator<ClusterNode> {
    return this.#list[Symbol.iterator]()
  }
}

/** Ids are random, so their last characters spread them evenly. */
function hashOf(id: string): number {
  let hash = 0
  for (let at = id.length - 5; at < id.length; at++) hash = Math.imul(hash ^ id.charCodeAt(at), 0x9e3779b1)
  return hash >>> 2
}
