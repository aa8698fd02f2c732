import type { CompareSide, CompareView } from '../../../../src-main/contract/compare.ts'
import { DEFAULT_COMPARE_CHOICES } from '../../../../src-main/shared/compare-defaults.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import { saveTextFile } from '../../../ui/save-text-file.ts'
import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
import { PolledReport } from '../polled-report.svelte.ts'

/** The page Compare: what the next comparison is to do, and the report of the last. */
export class Comparing {
  isSourceHere = $state(true)
  /** Undefined for the file at `path`. */
  other = $state.raw<KeyspaceAddress | undefined>(undefined)
  path = $state('')
  pattern = $state('')
  /** One key in so many. */
  extent = $state<number | 'counts'>(1)
  allDatabases = $state(true)
  withFunctions = $state(true)
  lagS = $state(DEFAULT_COMPARE_CHOICES.lagMs / 1000)
  readonly report = new PolledReport<CompareView>()
  readonly #around: FeatureContext

  constructor(around: FeatureContext) {
    this.#around = around
  }

  /** @returns what ends the watching; the comparison goes on */
  watch(): () => void {
    return this.report.watch(() => this.#around.bridge.call('compare.report', {}))
  }

  async start(here: KeyspaceAddress): Promise<void> {
    const { bridge, notices, settings } = this.#around
    const other: CompareSide = this.other ?? { path: this.path }
    const result = await bridge.call('compare.start', {
      ...(this.isSourceHere ? { source: here, target: other } : { source: other, target: here }),
      allDatabases: this.allDatabases,
      countsOnly: this.extent === 'counts',
      oneIn: this.extent === 'counts' ? 1 : this.extent,
      pattern: this.pattern,
      speed: settings.scanSpeed,
      lagMs: 1000 * this.lagS,
      expiryToleranceMs: DEFAULT_COMPARE_CHOICES.expiryToleranceMs,
      withFunctions: this.withFunctions,
    })
    if (!result.ok) notices.fail(result)
    await this.report.refresh()
  }

  async stop(): Promise<void> {
    const result = await this.#around.bridge.call('compare.stop', {})
    if (!result.ok) this.#around.notices.fail(result)
  }

  async save(format: 'csv' | 'json'): Promise<void> {
    const result = await this.#around.bridge.call('compare.export', { format })
    if (!result.ok) this.#around.notices.fail(result)
    else if (format === 'csv') saveTextFile('differences.csv', result.value.text, 'text/csv')
    else saveTextFile('differences.jsonl', result.value.text, 'application/jsonl')
  }
}
