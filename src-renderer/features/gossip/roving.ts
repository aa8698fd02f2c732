/** Makes a long list of buttons one stop for Tab: the arrow keys, Home and End move within it. The list gives one of them the tabindex 0. */
export function roving(list: HTMLElement): () => void {
  const move = (event: KeyboardEvent): void => {
    const buttons = [...list.querySelectorAll('button')]
    const at = buttons.indexOf(event.target as HTMLButtonElement)
    const to = (
      { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: buttons.length - 1 } as Partial<Record<string, number>>
    )[event.key]
    if (to === undefined) return
    event.preventDefault()
    buttons[to]?.focus()
  }
  list.addEventListener('keydown', move)
  return () => list.removeEventListener('keydown', move)
}
