import { SvelteMap, SvelteSet } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type { Result } from '../../../../src-main/contract/errors.ts'
import type { Edit, EditOutcome, OpenedValue, Place, TypedForm } from '../../../../src-main/contract/values.ts'
import type { Message } from '../../../../src-main/shared/message.ts'
import { isOfConnection, type KeyspaceAddress, keyspaceId } from '../../connect/connections.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import type { Text } from '../../../ui/editor/code-editor.ts'
import { receiveText, sendText } from './editor-transfer.ts'
import type { MemberPlace } from './member-form.ts'
import { ValueDownload } from './value-download.svelte.ts'

export interface KeyAddress extends KeyspaceAddress {
  readonly key: string
}

/** An edit that is not saved yet. */
export interface Draft {
  /** Changes whenever the text comes from elsewhere than the editor, which then has to show it. */
  readonly id: symbol
  readonly place: Place
  /** What it started from. */
  readonly version: string
  readonly form: TypedForm
  /** Undefined once a file has taken its place. */
  readonly original: Text | undefined
  readonly text: Text
}

export interface SeenRow {
  readonly place: Exclude<MemberPlace, { type: 'array' | 'vectorset' }>
  readonly seen: OpenedValue
}

/** What is typed in a member's row, and not saved yet. */
export interface RowDraft extends SeenRow {
  readonly text: string
}

export type EditResult = { readonly outcome: EditOutcome } | { readonly outcome: 'refused'; readonly message: Message }

/** What outlasts the panel of one key: drafts, the work on them, and a file that is being saved. */
export class Values {
  readonly around: FeatureContext
  readonly download: ValueDownload
  readonly #busy = new SvelteSet<string>()
  readonly #drafts = new SvelteMap<string, Draft>()
  readonly #rowDrafts = new SvelteMap<string, RowDraft>()

  constructor(around: FeatureContext) {
    this.around = around
    this.download = new ValueDownload(around)
  }

  draftOf(address: KeyAddress): Draft | undefined {
    return this.#drafts.get(nameOf(address))
  }

  setDraft(address: KeyAddress, draft: Draft | undefined): void {
    if (draft === undefined) this.#drafts.delete(nameOf(address))
    else this.#drafts.set(nameOf(address), draft)
  }

  /** Its draft is being saved, or replaced by a file. Meanwhile it can't be changed or discarded, in any panel. */
  isBusy(address: KeyAddress): boolean {
    return this.#busy.has(nameOf(address))
  }

  whileBusy<T>(address: KeyAddress, work: () => Promise<T>): Promise<T> {
    this.#busy.add(nameOf(address))
    return work().finally(() => this.#busy.delete(nameOf(address)))
  }

  rowDraftOf(address: KeyAddress): RowDraft | undefined {
    return this.#rowDrafts.get(nameOf(address))
  }

  setRowDraft(address: KeyAddress, draft: RowDraft | undefined): void {
    if (draft === undefined) this.#rowDrafts.delete(nameOf(address))
    else this.#rowDrafts.set(nameOf(address), draft)
  }

  hasDraft(address: KeyAddress): boolean {
    return this.#drafts.has(nameOf(address)) || this.#rowDrafts.has(nameOf(address))
  }

  hasChangedDrafts(connectionId: string): boolean {
    const changed = [...this.#drafts].filter(([, draft]) => !isUnchanged(draft))
    return [...changed, ...this.#rowDrafts].some(([name]) => isOfConnection(name, connectionId))
  }

  dropDrafts(address: KeyAddress): void {
    this.setDraft(address, undefined)
    this.setRowDraft(address, undefined)
  }

  async edit(address: KeyAddress, edit: Edit): Promise<EditResult> {
    return editResultOf(await this.around.bridge.call('values.edit', { ...address, edit }))
  }

  /** Runs an edit with a typed name as the list spells it, by which drafts and the open key are known too. */
  async withName(typed: string, edit: (name: string) => Promise<EditResult>): Promise<EditResult> {
    const name = await this.around.bridge.call('values.exactName', { typed })
    return name.ok ? edit(name.value) : { outcome: 'refused', message: name.message }
  }

  /** Replaces the value of that version. */
  async save(address: KeyAddress, { place, form, text }: Draft, version: string): Promise<EditResult> {
    const { bridge } = this.around
    const sent = await sendText(bridge, text)
    if (!sent.ok) return { outcome: 'refused', message: sent.message }
    return editResultOf(await bridge.call('values.save', { ...address, place, version, form, transfer: sent.value }))
  }

  async copyAsCommands(address: KeyAddress): Promise<void> {
    const { bridge, language, notices } = this.around
    const made = await bridge.call('values.asCommands', address)
    const text = made.ok ? await receiveText(bridge, made.value) : made
    if (!text.ok) return notices.fail(text)
    const { commandsCopied, commandsLacking } = language.messages.values
    const isLacking = made.ok && made.value.isLacking
    await navigator.clipboard.writeText(text.value.toString()).then(
      () =>
        notices.tell(commandsCopied(text.value.lines - 1), isLacking ? commandsLacking : '', isLacking ? 'warn' : 'ok'),
      (error: unknown) => notices.fail({ code: 'REFUSED', message: String(error) }),
    )
  }

  /** For an edit whose editor has left the screen before the answer came. */
  tellOfFailure({ key }: KeyAddress, result: EditResult): void {
    const { language, notices } = this.around
    const problem = this.problemOf(result)
    if (problem !== undefined) notices.tell(language.messages.values.lateFailure(key.slice(0, 100)), problem, 'warn')
  }

  /** Why an edit was not done, in the user's language. */
  problemOf(result: EditResult | undefined): string | undefined {
    const { messages } = this.around.language
    if (result === undefined || result.outcome === 'done') return undefined
    return result.outcome === 'refused' ? messages.render(result.message) : messages.values.outcomes[result.outcome]
  }
}

export function isUnchanged({ original, text }: Draft): boolean {
  return original?.eq(text) === true
}

function editResultOf(result: Result<EditOutcome>): EditResult {
  if (result.ok) return { outcome: result.value }
  // With these, the call itself was lost on its way.
  return ['UNREACHABLE', 'TIMEOUT', 'INTERNAL'].includes(result.code)
    ? { outcome: 'unknown' }
    : { outcome: 'refused', message: result.message }
}

function nameOf(address: KeyAddress): string {
  return `${keyspaceId(address)} ${address.key}`
}

export const [getValues, setValues] = createContext<Values>()
