<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import TabList from '../ui/TabList.svelte'
  import type { IconName } from '../ui/icons.ts'
  import { isJustAsked } from '../ui/typed-line.ts'
  import { getApp } from './app-state.svelte.ts'
  import type { DockTab } from './layout.svelte.ts'
  import ChangesPanel from '../features/change/ChangesPanel.svelte'
  import TerminalPanel from '../features/terminal/TerminalPanel.svelte'
  import TracePanel from '../features/trace/TracePanel.svelte'

  const app = getApp()
  const layout = app.layout
  const text = $derived(app.messages.dock)
  const redirects = $derived.by(() => {
    const { moved, ask } = app.traces.of(app.connections.selectedId).counters
    return moved + ask
  })
  const unfinished = $derived(
    app.connections.selectedId === undefined ? 0 : app.changes.of(app.connections.selectedId).unfinished.length,
  )
  const tabs = $derived<readonly { id: DockTab; label: string; icon: IconName; count?: number }[]>([
    { id: 'terminal', label: text.terminal, icon: 'terminal' },
    { id: 'trace', label: text.trace, icon: 'trace', count: redirects },
    { id: 'changes', label: text.changes, icon: 'clock', count: unfinished },
  ])
</script>

<!-- The dock is hidden, not removed, so that the terminals keep their screens. -->
<section class="dock" aria-label={text.label} hidden={!layout.dockShown}>
  <header>
    <TabList
      label={text.label}
      {tabs}
      selected={layout.dockTab}
      panel="dock-panel"
      onselect={(tab) => (tab === 'terminal' && isJustAsked() ? app.enterTerminal() : layout.showDock(tab))}
    />
    <button
      type="button"
      class="icon-button"
      aria-label={text.hide}
      title={text.hide}
      onclick={() => (layout.dockShown = false)}
    >
      <Icon name="close" size={14} />
    </button>
  </header>
  <div class="panel" id="dock-panel" role="tabpanel" aria-label={text[layout.dockTab]}>
    <div class="fill" hidden={layout.dockTab !== 'terminal'}><TerminalPanel /></div>
    {#if layout.dockTab === 'trace' && layout.dockShown}<TracePanel />{/if}
    {#if layout.dockTab === 'changes' && layout.dockShown}<ChangesPanel />{/if}
  </div>
</section>

<style>
  .dock {
    display: flex;
    flex: none;
    flex-direction: column;
    height: min(var(--dock-height), calc(100vh - 300px));
    min-height: 120px;
    background: var(--surface);
  }

  .dock[hidden],
  .fill[hidden] {
    display: none;
  }

  header {
    display: flex;
    flex: none;
    align-items: stretch;
    justify-content: space-between;
    height: 36px;
    padding: 0 var(--space-2);
    border-bottom: 1px solid var(--line);
  }

  .icon-button {
    align-self: center;
  }

  .panel {
    flex: 1;
    min-height: 0;
  }

  .fill {
    height: 100%;
  }
</style>
