import { FitAddon } from '@xterm/addon-fit'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { type ITheme, Terminal } from '@xterm/xterm'
import type { TerminalScreen } from '../../app/session-wires.ts'
import type { KeyTaker } from '../../ui/type-ahead.ts'
import { allowCellStyles, withAdoptedStyles } from './adopted-styles.ts'
import { takeTextWithoutKeys } from './text-without-keys.ts'

export interface ScreenOptions {
  readonly theme: ITheme
  readonly label: string
  input(data: string): void
  resize(columns: number, rows: number): void
}

/** Operating system commands (OSC) that a server's output must not use: titles, the clipboard, links, colours, files. */
const REFUSED_OSC = [0, 1, 2, 4, 7, 8, 9, 10, 11, 12, 21, 50, 52, 104, 110, 111, 112, 777, 1337] as const
const BRACKETED_PASTE = 2004
const SCROLLBACK_LINES = 5_000
const RESIZE_PAUSE_MS = 60
/** xterm throws an exception if more than 50 MB wait to be drawn, so we stop far below that. */
const MAX_UNDRAWN_CHARS = 8 * 1024 * 1024
/** How much output to hold back beyond that. Only the end is kept, because that is what the screen will show. */
const MAX_HELD_CHARS = 1024 * 1024

/** An xterm.js screen in an element. Takes output, and reports keystrokes and size changes. */
export class TerminalScreenView implements TerminalScreen, KeyTaker {
  readonly #terminal: Terminal
  readonly #fit = new FitAddon()
  readonly #observer = new ResizeObserver(() => this.#fitSoon())
  readonly #options: ScreenOptions
  #undrawnChars = 0
  #held = ''
  #onSized: ((columns: number, rows: number) => void) | undefined
  #resizeTimer: ReturnType<typeof setTimeout> | undefined

  constructor(options: ScreenOptions) {
    this.#options = options
    this.#terminal = new Terminal({
      theme: options.theme,
      fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--mono'),
      fontSize: 13,
      lineHeight: 1.25,
      cursorBlink: !matchMedia('(prefers-reduced-motion: reduce)').matches,
      cursorStyle: 'bar',
      cursorWidth: 2,
      scrollback: SCROLLBACK_LINES,
      linkHandler: { activate: () => undefined },
      windowOptions: {},
      // Output is also announced to screen readers. This changes nothing for others.
      screenReaderMode: true,
      // The addon for character widths uses a proposed API.
      allowProposedApi: true,
    })
    // Servers' tables and our own lines count emoji as two columns wide, as Unicode 11 does.
    this.#terminal.loadAddon(new Unicode11Addon())
    this.#terminal.unicode.activeVersion = '11'
    for (const code of REFUSED_OSC) this.#terminal.parser.registerOscHandler(code, () => true)
    // Server output must not resize, move or query the window either (XTWINOPS).
    this.#terminal.parser.registerCsiHandler({ final: 't' }, () => true)
    // A paste stays marked as one between two sessions too.
    this.#terminal.parser.registerCsiHandler({ prefix: '?', final: 'l' }, ([mode]) => mode === BRACKETED_PASTE)
    this.#terminal.loadAddon(this.#fit)
    this.#terminal.onData((data) => options.input(data))
    this.#terminal.onBinary((data) => options.input(data))
    this.#terminal.attachCustomKeyEventHandler((event) => this.#handleKey(event))
  }

  /** @param onOpen runs in a later task, once it can take keys */
  open(host: HTMLElement, onOpen: () => void): void {
    allowCellStyles()
    withAdoptedStyles(() => this.#terminal.open(host))
    const { textarea } = this.#terminal
    textarea?.setAttribute('aria-label', this.#options.label)
    if (textarea !== undefined) takeTextWithoutKeys(textarea, (text) => this.type(text))
    this.#observer.observe(host)
    this.#terminal.write(`\x1b[?${BRACKETED_PASTE}h`, onOpen)
  }

  get columns(): number {
    return this.#terminal.cols
  }

  get rows(): number {
    return this.#terminal.rows
  }

  /** Calls `handler` once, as soon as the screen's size in characters is known. */
  whenSized(handler: (columns: number, rows: number) => void): void {
    this.#onSized = handler
    this.#fitNow()
  }

  write(data: string): void {
    if (data === '') return
    if (this.#undrawnChars > MAX_UNDRAWN_CHARS) {
      this.#hold(data)
      return
    }
    this.#undrawnChars += data.length
    this.#terminal.write(data, () => {
      this.#undrawnChars -= data.length
      if (this.#held === '' || this.#undrawnChars > MAX_UNDRAWN_CHARS / 2) return
      const held = this.#held
      this.#held = ''
      this.write(held)
    })
  }

  /** The last lines of the screen and its scrollback, as text. */
  lines(most: number): string[] {
    const { active } = this.#terminal.buffer
    const rows = Array.from({ length: active.length }, (_, row) => active.getLine(row))
    const lines: string[] = []
    for (const row of rows) {
      const text = row?.translateToString(true) ?? ''
      // A wrapped line continues in the next row.
      if (row?.isWrapped === true && lines.length > 0) lines[lines.length - 1] += text
      else lines.push(text)
    }
    return lines.slice(0, lines.findLastIndex((line) => line !== '') + 1).slice(-most)
  }

  #hold(data: string): void {
    const all = this.#held + data
    this.#held =
      all.length <= MAX_HELD_CHARS
        ? all
        : `\x1b[0m\r\n[…]\r\n${all.slice(all.indexOf('\n', all.length - MAX_HELD_CHARS) + 1)}`
  }

  setTheme(theme: ITheme): void {
    this.#terminal.options.theme = theme
  }

  focus(): void {
    this.#terminal.focus()
  }

  type(text: string): void {
    this.#terminal.input(text)
  }

  press(key: KeyboardEvent): boolean {
    this.#terminal.textarea!.dispatchEvent(key)
    return true
  }

  paste(text: string): void {
    this.#terminal.paste(text)
  }

  dispose(): void {
    clearTimeout(this.#resizeTimer)
    this.#observer.disconnect()
    this.#terminal.dispose()
  }

  #fitSoon(): void {
    clearTimeout(this.#resizeTimer)
    this.#resizeTimer = setTimeout(() => this.#fitNow(), RESIZE_PAUSE_MS)
  }

  #fitNow(): void {
    const size = this.#fit.proposeDimensions()
    // A hidden panel has no size, so its terminal keeps the previous one.
    if (size === undefined || !Number.isFinite(size.cols) || size.rows < 2) return
    const changed = size.cols !== this.#terminal.cols || size.rows !== this.#terminal.rows
    if (changed) this.#terminal.resize(size.cols, size.rows)
    if (this.#onSized !== undefined) {
      this.#onSized(size.cols, size.rows)
      this.#onSized = undefined
    } else if (changed) {
      this.#options.resize(size.cols, size.rows)
    }
  }

  /** Ctrl+Shift+C copies, because Ctrl+C interrupts, as in other terminals. The browser handles pasting. */
  #handleKey(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown' || !event.ctrlKey || !event.shiftKey || event.code !== 'KeyC') return true
    const selected = this.#terminal.getSelection()
    if (selected === '') return true
    event.preventDefault()
    void navigator.clipboard.writeText(selected)
    return false
  }
}
