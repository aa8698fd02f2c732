import type { Point } from './geometry.ts'

type Open = (at: Point, opener: Element, event: MouseEvent | KeyboardEvent) => void

/** Calls `open` on a right click, and when the element has the focus on the menu key and Shift+F10. */
export function opensMenu(open: Open): (element: Element) => () => void {
  return (element) => {
    const controller = new AbortController()
    const { signal } = controller
    const take = (event: Event): void => {
      event.preventDefault()
      event.stopPropagation()
    }
    element.addEventListener(
      'contextmenu',
      (event) => {
        take(event)
        const { clientX, clientY } = event as MouseEvent
        open({ x: clientX, y: clientY }, element, event as MouseEvent)
      },
      { signal },
    )
    element.addEventListener(
      'keydown',
      (event) => {
        const { key, shiftKey } = event as KeyboardEvent
        if (key !== 'ContextMenu' && !(key === 'F10' && shiftKey)) return
        take(event)
        open(below(element), element, event as KeyboardEvent)
      },
      { signal },
    )
    return () => controller.abort()
  }
}

/** Where the menu of a button opens. */
export function below(element: Element): Point {
  const { left, bottom } = element.getBoundingClientRect()
  return { x: left, y: bottom + 2 }
}
