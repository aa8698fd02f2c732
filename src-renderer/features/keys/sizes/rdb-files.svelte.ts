import type { RdbSurveyState, RdbTable } from '../../../../src-main/contract/sizes.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import { saveTextFile } from '../../../ui/save-text-file.ts'
import { PolledReport } from '../polled-report.svelte.ts'

/** The report on RDB files, which Big and hot keys shows in place of the connection's. */
export class RdbFiles {
  isShown = $state(false)
  path = $state('')
  shardCount = $state(3)
  readonly survey = new PolledReport<RdbSurveyState>()
  readonly #around: FeatureContext

  constructor(around: FeatureContext) {
    this.#around = around
  }

  /** @returns what ends the watching; the reading goes on */
  watch(): () => void {
    return this.survey.watch(() => this.#around.bridge.call('rdb.report', {}))
  }

  /** @param depth how many parts of a name make its prefix */
  async start(depth: number): Promise<void> {
    const { bridge, notices, settings } = this.#around
    const choices = { paths: [this.path], shardCount: this.shardCount, depth, separator: settings.separator }
    const result = await bridge.call('rdb.start', choices)
    if (!result.ok) notices.fail(result)
    await this.survey.refresh()
  }

  async stop(): Promise<void> {
    const result = await this.#around.bridge.call('rdb.stop', {})
    if (!result.ok) this.#around.notices.fail(result)
  }

  async save(table: RdbTable): Promise<void> {
    const result = await this.#around.bridge.call('rdb.export', { table })
    if (result.ok) saveTextFile(`rdb-${table}.csv`, result.value.text, 'text/csv')
    else this.#around.notices.fail(result)
  }
}
