import {
  Decoration,
  type DecorationSet,
  EditorView,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view'

/** An escaped backslash comes first, so that a `u` after it begins no escape. */
const ESCAPE = /\\\\|\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\u[\da-fA-F]{4}/g
/** What can't be seen, or could pass for the syntax of JSON, stays an escape. */
const VISIBLE = /^(?![\0-\x7f])[\p{L}\p{N}\p{P}\p{S}]$/u
/** The browser's work on a line grows with the square of the characters that are drawn apart in it. */
const MAX_LINE_CHARS = 5000

class Character extends WidgetType {
  readonly #escape: string
  readonly #character: string

  constructor(escape: string, character: string) {
    super()
    this.#escape = escape
    this.#character = character
  }

  override eq(other: Character): boolean {
    return other.#escape === this.#escape
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('span'), {
      className: 'cm-escape',
      title: this.#escape,
      textContent: this.#character,
    })
  }
}

const escapes = new MatchDecorator({
  regexp: ESCAPE,
  decoration: ([escape], view, at) => {
    if (view.state.doc.lineAt(at).length > MAX_LINE_CHARS) return null
    const character = JSON.parse(`"${escape}"`) as string
    return VISIBLE.test(character) ? Decoration.replace({ widget: new Character(escape, character) }) : null
  },
})

/** A search can select a part of an escape, which must then be seen. */
function withoutCut(all: DecorationSet, { state }: EditorView): DecorationSet {
  const selected = state.selection.main
  return all.update({
    filterFrom: selected.from,
    filterTo: selected.to,
    filter: (from, to) => [selected.from, selected.to].every((end) => end <= from || to <= end),
  })
}

/** Shows `\u4e2d` as its character. The text keeps the escape. */
export const shownEscapes = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet
    #all: DecorationSet

    constructor(view: EditorView) {
      this.#all = escapes.createDeco(view)
      this.decorations = withoutCut(this.#all, view)
    }

    update(update: ViewUpdate): void {
      this.#all = escapes.updateDeco(update, this.#all)
      this.decorations = withoutCut(this.#all, update.view)
    }
  },
  {
    decorations: ({ decorations }) => decorations,
    provide: (plugin) => EditorView.atomicRanges.of((view) => view.plugin(plugin)?.decorations ?? Decoration.none),
  },
)
