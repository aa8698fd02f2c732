/**
 * An action can be over before the second click of a double click comes, or before a held key repeats.
 * It would then run twice, confirm the dialog that it has opened, or press the button that has taken its place.
 */
export function ignoreRepeatedInput(root: Document): void {
  let first: Element | null = null
  const onClick = (event: MouseEvent): void => {
    const button = event.target instanceof Element ? event.target.closest('button') : null
    if (event.detail <= 1) first = button
    else if (button !== null && (button !== first || button.matches('.primary, .danger'))) ignore(event)
  }
  root.addEventListener('click', onClick, { capture: true })
  root.addEventListener('keydown', (event) => isRepeatedEnter(event) && ignore(event), { capture: true })
}

/** Where Enter makes a new line, it may repeat. */
function isRepeatedEnter(event: KeyboardEvent): boolean {
  if (!event.repeat || event.key !== 'Enter') return false
  const [target] = event.composedPath()
  const takesLines =
    target instanceof HTMLTextAreaElement || (target instanceof HTMLElement && target.isContentEditable)
  return !takesLines || event.ctrlKey || event.metaKey
}

export function ignore(event: Event): void {
  event.preventDefault()
  event.stopPropagation()
}
