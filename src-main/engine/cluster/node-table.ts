import type { Random } from '../ports/random.ts'
import { Census } from './census.ts'
import { type ClusterNode, prefetch } from './node.ts'

const PLACES_PER_NODE = 6

/** All nodes we know, by id and in the order in which we met them. */
export class NodeTable implements Iterable<ClusterNode> {
  readonly #census = new Census()
  readonly #byId = new Map<string, ClusterNode>()
  #list: ClusterNode[] = []
  /** Nodes that `getAll` has found, each at a place that its id gives. One whose place is taken is just looked up again. */
  #found: (ClusterNode | undefined)[] = []

  get size(): number {
    return this.#list.length
  }

  get census(): Readonly<Omit<Census, 'count'>> {
    return this.#census
  }

  get(id: string): ClusterNode | undefined {
    return this.#byId.get(id)
  }

  /** `get` for many ids. In a large cluster it is twice as fast, because it lets the processor wait for all of them at once. */
  getAll(ids: readonly string[]): (ClusterNode | undefined)[] {
    if (this.#found.length < this.size * PLACES_PER_NODE) this.#found = new Array<undefined>(this.size * PLACES_PER_NODE * 2).fill(undefined)
    const found = this.#found
    const places = ids.map((id) => placeOf(id, found.length))
    const nodes = places.map((place) => found[place])
    prefetch(nodes)
    ids.forEach((id, at) => {
      if (nodes[at]?.id !== id) nodes[at] = found[places[at] as number] = this.get(id)
    })
    return nodes
  }

  add(node: ClusterNode): void {
    if (this.#byId.has(node.id)) throw new Error(`node ${node.id} is known already`)
    this.#list.push(node)
    this.#byId.set(node.id, node)
    node.countIn(this.#census)
  }

  delete(node: ClusterNode): void {
    this.#list = this.#list.filter((known) => known !== node)
    this.#byId.delete(node.id)
    this.#found = []
    node.countIn(undefined)
  }

  rename(node: ClusterNode, id: string): void {
    this.#byId.delete(node.id)
    node.id = id
    this.#byId.set(id, node)
  }

  /** Draws so many nodes; one may be drawn twice. */
  draw(random: Random, count: number): ClusterNode[] {
    const positions: number[] = []
    while (positions.length < count) positions.push(random.below(this.#list.length))
    const nodes = positions.map((at) => this.#list[at] as ClusterNode)
    prefetch(nodes)
    return nodes
  }

  /** Nodes may be deleted during the iteration, because `delete` replaces the list instead of changing it. */
  [Symbol.iterator](): Iterator<ClusterNode> {
    return this.#list[Symbol.iterator]()
  }
}

/** Ids are random, so their last characters spread them evenly. */
function placeOf(id: string, placeCount: number): number {
  let hash = 0
  for (let at = id.length - 5; at < id.length; at++) hash = Math.imul(hash ^ id.charCodeAt(at), 0x9e3779b1)
  return (hash >>> 2) % placeCount
}
