/**
 * Passes on text that arrives without any key press, from an emoji picker or dictation. xterm handles this itself, but not in its
 * screen reader mode.
 */
export function takeTextWithoutKeys(area: HTMLTextAreaElement, take: (text: string) => void): void {
  let isKeyDown = false
  const released = (): void => {
    isKeyDown = false
  }
  area.addEventListener(
    'keydown',
    () => {
      isKeyDown = true
    },
    true,
  )
  area.addEventListener('keyup', released, true)
  // If the key press opens a picker, the key may be released there, and we never see the keyup event.
  area.addEventListener('blur', released)
  area.addEventListener('input', (event) => {
    if (!(event instanceof InputEvent) || event.inputType !== 'insertText' || event.isComposing || isKeyDown) return
    if (event.data !== null) take(event.data)
  })
}
