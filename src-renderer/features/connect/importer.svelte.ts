import {
  type ImportOutcome,
  type ImportPreview,
  MAX_IMPORT_BYTES,
  MAX_IMPORT_MEGABYTES,
} from '../../../src-main/contract/connection-import.ts'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { Bridge } from '../../bridge.ts'
import { base64Of } from '../evidence/inputs.ts'
import type { exchangeEn } from './texts/exchange-en.ts'

/** Pasted text, or a file. */
export type ImportInput = string | Blob

type Failure = Extract<Result<unknown>, { ok: false }>
type Content = CallArgument<'profile.preview'>

/** Shows one input after the other as a preview, and imports what the user leaves ticked. */
export class Importer {
  preview = $state.raw<ImportPreview | undefined>(undefined)
  /** Positions in the preview. */
  leftOut = $state.raw<readonly number[]>([])
  waiting = $state.raw<readonly ImportInput[]>([])
  failure = $state.raw<Failure | undefined>(undefined)
  /** The sum over the inputs that were taken together. */
  outcome = $state.raw<ImportOutcome | undefined>(undefined)
  isBusy = $state(false)
  #content: Content | undefined
  readonly #bridge: Bridge
  readonly #texts: () => (typeof exchangeEn)['importing']

  constructor(bridge: Bridge, texts: () => (typeof exchangeEn)['importing']) {
    this.#bridge = bridge
    this.#texts = texts
  }

  take(inputs: readonly ImportInput[]): Promise<void> {
    this.outcome = undefined
    this.waiting = inputs
    return this.next()
  }

  /** Goes on to the next input, if there is one. */
  async next(): Promise<void> {
    const [input, ...rest] = this.waiting
    this.waiting = rest
    this.preview = this.failure = this.#content = undefined
    if (input === undefined) return
    this.isBusy = true
    this.#content = await this.#contentOf(input)
    await this.#look()
    this.isBusy = false
  }

  tick(index: number, isTicked: boolean): void {
    this.leftOut = isTicked ? this.leftOut.filter((each) => each !== index) : [...this.leftOut, index]
  }

  /** @returns whether it was saved */
  async save(): Promise<boolean> {
    if (this.#content === undefined || this.preview === undefined || this.isBusy) return false
    this.isBusy = true
    const asked = { ...this.#content, digest: this.preview.digest, leftOut: [...this.leftOut] }
    const result = await this.#bridge.call('profile.import', asked)
    if (!result.ok) {
      // The saved connections may have changed, and with them the preview.
      await this.#look(this.leftOut)
      this.failure = result
      this.isBusy = false
      return false
    }
    const sum = (name: keyof ImportOutcome): number => (this.outcome?.[name] ?? 0) + result.value[name]
    this.outcome = { count: sum('count'), skippedCount: sum('skippedCount') }
    this.isBusy = false
    await this.next()
    return true
  }

  async #look(leftOut: readonly number[] = []): Promise<void> {
    if (this.#content === undefined) return
    const result = await this.#bridge.call('profile.preview', this.#content)
    this.leftOut = leftOut
    this.preview = result.ok ? result.value : undefined
    this.failure = result.ok ? undefined : result
  }

  async #contentOf(input: ImportInput): Promise<Content | undefined> {
    const refuse = (message: string): undefined => void (this.failure = { ok: false, code: 'BAD_REQUEST', message })
    if (new Blob([input]).size > MAX_IMPORT_BYTES) return refuse(this.#texts().tooLarge(MAX_IMPORT_MEGABYTES))
    if (typeof input === 'string') return { text: input }
    const text = await base64Of(input)
    return text === undefined ? refuse(this.#texts().unreadable) : { text, isBase64: true }
  }
}
