import { SvelteMap, SvelteSet } from 'svelte/reactivity'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { Topology, TribReport } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'

/** The result of a check. `shape` describes the cluster at that time, to show whether it has changed since. */
export interface HealthCheck {
  readonly result: Result<TribReport>
  readonly atMs: number
  readonly shape: string
}

/** The latest check of each connection's cluster. */
export class HealthChecks {
  readonly #last = new SvelteMap<string, HealthCheck>()
  readonly #running = new SvelteSet<string>()
  readonly #bridge: Bridge

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  of(connectionId: string): HealthCheck | undefined {
    return this.#last.get(connectionId)
  }

  isRunning(connectionId: string): boolean {
    return this.#running.has(connectionId)
  }

  async run(connectionId: string, topology: Topology): Promise<void> {
    this.#running.add(connectionId)
    const result = await this.#bridge.call('trib.check', { connectionId })
    this.#last.set(connectionId, { result, atMs: Date.now(), shape: shapeOf(topology) })
    this.#running.delete(connectionId)
  }
}

/** The parts of a topology that a check looks at: the nodes, their health and roles, and who owns which slots. */
export function shapeOf({ nodes, shards, state }: Topology): string {
  return JSON.stringify([
    state,
    nodes.map(({ nodeId, health, role, migrating, importing }) => [nodeId, health, role, migrating, importing]),
    shards.map(({ primaryId, slotRanges }) => [primaryId, slotRanges]),
  ])
}
