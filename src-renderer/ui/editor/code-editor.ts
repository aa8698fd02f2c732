import { defaultKeymap, history, historyField, historyKeymap } from '@codemirror/commands'
import { json } from '@codemirror/lang-json'
import { bracketMatching, foldGutter, foldKeymap, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { openSearchPanel, search, searchKeymap } from '@codemirror/search'
import { Compartment, EditorState, type Extension, Text } from '@codemirror/state'
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view'
import type { KeyTaker } from '../type-ahead.ts'
import { HIGHLIGHTS, THEME } from './editor-theme.ts'
import { shownEscapes } from './shown-escapes.ts'

/* All that needs CodeMirror is loaded with this module. */

export type { EditorState, Text }

export interface EditorOptions {
  readonly text: Text
  /** The last state of an editor of this text, whose selection and undo history go on. */
  readonly earlier?: EditorState | undefined
  readonly isJson?: boolean
  /** For another language. */
  readonly extension?: Extension
  readonly label: string
  readonly testId: string
  /** The words of the search panel, by their English ones. */
  readonly phrases: Readonly<Record<string, string>>
  onchange?(text: Text): void
  /** A file was dropped on it. */
  onfile(file: File): void
  /** Ctrl+Enter. */
  onsubmit(): void
}

/** Adds to a text piece by piece, so that a long one needs no long task. */
export function appended(text: Text | undefined, piece: string): Text {
  const added = Text.of(piece.split('\n'))
  return text?.append(added) ?? added
}

export class CodeEditor implements KeyTaker {
  readonly #view: EditorView
  readonly #lock = new Compartment()
  #jsonTimer: ReturnType<typeof setTimeout> | undefined

  /** It lives in a shadow root, where its styles need no `<style>` element, which the page's security policy forbids. */
  constructor(host: HTMLElement, options: EditorOptions) {
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
    const { text: doc, earlier } = options
    const undone = earlier === undefined ? [] : historyField.init(() => earlier.field(historyField))
    const language = new Compartment()
    const extensions = [this.#lock.of([]), undone, extensionsOf(options, language.of([]))]
    const state = EditorState.create({ doc, extensions, ...(earlier && { selection: earlier.selection }) })
    this.#view = new EditorView({ state, root, parent: root })
    // When the browser or a dialog gives the focus back, the selection is restored too late for the first key.
    this.#view.contentDOM.addEventListener('focus', () => this.#view.focus())
    if (options.isJson === true) this.#addJson(language)
  }

  /** The first parse is a task of its own, and so is drawing what it has found. */
  #addJson(language: Compartment): void {
    const parsing = json()
    const use = (extension: Extension): void => this.#view.dispatch({ effects: language.reconfigure(extension) })
    this.#jsonTimer = setTimeout(() => {
      use(parsing)
      this.#jsonTimer = setTimeout(() => use([parsing, jsonAids()]))
    })
  }

  get state(): EditorState {
    return this.#view.state
  }

  set isLocked(isLocked: boolean) {
    if (isLocked === this.state.readOnly) return
    this.#view.dispatch({ effects: this.#lock.reconfigure(EditorState.readOnly.of(isLocked)) })
  }

  /** Undo brings the old text back. */
  replace(text: Text): void {
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      selection: { anchor: 0 },
    })
  }

  /** The lines of which a character is selected, at their line numbers. */
  get selectedLines(): Text {
    const { doc, selection } = this.#view.state
    if (selection.main.empty) return Text.empty
    const { from, to } = selection.main
    const [first, last] = [doc.lineAt(from === doc.lineAt(from).to ? from + 1 : from), doc.lineAt(to - 1)]
    if (first.number > last.number) return Text.empty
    return Text.of(Array<string>(first.number).fill('')).append(doc.slice(first.from, last.to))
  }

  goToLine(line: number): void {
    const { doc } = this.#view.state
    this.#view.dispatch({ selection: { anchor: doc.line(Math.min(line, doc.lines)).from }, scrollIntoView: true })
    this.focus()
  }

  /** What extensions show beside the text is out of date. */
  refresh(): void {
    this.#view.dispatch({ userEvent: 'refresh' })
  }

  focus(): void {
    this.#view.focus()
  }

  /** Into the search field, if that has the focus. */
  type(text: string): void {
    const focused = this.#view.root.activeElement
    if (focused instanceof HTMLInputElement) {
      focused.setRangeText(text, focused.selectionStart!, focused.selectionEnd!, 'end')
      focused.dispatchEvent(new Event('change'))
    } else if (!this.state.readOnly) typeInto(this.#view, text)
  }

  /** Cut, copy and Tab are the browser's work, which it does only for real keys. */
  press(key: KeyboardEvent): boolean {
    return this.#view.root.activeElement?.dispatchEvent(key) === false
  }

  paste(text: string): void {
    this.type(text)
  }

  openSearch(): void {
    openSearchPanel(this.#view)
  }

  destroy(): void {
    clearTimeout(this.#jsonTimer)
    this.#view.destroy()
  }
}

/** The browser would carry the colours of the selection over as inline styles, which the page's security policy forbids. */
function typeOverSelection(event: InputEvent, view: EditorView): boolean {
  const { state } = view
  if (event.inputType !== 'insertText' || event.data === null || state.readOnly || state.selection.main.empty)
    return false
  typeInto(view, event.data)
  return true
}

function typeInto(view: EditorView, text: string): void {
  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true })
}

/** CodeMirror would insert it as UTF-8, whatever it holds, and the window would take it for saved connections. */
function passFile(event: DragEvent, options: EditorOptions): boolean {
  const file = event.dataTransfer?.files[0]
  if (file === undefined) return false
  event.stopPropagation()
  options.onfile(file)
  return true
}

function jsonAids(): Extension {
  return [syntaxHighlighting(HIGHLIGHTS), foldGutter(), bracketMatching(), indentOnInput(), shownEscapes]
}

function extensionsOf(options: EditorOptions, language: Extension): Extension {
  const submit = { key: 'Mod-Enter', run: () => (options.onsubmit(), true) }
  return [
    THEME,
    lineNumbers(),
    history(),
    highlightSpecialChars(),
    search({ top: true, literal: true }),
    EditorView.lineWrapping,
    EditorView.domEventHandlers({ beforeinput: typeOverSelection, drop: (event) => passFile(event, options) }),
    options.extension ?? [],
    language,
    keymap.of([submit, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...foldKeymap]),
    EditorState.phrases.of(options.phrases),
    EditorView.contentAttributes.of({ 'aria-label': options.label, 'data-testid': options.testId, tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && options.onchange?.(state.doc)),
  ]
}
