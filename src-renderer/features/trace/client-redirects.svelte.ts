import { SvelteMap } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type {
  ClientRedirectBatch,
  RedirectsSnapshot,
  RedirectSource,
} from '../../../src-main/contract/client-redirects.ts'
import type { ClientRedirect, ClientRedirectTotals } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'
import type { Notices } from '../../ui/notices-state.svelte.ts'

/** The redirects that the nodes of one connection have reported. */
export interface RedirectRecord {
  readonly source: RedirectSource
  readonly isWatched: boolean
  /** Oldest first. */
  readonly redirects: readonly ClientRedirect[]
  readonly totals: ClientRedirectTotals
  readonly notShownCount: number
}

const KEPT = 1_000
/** More frequent updates would be unreadable and would keep the window busy with drawing. */
const PAUSE_MS = 200

/** Redirects that a sandbox's nodes send to any client, recorded while the user watches. */
export class ClientRedirects {
  readonly #byConnection = new SvelteMap<string, RedirectRecord>()
  readonly #bridge: Bridge
  readonly #notices: Notices
  #waiting: ClientRedirectBatch[] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(bridge: Bridge, notices: Notices) {
    this.#bridge = bridge
    this.#notices = notices
    bridge.on('redirects.batch', (batch) => {
      this.#waiting.push(batch)
      if (this.#timer === undefined) this.#timer = setTimeout(() => this.#take(), PAUSE_MS)
    })
  }

  of(connectionId: string | undefined): RedirectRecord | undefined {
    return connectionId === undefined ? undefined : this.#byConnection.get(connectionId)
  }

  #take(): void {
    const batches = this.#waiting
    this.#waiting = []
    this.#timer = undefined
    for (const [connectionId, record] of [...this.#byConnection]) {
      const own = batches.filter((batch) => batch.connectionId === connectionId)
      if (own.length > 0) this.#byConnection.set(connectionId, withBatches(record, own))
    }
  }

  async watch(connectionId: string): Promise<void> {
    const result = await this.#bridge.call('redirects.watch', { connectionId })
    if (result.ok) this.#byConnection.set(connectionId, recordOf(result.value))
    else this.#notices.fail(result)
  }

  async unwatch(connectionId: string): Promise<void> {
    const result = await this.#bridge.call('redirects.unwatch', { connectionId })
    const record = this.#byConnection.get(connectionId)
    if (result.ok && record !== undefined) this.#byConnection.set(connectionId, { ...record, isWatched: false })
  }

  async clear(connectionId: string): Promise<void> {
    const result = await this.#bridge.call('redirects.clear', { connectionId })
    if (result.ok && this.#byConnection.get(connectionId)?.isWatched === true) await this.watch(connectionId)
  }

  /** After a reconnect the server no longer knows what this page was watching, so start again. */
  async resume(): Promise<void> {
    const watched = [...this.#byConnection]
      .filter(([, record]) => record.isWatched)
      .map(([connectionId]) => connectionId)
    this.#byConnection.clear()
    await Promise.all(watched.map((connectionId) => this.watch(connectionId)))
  }
}

function withBatches(record: RedirectRecord, batches: readonly ClientRedirectBatch[]): RedirectRecord {
  const lastId = record.redirects.at(-1)?.id ?? 0
  const fresh = batches.flatMap(({ redirects }) => redirects).filter(({ id }) => id > lastId)
  const notShown = batches.reduce((sum, batch) => sum + batch.notShown, 0)
  return {
    ...record,
    redirects: [...record.redirects, ...fresh].slice(-KEPT),
    totals: batches.at(-1)?.totals ?? record.totals,
    notShownCount: record.notShownCount + notShown,
  }
}

function recordOf({ source, redirects, totals }: RedirectsSnapshot): RedirectRecord {
  return { source, isWatched: source === 'embedded', redirects, totals, notShownCount: 0 }
}

export const [getClientRedirects, setClientRedirects] = createContext<ClientRedirects>()
