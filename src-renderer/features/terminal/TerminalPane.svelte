<script lang="ts">
  import { untrack } from 'svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { dropFocus } from '../../ui/typed-line.ts'
  import type { TerminalTab } from './terminals.svelte.ts'
  import { TerminalScreenView } from './terminal-screen.ts'
  import { terminalTheme } from './terminal-theme.ts'

  const { tab, active }: { tab: TerminalTab; active: boolean } = $props()
  const app = getApp()
  const { terminals } = app
  const text = $derived(app.messages.terminal)
  let screen = $state.raw<TerminalScreenView | undefined>(undefined)

  /** Creates the screen, which lives as long as the tab. The session starts once the screen's size is known. */
  function attachScreen(host: HTMLElement) {
    return untrack(() => {
      const { tabId } = tab
      const view = new TerminalScreenView({
        theme: terminalTheme(app.theme.shown),
        label: text.label(tab.label),
        input: (data) => terminals.input(tabId, data),
        resize: (columns, rows) => terminals.resize(tabId, columns, rows),
      })
      const forget = app.screens.add(tabId, view)
      // Making the screen, opening it and fitting it would be one long task.
      let isOver = false
      const timer = setTimeout(() => view.open(host, () => isOver || begin(view)))
      return () => {
        isOver = true
        clearTimeout(timer)
        forget()
        terminals.screens.delete(tabId)
        view.dispose()
        screen = undefined
      }
    })
  }

  function begin(view: TerminalScreenView) {
    screen = view
    terminals.screens.set(tab.tabId, view)
    if (tab.oldLines?.length) endOldText(view, tab.oldLines)
    view.whenSized((columns, rows) => void terminals.startSession(tab, view, { columns, rows }, app.language.tag))
  }

  /** Below an open MULTI, the user would otherwise take the next command for a queued one. */
  function endOldText(view: TerminalScreenView, lines: readonly string[] = ['']) {
    view.write([...lines, text.newSession, ''].join('\r\n'))
  }

  /** The browser would take the focus from a hidden pane only at its next frame, and keys come sooner. */
  function giveUpFocus(pane: HTMLElement) {
    if (pane.contains(document.activeElement)) dropFocus()
  }

  function reopen() {
    const view = screen
    if (view === undefined) return
    terminals.markReopening(tab.tabId)
    endOldText(view)
    void terminals.startSession(tab, view, { columns: view.columns, rows: view.rows }, app.language.tag)
    view.focus()
  }

  $effect(() => {
    screen?.setTheme(terminalTheme(app.theme.shown))
  })
</script>

<div class={['pane', { active }]} data-testid={active ? 'terminal' : undefined} {@attach !active && giveUpFocus}>
  <div class="screen" {@attach attachScreen}></div>
  {#if tab.closedReason !== undefined}
    <div class="ended" role="status">
      <span>{text.closed(app.messages.render(tab.closedReason))}</span>
      <button type="button" class="button" onclick={reopen}>{text.reopen}</button>
    </div>
  {/if}
</div>

<style>
  .pane {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    visibility: hidden;
  }

  .active {
    visibility: visible;
  }

  .screen {
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }

  /* The padding must be on xterm's own element, because the fit addon subtracts no other. */
  .screen :global(.xterm) {
    height: 100%;
    padding: 8px 4px 6px 12px;
  }

  .screen :global(.xterm .xterm-viewport) {
    background: transparent;
  }

  .ended {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 6px var(--space-3);
    border-top: 1px solid var(--line);
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>
