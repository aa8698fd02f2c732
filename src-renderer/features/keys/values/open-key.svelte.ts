import type { ErrorCode, Result } from '../../../../src-main/contract/errors.ts'
import type { Edit, KeyHead } from '../../../../src-main/contract/values.ts'
import type { Message } from '../../../../src-main/shared/message.ts'
import type { Draft, EditResult, KeyAddress, Values } from './values.svelte.ts'

/** The answer to the latest of several calls. */
export class Latest<T> {
  value = $state.raw<T>()
  failure = $state.raw<{ readonly code: ErrorCode; readonly message: Message }>()
  isLoading = $state(false)
  #turn = 0

  /** @returns undefined if the call failed, or a later one has taken its place */
  async take(call: Promise<Result<T>>): Promise<T | undefined> {
    const turn = ++this.#turn
    this.isLoading = true
    const result = await call
    if (turn !== this.#turn) return undefined
    this.isLoading = false
    this.failure = result.ok ? undefined : result
    if (!result.ok) return undefined
    this.value = result.value
    return result.value
  }

  /** Nobody waits for the answer any more. */
  drop(): void {
    this.#turn++
  }
}

/** The key that the panel shows. */
export class OpenKey {
  readonly address: KeyAddress
  readonly head = new Latest<KeyHead>()
  /** Goes up when all that is shown of the key has to be read again. */
  revision = $state(0)
  /** By `performance.now()`. */
  readAtMs = $state(0)
  readonly #values: Values
  readonly #onEdited: (edit: Edit, isGone: boolean) => void

  constructor(values: Values, address: KeyAddress, onEdited: (edit: Edit, isGone: boolean) => void) {
    this.#values = values
    this.address = address
    this.#onEdited = onEdited
  }

  get draft(): Draft | undefined {
    return this.#values.draftOf(this.address)
  }

  set draft(draft: Draft | undefined) {
    this.#values.setDraft(this.address, draft)
  }

  async refresh(): Promise<void> {
    if ((await this.head.take(this.#values.around.bridge.call('values.head', this.address))) === undefined) return
    this.readAtMs = performance.now()
    this.revision++
  }

  /** @param onDone runs before the key is read again */
  async edit(edit: Edit, onDone: () => void = () => undefined): Promise<EditResult> {
    const result = await this.#values.edit(this.address, edit)
    if (result.outcome === 'refused') return result
    if (result.outcome === 'done') onDone()
    if (result.outcome === 'done' && edit.kind === 'rename') {
      this.#values.setDraft({ ...this.address, key: edit.to }, this.draft)
      this.draft = undefined
    } else await this.refresh()
    if (result.outcome === 'done') this.#onEdited(edit, this.head.value?.type === 'none')
    return result
  }

  /** A draft is kept only if something was typed. */
  close(): void {
    if (this.draft?.text === this.draft?.original.text) this.draft = undefined
  }
}
