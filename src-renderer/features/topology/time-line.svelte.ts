import { SvelteMap } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type { HistoryEntry, Topology } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'

interface Past {
  readonly openedAtMs: number
  readonly entries: readonly HistoryEntry[]
}

const NOTHING: Past = { openedAtMs: 0, entries: [] }

/** The history of each cluster since its connection was opened, and the past moment that is shown. */
export class TimeLine {
  readonly #byConnection = new SvelteMap<string, Past>()
  /** The past entry that is shown instead of the live topology. */
  chosen = $state.raw<
    { readonly connectionId: string; readonly entryId: number; readonly picture: Topology } | undefined
  >(undefined)
  readonly #bridge: Bridge
  #loading: readonly string[] = []
  #again: readonly string[] = []
  #latestRequest = 0

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    bridge.on('topology.changed', ({ connectionId }) => {
      if (this.#byConnection.has(connectionId)) void this.load(connectionId)
    })
  }

  of(connectionId: string | undefined): Past {
    return (connectionId === undefined ? undefined : this.#byConnection.get(connectionId)) ?? NOTHING
  }

  /** The past topology that is shown for this connection, if any. */
  pictureOf(connectionId: string | undefined): Topology | undefined {
    return this.chosen !== undefined && this.chosen.connectionId === connectionId ? this.chosen.picture : undefined
  }

  /** The entry that is shown: the chosen one, or else the newest. */
  shownEntry(connectionId: string | undefined): HistoryEntry | undefined {
    const { entries } = this.of(connectionId)
    const { chosen } = this
    return chosen?.connectionId === connectionId
      ? entries.find((entry) => entry.id === chosen?.entryId)
      : entries.at(-1)
  }

  /** Loads what has happened since the last entry. After the first call, every topology change triggers another one. */
  async load(connectionId: string): Promise<void> {
    // If something happens while a request is running, send another one right after it.
    if (this.#loading.includes(connectionId)) {
      this.#again = [...this.#again, connectionId]
      return
    }
    this.#loading = [...this.#loading, connectionId]
    const lastId = this.of(connectionId).entries.at(-1)?.id
    const result = await this.#bridge.call('topology.history', {
      connectionId,
      ...(lastId === undefined ? {} : { sinceId: lastId }),
    })
    this.#loading = this.#loading.filter((each) => each !== connectionId)
    if (!result.ok) return
    const { openedAtMs, entries, firstId } = result.value
    if (lastId === undefined || entries.length > 0)
      this.#byConnection.set(connectionId, {
        openedAtMs,
        entries: [...this.of(connectionId).entries.filter((entry) => entry.id >= firstId), ...entries],
      })
    if (!this.#again.includes(connectionId)) return
    this.#again = this.#again.filter((each) => each !== connectionId)
    await this.load(connectionId)
  }

  /** Shows the topology as it was at an entry. The newest entry means the live topology. */
  async choose(connectionId: string, entryId: number): Promise<void> {
    const request = ++this.#latestRequest
    if (entryId === this.of(connectionId).entries.at(-1)?.id) return this.goLive()
    const result = await this.#bridge.call('topology.at', { connectionId, entryId })
    // If the user has chosen another entry in the meantime, this answer is outdated.
    if (result.ok && request === this.#latestRequest) this.chosen = { connectionId, entryId, picture: result.value }
  }

  /** Moves to the entry before or after the one that is shown. */
  async step(connectionId: string, by: 1 | -1): Promise<void> {
    const { entries } = this.of(connectionId)
    const shown = this.shownEntry(connectionId)
    const next = entries[entries.findIndex((entry) => entry.id === shown?.id) + by]
    if (next !== undefined) await this.choose(connectionId, next.id)
  }

  goLive(): void {
    this.#latestRequest++
    this.chosen = undefined
  }
}

export const [getTimeLine, setTimeLine] = createContext<TimeLine>()
