import { SvelteSet } from 'svelte/reactivity'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { MetricHistory } from '../../../src-main/contract/metrics.ts'
import type { Bridge } from '../../bridge.ts'
import { formatAddress } from '../../../src-main/shared/address.ts'
import { nearestRound, rangeOf, withRounds, type KeptRound } from './metric-rounds.ts'

export const SPANS_MS = [60_000, 300_000, 900_000, 3_600_000] as const
export const ROLE_CHOICES = ['all', 'primary', 'replica'] as const

type Seen = Omit<MetricHistory, 'rounds' | 'hasMore'> & { readonly rounds: readonly KeptRound[] }

const NOTHING: Seen = { nodes: [], rounds: [], silences: [], everyMs: 0, longestStepMs: 0 }
const ASK_EVERY_MS = 1000

/** The history of one connection, and which part of it the charts show. */
export class MetricCharts {
  readonly connectionId: string
  spanMs = $state<number>(SPANS_MS[1])
  role = $state<(typeof ROLE_CHOICES)[number]>('all')
  /** The addresses of nodes that have no line. */
  readonly hidden = new SvelteSet<string>()
  /** The time under the pointer, and the one that was chosen by a click or with the slider. */
  pointedMs = $state<number | undefined>(undefined)
  pinnedMs = $state<number | undefined>(undefined)
  failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  #live = $state.raw(NOTHING)
  #paused = $state.raw<Seen | undefined>(undefined)
  readonly #bridge: Bridge

  readonly seen = $derived(this.#paused ?? this.#live)
  readonly range = $derived(rangeOf(this.seen.rounds, this.spanMs))
  readonly rounds = $derived(this.seen.rounds.filter(({ atMs }) => atMs >= this.range.fromMs))
  readonly listed = $derived(this.seen.nodes.filter(({ node }) => this.role === 'all' || node.role === this.role))
  readonly drawn = $derived(this.listed.map(({ node }) => node).filter((node) => !this.hidden.has(formatAddress(node))))
  /** Undefined while the newest figures are shown. */
  readonly cursor = $derived.by(() => {
    const atMs = this.pointedMs ?? this.pinnedMs
    return atMs === undefined || atMs < this.range.fromMs ? undefined : nearestRound(this.rounds, atMs)
  })
  readonly round = $derived(this.cursor ?? this.rounds.at(-1))

  constructor(bridge: Bridge, connectionId: string) {
    this.#bridge = bridge
    this.connectionId = connectionId
  }

  get isPaused(): boolean {
    return this.#paused !== undefined
  }

  /** Only the picture stands still: the history goes on. */
  togglePause(): void {
    this.#paused = this.isPaused ? undefined : this.#live
  }

  /** Keeps the history up to date while the window is in sight. @returns a function that ends it */
  follow(): () => void {
    let isOn = true
    let timer: ReturnType<typeof setTimeout> | undefined
    const step = async (): Promise<void> => {
      if (!document.hidden) await this.#catchUp(() => isOn)
      if (isOn) timer = setTimeout(() => void step(), ASK_EVERY_MS)
    }
    void step()
    return () => {
      isOn = false
      this.pointedMs = undefined
      clearTimeout(timer)
    }
  }

  /** A long history comes in portions, and is drawn once. */
  async #catchUp(isOn: () => boolean): Promise<void> {
    let { rounds } = this.#live
    while (isOn()) {
      const result = await this.#bridge.call('figures.history', {
        connectionId: this.connectionId,
        fromMs: rounds.at(-1)?.atMs ?? 0,
      })
      this.failure = result.ok ? undefined : result
      if (!result.ok) return
      const { hasMore, ...history } = result.value
      rounds = withRounds(rounds, history)
      if (hasMore) continue
      if (newsIn({ ...history, rounds }) !== newsIn(this.#live)) this.#live = { ...history, rounds }
      return
    }
  }
}

function newsIn({ nodes, silences, rounds }: Seen): string {
  return JSON.stringify([nodes, silences, rounds.at(-1)?.atMs, rounds.at(-1)?.figures])
}
