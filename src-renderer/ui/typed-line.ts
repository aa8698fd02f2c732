import { ignore } from './repeated-input.ts'

/*
 * A field that gets the focus while the user is typing has only the end of the line, and `help flushdb` is then `flushdb`. This follows
 * the keys of the whole window, so that neither happens: the focus does not move by itself then, and such a line is not submitted.
 */

const MODIFIER = /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/
const WITHIN_LINE = /^(Backspace|Delete|ArrowLeft|ArrowRight)$/
const FIELDS = 'textarea, select, input:not([type=checkbox], [type=radio], [type=range])'

/** Text was typed, and no Enter or click has followed. */
let isUnderWay = false
/** Some of it was typed where nothing took it. */
let isAstray = false
let pressCount = 0

/** @param onIgnored tells the user that Enter did nothing */
export function guardTypedLines(root: Window, onIgnored: () => void): void {
  const onKey = (event: KeyboardEvent): void => {
    if (isModifier(event)) return
    if (!event.repeat) pressCount++
    const isInField = isField(event.composedPath()[0])
    // It would press the button that has the focus.
    if (isAstray && event.key === ' ' && !isInField) return ignore(event)
    if (isText(event)) return void (isUnderWay ||= event.key !== ' ')
    if (event.key === 'Enter') {
      if (isAstray) {
        ignore(event)
        onIgnored()
      }
      isUnderWay = false
    }
    isAstray &&= WITHIN_LINE.test(event.key)
  }
  // By now, whatever has a use for the key has taken it.
  const onUnusedKey = (event: KeyboardEvent): void => {
    isAstray ||= isText(event) && event.key !== ' ' && !event.defaultPrevented && !isField(event.composedPath()[0])
  }
  root.addEventListener('keydown', onKey, { capture: true })
  root.addEventListener('keydown', onUnusedKey)
  root.addEventListener('click', () => ([isUnderWay, isAstray] = [false, false]), { capture: true })
}

/** Whether something that nobody has asked for may take the focus. */
export function isKeyboardFree(): boolean {
  const focused = document.activeElement
  return !isUnderWay && !isField(focused?.shadowRoot?.activeElement ?? focused)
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

function isField(target: EventTarget | null | undefined): boolean {
  return target instanceof HTMLElement && (target.isContentEditable || target.matches(FIELDS))
}
