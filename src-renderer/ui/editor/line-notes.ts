import type { Extension, Line } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  type EditorView,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view'

const ASK_AFTER_MS = 120
const MAX_LINES = 200
const MAX_LINE_CHARS = 65_536
/** What a note says may change without the line, as when slots move. */
const KEPT_MS = 3000

export interface LineNote {
  readonly text: string
  readonly isBad: boolean
}

type Ask = (lines: readonly string[]) => Promise<readonly (LineNote | undefined)[]>

class Note extends WidgetType {
  readonly #note: LineNote

  constructor(note: LineNote) {
    super()
    this.#note = note
  }

  override eq(other: Note): boolean {
    return other.#note.text === this.#note.text
  }

  toDOM(): HTMLElement {
    const { text, isBad } = this.#note
    return Object.assign(document.createElement('span'), {
      className: `cm-line-note${isBad ? ' bad' : ''}`,
      textContent: text,
    })
  }
}

/** Notes go by a line's text, so that a line that was edited never shows the note of what it was. */
class Notes {
  decorations: DecorationSet = Decoration.none
  readonly #view: EditorView
  readonly #ask: Ask
  #notes = new Map<string, LineNote | undefined>()
  #timer: ReturnType<typeof setTimeout> | undefined
  #turn = 0

  constructor(view: EditorView, ask: Ask) {
    this.#view = view
    this.#ask = ask
    this.#askIn(0)
  }

  update({ docChanged, viewportChanged, transactions }: ViewUpdate): void {
    const isOutdated = transactions.some((each) => each.isUserEvent('refresh'))
    if (isOutdated) this.#notes.clear()
    if (docChanged || viewportChanged || isOutdated) this.#askIn(ASK_AFTER_MS)
    const marks = this.#linesInSight.flatMap(({ text, to }) => {
      const note = this.#notes.get(text)
      return note === undefined ? [] : [Decoration.widget({ widget: new Note(note), side: 1 }).range(to)]
    })
    this.decorations = Decoration.set(marks)
  }

  destroy(): void {
    this.#turn++
    clearTimeout(this.#timer)
  }

  get #linesInSight(): Line[] {
    const { state, viewportLineBlocks } = this.#view
    const lines = viewportLineBlocks.map(({ from }) => state.doc.lineAt(Math.min(from, state.doc.length)))
    return lines.filter(({ length }) => length > 0 && length <= MAX_LINE_CHARS).slice(0, MAX_LINES)
  }

  #askIn(delayMs: number): void {
    this.destroy()
    this.#timer = setTimeout(() => void this.#refresh(this.#turn), delayMs)
  }

  async #refresh(turn: number): Promise<void> {
    const lines = this.#linesInSight.map(({ text }) => text)
    const notes = lines.length === 0 ? [] : await this.#ask(lines)
    if (turn !== this.#turn) return
    this.#notes = new Map(lines.map((line, at) => [line, notes[at]]))
    this.#askIn(KEPT_MS)
    this.#view.dispatch()
  }
}

/** Shows a note after each line in sight. */
export function lineNotes(ask: Ask): Extension {
  return ViewPlugin.define((view) => new Notes(view, ask), { decorations: ({ decorations }) => decorations })
}
