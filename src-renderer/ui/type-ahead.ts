import { dropFocus, isModifier, isPaste, isText } from './typed-line.ts'

/** A terminal or an editor. */
export interface KeyTaker {
  focus(): void
  type(text: string): void
  paste(text: string): void
  /** @returns false if it can't do what that key does */
  press(key: KeyboardEvent): boolean
}

type Held = KeyboardEvent | { readonly text: string; readonly isPaste: boolean }

/**
 * Has the focus while a terminal or an editor loads, and keeps what is typed meanwhile. That one then gets the focus with all of it.
 * If the user goes elsewhere or presses Escape, it gets neither.
 */
export class TypeAhead {
  /** A real field, so that input methods, dead keys and pasting work. */
  readonly #field = document.createElement('textarea')
  readonly #opener = document.activeElement
  readonly #held: Held[] = []
  #isComposing = false
  #taker: KeyTaker | undefined

  constructor(label: string) {
    const field = this.#field
    Object.assign(field, { className: 'visually-hidden', ariaLabel: label, tabIndex: -1 })
    field.style.top = '0'
    field.addEventListener('keydown', (event) => this.#holdKey(event))
    field.addEventListener('input', (event) => event.isComposing || this.#holdText(event.inputType))
    field.addEventListener('compositionstart', () => (this.#isComposing = true))
    field.addEventListener('compositionend', () => this.#endComposition())
    // It keeps the focus while another window is in front.
    field.addEventListener('blur', () => queueMicrotask(() => this.hasFocus || field.remove()))
    document.body.append(field)
    field.focus({ preventScroll: true })
  }

  get hasFocus(): boolean {
    return document.activeElement === this.#field
  }

  handOver(taker: KeyTaker): void {
    this.#taker = taker
    if (this.#isComposing) return
    const { hasFocus } = this
    if (hasFocus) taker.focus()
    this.#field.remove()
    // Without one of the keys, the rest would make another text than the user has in mind.
    if (hasFocus && !this.#held.every((held) => replay(held, taker))) dropFocus()
  }

  /** The focus goes back to where it was, unless the rest of a line would follow it there. */
  cancel(): void {
    if (this.hasFocus && this.#held.length === 0 && this.#opener instanceof HTMLElement) this.#opener.focus()
    this.#field.remove()
  }

  #holdKey(event: KeyboardEvent): void {
    if (isText(event) || isModifier(event) || isPaste(event) || /^F\d+$/.test(event.key)) return
    event.preventDefault()
    if (event.key === 'Escape') return this.cancel()
    this.#held.push(new KeyboardEvent('keydown', event))
  }

  #holdText(inputType: string): void {
    const text = this.#field.value
    this.#field.value = ''
    if (text !== '') this.#held.push({ text, isPaste: inputType === 'insertFromPaste' })
  }

  #endComposition(): void {
    this.#isComposing = false
    this.#holdText('insertText')
    if (this.#taker !== undefined) this.handOver(this.#taker)
  }
}

function replay(held: Held, taker: KeyTaker): boolean {
  if (held instanceof KeyboardEvent) return taker.press(held)
  if (held.isPaste) taker.paste(held.text)
  else taker.type(held.text)
  return true
}
