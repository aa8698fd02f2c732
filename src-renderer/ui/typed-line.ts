import { ignore } from './repeated-input.ts'

/*
 * A field that gets the focus while the user is typing has only the end of the line, and `help flushdb` is then `flushdb`. So nothing that
 * runs or saves text takes the focus unless it was asked for. This is the second guard: a line whose start reached no field is not submitted.
 */

const MODIFIER = /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/
const WITHIN_LINE = /^(Backspace|Delete|Tab|ArrowLeft|ArrowRight)$/
const FIELDS = 'textarea, select, input:not([type=checkbox], [type=radio], [type=range])'

/** Some of the current line was typed where nothing took it. */
let isAstray = false
let isInRequest = false
let pressCount = 0

/** @param onIgnored tells the user that Enter did nothing */
export function guardTypedLines(root: Window, onIgnored: () => void): void {
  const onKey = (event: KeyboardEvent): void => {
    if (isModifier(event)) return
    if (!event.repeat) pressCount++
    const isInField = isField(event.composedPath()[0])
    // It would press the button that has the focus.
    if (isAstray && event.key === ' ' && !isInField) return ignore(event)
    if (isText(event) || (isAstray && isPaste(event))) return
    if (event.key === 'Enter' && isAstray) {
      ignore(event)
      onIgnored()
    } else if (event.key === 'Enter' || event.ctrlKey || event.metaKey) noteRequest()
    isAstray &&= WITHIN_LINE.test(event.key)
  }
  // By now, whatever has a use for the key has taken it.
  const onUnusedKey = (event: KeyboardEvent): void => {
    isAstray ||= isText(event) && event.key !== ' ' && !event.defaultPrevented && !isField(event.composedPath()[0])
  }
  root.addEventListener('keydown', onKey, { capture: true })
  root.addEventListener('keydown', onUnusedKey)
  root.addEventListener('paste', (event) => (isAstray ||= !event.defaultPrevented && !isField(event.composedPath()[0])))
  root.addEventListener('click', noteRequest, { capture: true })
}

function noteRequest(): void {
  ;[isAstray, isInRequest] = [false, true]
  setTimeout(() => (isInRequest = false))
}

/** Whether what appears now is the direct result of a click, of Enter or of a shortcut, so that no key can have come between. */
export function isJustAsked(): boolean {
  return isInRequest
}

export function focusedElement(): Element | null {
  return document.activeElement?.shadowRoot?.activeElement ?? document.activeElement
}

/** Further keys then reach no field. */
export function dropFocus(): void {
  const focused = focusedElement()
  if (focused instanceof HTMLElement && isField(focused)) focused.blur()
}

/** @returns a function that tells whether a key was pressed since */
export function watchKeys(): () => boolean {
  const countBefore = pressCount
  return () => pressCount !== countBefore
}

/** A key that makes a character, alone or with the next ones. */
export function isText(event: KeyboardEvent): boolean {
  if (event.isComposing || /^(Dead|Process|Unidentified)$/.test(event.key)) return true
  const isCommand = (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph')
  return !isCommand && /^.$/u.test(event.key)
}

export function isModifier({ key }: KeyboardEvent): boolean {
  return MODIFIER.test(key)
}

export function isPaste({ key, ctrlKey, metaKey, shiftKey }: KeyboardEvent): boolean {
  return ((ctrlKey || metaKey) && key.toLowerCase() === 'v') || (shiftKey && key === 'Insert')
}

function isField(target: EventTarget | null | undefined): boolean {
  return target instanceof HTMLElement && (target.isContentEditable || target.matches(FIELDS))
}
