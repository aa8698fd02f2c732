import type { Clock } from '../ports/clock.ts'
import type { Random } from '../ports/random.ts'
import { Lane, type LaneSetting } from './lane.ts'
import type { FaultyLink } from './standing-faults.ts'

const PORT_COUNT = 65_536

/** The links between the nodes of a sandbox, with whatever is wrong with them. A change also hits the connections that are open. */
export class FaultyNetwork implements LaneSetting {
  readonly clock: Clock
  readonly random: Random
  readonly busyLanes = new Set<Lane>()
  #faults = new Map<number, FaultyLink>()

  constructor(clock: Clock, random: Random) {
    this.clock = clock
    this.random = random
  }

  impose(links: readonly FaultyLink[]): void {
    this.#faults = new Map(links.map((link) => [link.from * PORT_COUNT + link.to, link]))
    for (const lane of [...this.busyLanes]) lane.review()
  }

  faultOf(from: number, to: number): FaultyLink | undefined {
    return this.#faults.size === 0 ? undefined : this.#faults.get(from * PORT_COUNT + to)
  }

  /** The two directions of a new connection, as the node on port `near` sees them. */
  lanes(near: number, far: number): Lanes {
    return { outward: new Lane(this, near, far), inward: new Lane(this, far, near) }
  }
}

export interface Lanes {
  readonly outward: Lane
  readonly inward: Lane
}

export function closeLanes(lanes: Lanes | undefined): void {
  lanes?.outward.close()
  lanes?.inward.close()
}
