import { createContext } from 'svelte'
import type { KeyFilter } from '../../../../src-main/contract/model.ts'
import type { SizeReport, SizeTable } from '../../../../src-main/contract/sizes.ts'
import { saveTextFile } from '../../../ui/save-text-file.ts'
import { type KeyspaceAddress, keyspaceId } from '../../connect/connections.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import { PolledReport } from '../polled-report.svelte.ts'

/** The survey of the chosen keyspace's keys, which two pages show. */
export class Sizes {
  /** What the next survey is to measure. */
  filter = $state.raw<KeyFilter>({ pattern: '' })
  oneIn = $state(1)
  depth = $state(1)
  readonly #report = new PolledReport<SizeReport>()
  readonly #around: FeatureContext
  #keyspaceId: string | undefined

  constructor(around: FeatureContext) {
    this.#around = around
  }

  get report(): SizeReport | undefined {
    return this.#report.value
  }

  /** Keeps the report fresh. @returns what ends that; the survey goes on */
  watch(connectionId: string): () => void {
    const id = keyspaceId(this.#addressOf(connectionId))
    if (this.#keyspaceId !== id) {
      this.#report.value = undefined
      this.filter = { pattern: '' }
    }
    this.#keyspaceId = id
    return this.#report.watch(() => this.#around.bridge.call('sizes.report', this.#addressOf(connectionId)))
  }

  /** @param mayTouch ask for lengths even where that counts as a use of the key */
  async start(connectionId: string, mayTouch = false): Promise<void> {
    const { bridge, notices, settings } = this.#around
    const result = await bridge.call('sizes.start', {
      ...this.#addressOf(connectionId),
      filter: this.filter,
      oneIn: this.oneIn,
      depth: this.depth,
      mayTouch,
      speed: settings.scanSpeed,
      separator: settings.separator,
    })
    if (!result.ok) notices.fail(result)
    await this.#report.refresh()
  }

  async stop(connectionId: string): Promise<void> {
    const result = await this.#around.bridge.call('sizes.stop', this.#addressOf(connectionId))
    if (!result.ok) this.#around.notices.fail(result)
  }

  async save(connectionId: string, table: SizeTable): Promise<void> {
    const result = await this.#around.bridge.call('sizes.export', { ...this.#addressOf(connectionId), table })
    if (result.ok)
      saveTextFile(
        `keys-${table.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}.csv`,
        result.value.text,
        'text/csv',
      )
    else this.#around.notices.fail(result)
  }

  #addressOf(connectionId: string): KeyspaceAddress {
    return this.#around.connections.addressOf(connectionId)
  }
}

export const [getSizes, setSizes] = createContext<Sizes>()
