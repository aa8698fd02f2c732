import { createContext } from 'svelte'
import type { SheetCell } from '../../../src-main/contract/metrics.ts'
import { saveTextFile } from '../../ui/save-text-file.ts'
import { formatDateAndTime } from './metric-charts.ts'
import { MetricCharts } from './metric-charts.svelte.ts'
import type { FeatureContext } from '../../app/feature-context.ts'

export const METRIC_PAGES = [
  'charts',
  'memory',
  'slow',
  'latency',
  'clients',
  'commands',
  'big',
  'info',
  'differences',
  'pubsub',
  'monitor',
] as const
export type MetricPage = (typeof METRIC_PAGES)[number]

const ROWS_A_CALL = 200

export class Metrics {
  page = $state<MetricPage>('charts')
  isSaving = $state(false)
  readonly #around: FeatureContext
  #sampledIds: readonly string[] = []
  #charts: MetricCharts | undefined
  #endCharts: (() => void) | undefined

  constructor(around: FeatureContext) {
    this.#around = around
  }

  /** For an effect. The services sample a connection from the first question on, so the charts have a past when somebody needs them. */
  sampleOpenConnections(): void {
    const { connections, bridge } = this.#around
    const openIds = connections.list.flatMap(({ connectionId, status }) => (status === 'open' ? [connectionId] : []))
    for (const connectionId of openIds)
      if (!this.#sampledIds.includes(connectionId)) void bridge.call('figures.glance', { connectionId })
    this.#sampledIds = openIds
  }

  /** Only those of the last connection are kept, for the services have the history of all. */
  chartsOf(connectionId: string): MetricCharts {
    if (this.#charts?.connectionId !== connectionId) {
      this.#endCharts?.()
      // Derived values stop with the effect in which they were made, and these must outlive the page that asks for them.
      this.#endCharts = $effect.root(() => void (this.#charts = new MetricCharts(this.#around.bridge, connectionId)))
    }
    return this.#charts!
  }

  /** Saves rows as a CSV file. They are taken in portions, so a long table needs no long task. */
  async save(name: string, rows: Iterable<SheetCell[]>): Promise<void> {
    const parts: string[] = []
    this.isSaving = true
    try {
      for (const portion of portionsOf(rows)) {
        const result = await this.#around.bridge.call('figures.csv', { rows: portion, isFirst: parts.length === 0 })
        if (!result.ok) return this.#around.notices.fail(result)
        parts.push(result.value)
      }
      saveTextFile(`${name}-${formatDateAndTime(Date.now()).replace(/[ :]/g, '-')}.csv`, parts.join(''), 'text/csv')
    } finally {
      this.isSaving = false
    }
  }
}

function* portionsOf<T>(rows: Iterable<T>): Generator<T[]> {
  let portion: T[] = []
  for (const row of rows) {
    if (portion.push(row) < ROWS_A_CALL) continue
    yield portion
    portion = []
  }
  if (portion.length > 0) yield portion
}

export const [getMetrics, setMetrics] = createContext<Metrics>()
