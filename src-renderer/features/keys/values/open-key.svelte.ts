import type { ErrorCode, Result } from '../../../../src-main/contract/errors.ts'
import type {
  CollectionType,
  Edit,
  KeyHead,
  OpenedValue,
  Place,
  TypedForm,
} from '../../../../src-main/contract/values.ts'
import type { Message } from '../../../../src-main/shared/message.ts'
import type { TypeAhead } from '../../../ui/type-ahead.ts'
import { receiveText, sendFile } from './editor-transfer.ts'
import { type Draft, type EditResult, isUnchanged, type KeyAddress, type Values } from './values.svelte.ts'

/** What the list of keys has to know of an edit. */
export type Done = Extract<Edit, { to: string }> | { readonly kind: Exclude<Edit['kind'], 'rename' | 'duplicate'> }

interface Listener {
  onEdited(edit: Done, isGone: boolean): void
  /** An edit has ended after its panel has closed. Another panel may show that key by then. */
  onEndedLate(): void
}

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
  /** While a member is being typed. Its dialog stays even if the key goes, as a queue does when it is drained. */
  addingTo = $state<CollectionType>()
  /** The rows of its members are on the screen. */
  hasRows = false
  isReadingMembers = false
  /** From the press of Edit until the editor takes it. */
  typeAhead: TypeAhead | undefined
  /** An editor that is made anew gets the focus back. */
  hadEditor = false
  #isClosed = false
  readonly #values: Values
  readonly #listener: Listener

  constructor(values: Values, address: KeyAddress, listener: Listener) {
    this.#values = values
    this.address = address
    this.#listener = listener
  }

  get draft(): Draft | undefined {
    return this.#values.draftOf(this.address)
  }

  set draft(draft: Draft | undefined) {
    this.#values.setDraft(this.address, draft)
  }

  get isBusy(): boolean {
    return this.#values.isBusy(this.address)
  }

  /** Rows must not move while one of them is being edited. */
  get isRowEdited(): boolean {
    return this.hasRows && this.#values.rowDraftOf(this.address) !== undefined
  }

  async refresh(): Promise<void> {
    const wasShown = this.head.value !== undefined
    if ((await this.head.take(this.#values.around.bridge.call('values.head', this.address))) === undefined) return
    this.readAtMs = performance.now()
    // The first head makes the viewers appear, and they read by themselves.
    if (wasShown) this.revision++
  }

  /** Fetches all of a value into a new draft, unless the user has gone on to another one. @returns what has kept it from that */
  async beginDraft(
    place: Place,
    { formats, version: shownVersion }: OpenedValue,
    isStillShown: () => boolean,
  ): Promise<Extract<Result<unknown>, { ok: false }> | undefined> {
    const { bridge, language, notices } = this.#values.around
    const as = formats.at(-1) as TypedForm['as']
    const begun = await bridge.call('values.beginEdit', { ...this.address, place, as, isGzip: formats[0] === 'gzip' })
    if (!begun.ok) return begun
    if (begun.value === null) return void (await this.refresh())
    const { version, form, transfer } = begun.value
    // Another item may be at that index by now.
    if (place.type === 'list' && version !== shownVersion) {
      await this.refresh()
      return { ok: false, code: 'REFUSED', message: language.messages.values.outcomes.changed }
    }
    // What was typed ahead was meant for the text on the screen.
    if (version !== shownVersion) {
      this.typeAhead?.cancel()
      notices.tell(language.messages.values.changedBeforeEdit, '', 'warn')
    }
    const text = await receiveText(bridge, transfer)
    if (!text.ok) return text
    if (isStillShown()) this.draft = { id: Symbol(), place, version, form, original: text.value, text: text.value }
    return undefined
  }

  /** Puts a file in the place of that draft's text. @returns why it could not be read */
  loadFile(draft: Draft, file: File): Promise<Message | undefined> {
    const { bridge, language } = this.#values.around
    return this.#values.whileBusy(this.address, async () => {
      const sent = await sendFile(bridge, file)
      if (!sent.ok) return sent.message
      const read = await bridge.call('values.readFile', { transfer: sent.value, isGzip: draft.form.isGzip === true })
      if (!read.ok) return read.message
      const text = await receiveText(bridge, read.value.transfer)
      if (!text.ok) return text.message
      if (this.draft !== draft) return language.messages.values.outcomes.gone
      this.draft = { ...draft, id: Symbol(), form: read.value.form, original: undefined, text: text.value }
      return undefined
    })
  }

  /** @param onDone runs before the key is read again */
  async edit(edit: Edit, onDone?: () => void): Promise<EditResult> {
    return this.#after(edit, await this.#values.edit(this.address, edit), onDone)
  }

  /** The same for a draft, which replaces the value of that version. */
  save(draft: Draft, version: string, onDone: () => void): Promise<EditResult> {
    return this.#values.whileBusy(this.address, async () =>
      this.#after({ kind: 'change' }, await this.#values.save(this.address, draft, version), () => {
        if (this.draft === draft) this.draft = undefined
        onDone()
      }),
    )
  }

  async #after(edit: Done, result: EditResult, onDone: (() => void) | undefined): Promise<EditResult> {
    if (result.outcome === 'refused') return result
    if (result.outcome === 'done') onDone?.()
    if (this.#isClosed) this.#listener.onEndedLate()
    if (result.outcome === 'done' && edit.kind === 'rename') this.#moveDraft({ ...this.address, key: edit.to })
    else await this.refresh()
    if (result.outcome === 'done') this.#listener.onEdited(edit, this.head.value?.type === 'none')
    return result
  }

  /** One that is there already stays, and then so does this one. */
  #moveDraft(to: KeyAddress): void {
    if (this.#values.rowDraftOf(to) === undefined) {
      this.#values.setRowDraft(to, this.#values.rowDraftOf(this.address))
      this.#values.setRowDraft(this.address, undefined)
    }
    if (this.#values.draftOf(to) !== undefined) return
    this.#values.setDraft(to, this.draft)
    this.draft = undefined
  }

  /** A draft is kept only if something was typed. */
  close(): void {
    this.#isClosed = true
    this.typeAhead?.cancel()
    if (this.draft !== undefined && !this.isBusy && isUnchanged(this.draft)) this.draft = undefined
  }
}
