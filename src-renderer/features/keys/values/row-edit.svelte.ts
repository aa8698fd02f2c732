import type { Edit, MemberRow, OpenedValue, TypedValue } from '../../../../src-main/contract/values.ts'
import type { MemberPlace } from './member-form.ts'
import type { OpenKey } from './open-key.svelte.ts'
import type { Values } from './values.svelte.ts'

const MAX_ROW_CHARS = 1000

export interface SeenRow {
  readonly place: Exclude<MemberPlace, { type: 'array' | 'vectorset' }>
  readonly seen: OpenedValue
}

/** A row knows too little of a long value to tell whether it has changed, so that one has to be opened. */
export function mustBeOpened({ place, version }: MemberRow): boolean {
  return (place?.type === 'list' || place?.type === 'hash') && version === undefined
}

/** The member that is being changed in its row. Of a sorted set, that is the score. */
export class RowEdit {
  current = $state.raw<SeenRow>()
  text = $state('')
  problem = $state<string>()
  isBusy = $state(false)
  readonly #values: Values
  readonly #open: OpenKey

  constructor(values: Values, open: OpenKey) {
    this.#values = values
    this.#open = open
  }

  isOf({ place }: MemberRow): boolean {
    return this.current !== undefined && JSON.stringify(place) === JSON.stringify(this.current.place)
  }

  /** A row has only the start of a value. @returns undefined if it is no longer what the row shows */
  async read({ place, version }: MemberRow): Promise<SeenRow | undefined> {
    const [{ bridge, language, notices }, own] = [this.#values.around, place as SeenRow['place']]
    const opened = await bridge.call('values.open', { ...this.#open.address, place: own, format: 'text' })
    if (!opened.ok) return void notices.fail(opened)
    const seen = opened.value
    if (seen !== null && (version === undefined || seen.version === version)) return { place: own, seen }
    notices.fail({ code: 'REFUSED', message: language.messages.values.outcomes[seen === null ? 'gone' : 'changed'] })
    return void (await this.#open.refresh())
  }

  /** @returns false for a value that doesn't fit into one line */
  begin(row: SeenRow): boolean {
    const text = row.seen.score ?? row.seen.editable?.text
    if (text === undefined || text.length > MAX_ROW_CHARS || text.includes('\n')) return false
    ;[this.current, this.text, this.problem, this.#open.isRowEdited] = [row, text, undefined, true]
    return true
  }

  end(): void {
    ;[this.current, this.problem, this.#open.isRowEdited] = [undefined, undefined, false]
  }

  async save(): Promise<void> {
    if (this.current === undefined || this.isBusy) return
    const { place, seen } = this.current
    if (this.text === (seen.score ?? seen.editable?.text)) return this.end()
    const edit: Edit =
      place.type === 'zset'
        ? { kind: 'score', name: place.name, seenScore: seen.score!, score: this.text.trim() }
        : { kind: 'change', place, version: seen.version, value: { ...(seen.editable as TypedValue), text: this.text } }
    this.isBusy = true
    this.problem = this.#values.problemOf(await this.#open.edit(edit, () => this.end()))
    this.isBusy = false
  }
}
