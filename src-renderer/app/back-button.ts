import type { Layout } from './layout.svelte.ts'
import { VIEWS } from './places.ts'

/**
 * Makes the browser's Back button return to the previous view. The first history entry is only a guard: going back to it stays on
 * the page, so that one press too many does not close the terminals and lose their output.
 */
export class BackButton {
  readonly #layout: Layout

  constructor(layout: Layout) {
    this.#layout = layout
    if (viewIn(history.state) !== undefined) return
    history.replaceState({ isGuard: true }, '')
    history.pushState({ view: layout.view }, '')
  }

  /** Call this after every change of the view. */
  note(view: Layout['view']): void {
    if (viewIn(history.state) !== view) history.pushState({ view }, '')
  }

  went(state: unknown): void {
    const view = viewIn(state)
    if (view === undefined || this.#layout.isViewAsking()) history.pushState({ view: this.#layout.view }, '')
    else this.#layout.view = view
  }
}

function viewIn(state: unknown): Layout['view'] | undefined {
  const view = typeof state === 'object' && state !== null && 'view' in state ? state.view : undefined
  return VIEWS.find((known) => known === view)
}
