import type { Edit, MemberRow, OpenedValue, TypedValue } from '../../../../src-main/contract/values.ts'
import type { OpenKey } from './open-key.svelte.ts'
import type { RowDraft, SeenRow, Values } from './values.svelte.ts'

const MAX_ROW_CHARS = 1000

/** A row knows too little of a long value to tell whether it has changed, so that one has to be opened. */
export function mustBeOpened({ place, version }: MemberRow): boolean {
  return (place?.type === 'list' || place?.type === 'hash') && version === undefined
}

/** The member that is being changed in its row. Of a sorted set, that is the score. */
export class RowEdit {
  problem = $state<string>()
  readonly #values: Values
  readonly #open: OpenKey
  #isShown = true

  constructor(values: Values, open: OpenKey) {
    this.#values = values
    this.#open = open
    open.hasRows = true
  }

  get isBusy(): boolean {
    return this.#open.isBusy
  }

  get current(): RowDraft | undefined {
    return this.#values.rowDraftOf(this.#open.address)
  }

  get text(): string {
    return this.current?.text ?? ''
  }

  set text(text: string) {
    this.#values.setRowDraft(this.#open.address, this.current && { ...this.current, text })
  }

  isOf({ place }: MemberRow): boolean {
    return this.current !== undefined && JSON.stringify(place) === JSON.stringify(this.current.place)
  }

  /** A row has only the start of a value. @returns undefined if it is no longer what the row shows */
  async read(row: MemberRow): Promise<SeenRow | undefined> {
    const [{ bridge, language, notices }, own] = [this.#values.around, row.place as SeenRow['place']]
    const opened = await bridge.call('values.open', { ...this.#open.address, place: own, format: 'text' })
    if (!opened.ok) return void notices.fail(opened)
    const seen = opened.value
    if (seen !== null && isShownBy(row, seen)) return { place: own, seen }
    notices.fail({ code: 'REFUSED', message: language.messages.values.outcomes[seen === null ? 'gone' : 'changed'] })
    return void (await this.#open.refresh())
  }

  /** @returns false for a value that doesn't fit into one line */
  begin(row: SeenRow): boolean {
    const text = textOf(row.seen)
    if (text === undefined || text.length > MAX_ROW_CHARS || text.includes('\n')) return false
    this.#values.setRowDraft(this.#open.address, { ...row, text })
    ;[this.problem, this.#open.hasRows] = [undefined, true]
    return true
  }

  end(): void {
    this.#values.setRowDraft(this.#open.address, undefined)
    this.problem = undefined
  }

  /** Nothing is written, so the row has to show what the server has by now. */
  discard(): void {
    if (this.isBusy) return
    this.end()
    void this.#open.refresh()
  }

  /** The rows leave the screen. What was typed waits for their return. */
  leave(): void {
    ;[this.#isShown, this.#open.hasRows] = [false, false]
    if (this.current !== undefined && this.text === textOf(this.current.seen)) this.end()
  }

  async save(): Promise<void> {
    if (this.current === undefined || this.isBusy) return
    const { place, seen, text } = this.current
    if (this.text === textOf(seen)) return this.discard()
    const edit: Edit =
      place.type === 'zset'
        ? { kind: 'score', name: place.name, seenScore: seen.score!, score: this.text.trim() }
        : { kind: 'change', place, version: seen.version, value: { ...(seen.editable as TypedValue), text: this.text } }
    const result = await this.#values.whileBusy(this.#open.address, () =>
      this.#open.edit(edit, () => this.text === text && this.end()),
    )
    const { rowConflict } = this.#values.around.language.messages.values
    this.problem = result.outcome === 'changed' ? rowConflict : this.#values.problemOf(result)
    if (!this.#isShown) this.#values.tellOfFailure(this.#open.address, result)
  }
}

function textOf({ score, editable }: OpenedValue): string | undefined {
  return score ?? editable?.text
}

function isShownBy({ version, preview }: MemberRow, { version: now, score }: OpenedValue): boolean {
  // Servers spell a score in several ways.
  if (score !== undefined) return score === preview || Number(score) === Number(preview)
  return version === undefined || version === now
}
