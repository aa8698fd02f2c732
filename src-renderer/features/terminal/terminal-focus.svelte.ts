import { untrack } from 'svelte'
import type { App } from '../../app/app-state.svelte.ts'
import { TypeAhead } from '../../ui/type-ahead.ts'

/** Gives the focus to the terminal that is shown, but only when it was asked for: the user may be typing for another server. */
export function keepTerminalFocus(app: App): void {
  const { terminals, layout } = app
  let ahead: { readonly tabId: number; readonly keys: TypeAhead } | undefined
  let servedCount = untrack(() => terminals.focusRequests)

  $effect(() => {
    const { focusRequests, activeId } = terminals
    const tabId = layout.dockTab === 'terminal' ? activeId : undefined
    const screen = tabId === undefined ? undefined : terminals.screens.get(tabId)
    // What was typed for one terminal must not run in another.
    if (ahead !== undefined && (ahead.tabId !== tabId || !layout.dockShown)) ahead = void ahead.keys.cancel()
    // A dialog that closes gives the focus back to where it was, unless the terminal was asked for meanwhile.
    if (layout.dialog !== undefined) return
    const isWanted = focusRequests !== servedCount
    servedCount = focusRequests
    if (tabId === undefined || !layout.dockShown) return
    untrack(() => {
      if (screen !== undefined) {
        ahead = void ahead?.keys.handOver(screen)
        if (isWanted) screen.focus()
      } else if (isWanted && ahead?.keys.hasFocus !== true)
        ahead = { tabId, keys: new TypeAhead(app.messages.dock.terminal) }
    })
  })
  $effect(() => () => ahead?.keys.cancel())
}
