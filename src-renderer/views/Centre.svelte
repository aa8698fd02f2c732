<script lang="ts">
  import Icon from '../components/Icon.svelte'
  import type { IconName } from '../components/icons.ts'
  import TabList from '../components/TabList.svelte'
  import { getApp } from '../state/app.svelte.ts'
  import type { View } from '../state/layout.svelte.ts'
  import Inspector from './inspector/Inspector.svelte'
  import ChangeStrip from './change/ChangeStrip.svelte'
  import DeployView from './deploy/DeployView.svelte'
  import DrillsView from './drills/DrillsView.svelte'
  import DrillStrip from './drills/DrillStrip.svelte'
  import FiguresView from './figures/FiguresView.svelte'
  import KeysView from './keys/KeysView.svelte'
  import LabView from './lab/LabView.svelte'
  import { PALETTE_KEYS } from './palette/shortcuts.ts'
  import ProxyView from './proxy/ProxyView.svelte'
  import SlotsView from './slots/SlotsView.svelte'
  import ConnectionMarks from './rail/ConnectionMarks.svelte'
  import StartView from './start/StartView.svelte'
  import TopologyView from './topology/TopologyView.svelte'

  const app = getApp()
  const layout = app.layout
  const text = $derived(app.messages.top)
  const tabs = $derived<readonly { id: View; label: string; icon: IconName }[]>([
    { id: 'topology', label: app.messages.tabs.topology, icon: 'topology' },
    { id: 'lookup', label: app.messages.tabs.lookup, icon: 'key' },
    { id: 'slots', label: app.messages.tabs.slots, icon: 'slots' },
    { id: 'proxy', label: app.messages.tabs.proxy, icon: 'exchange' },
    { id: 'deploy', label: app.messages.tabs.deploy, icon: 'box' },
    { id: 'drills', label: app.messages.tabs.drills, icon: 'alert' },
    { id: 'keys', label: app.messages.tabs.keys, icon: 'list' },
    { id: 'figures', label: app.messages.tabs.figures, icon: 'chart' },
  ])
  // A set of nodes has its menu, and the graph must not move while the user adds to it.
  const isDetailed = $derived(app.selection.current.kind !== 'none' && app.selection.current.kind !== 'ports')
  // In a narrow window the inspector is inside the view, so that the panel below keeps the full width.
  const inspectorWithin = $derived(layout.narrow && layout.view === 'topology' && (layout.inspectorAsked || isDetailed) && app.connections.selected !== undefined)
  const inspectorShown = $derived(layout.narrow ? inspectorWithin : layout.inspectorShown)
  const isMarked = $derived.by(() => {
    const { environment = 'none', via } = app.connections.selected ?? {}
    return environment !== 'none' || via?.tls === true || via?.tunnel !== undefined || Boolean(via?.mappedCount)
  })
  const themeIcon = $derived(({ system: 'display', light: 'sun', dark: 'moon' } as const)[app.theme.choice])

  function toggleInspector() {
    if (!layout.narrow) return layout.showInspector(!layout.inspectorShown)
    layout.inspectorAsked = !inspectorWithin
    if (layout.inspectorAsked) layout.view = 'topology'
    else app.selection.clear()
  }
  const themeLabel = $derived(text.theme(text.themes[app.theme.choice]))
</script>

<header class:marked={isMarked}>
  <TabList label={app.messages.tabs.label} {tabs} selected={layout.view} panel="view-panel" onselect={(view) => (layout.view = view)} />
  <ConnectionMarks />
  <div class="tools">
    <button type="button" class="palette" aria-label={text.palette} onclick={() => (layout.dialog = 'palette')}>
      <Icon name="search" size={14} /><span>{text.palette}</span><kbd>{PALETTE_KEYS}</kbd>
    </button>
    <button type="button" class="icon-button" data-testid="theme-toggle" onclick={() => app.theme.next()} aria-label={themeLabel} title={themeLabel}>
      <Icon name={themeIcon} />
    </button>
    <button type="button" class="icon-button" data-testid="language-toggle" onclick={() => app.language.toggle()} aria-label={text.language} title={text.language}>
      {text.languageShort}
    </button>
    {#if app.inUse}
      <button type="button" class="icon-button" aria-pressed={layout.dockShown} onclick={() => (layout.dockShown = !layout.dockShown)} aria-label={text.dock} title={text.dock}>
        <Icon name="dock" />
      </button>
    {/if}
    {#if app.inUse}
      <button type="button" class="icon-button" data-testid="inspector-toggle" aria-pressed={inspectorShown} onclick={toggleInspector} aria-label={text.inspector} title={text.inspector}>
        <Icon name="sidebar" />
      </button>
    {/if}
  </div>
</header>
<ChangeStrip />
{#if layout.view !== 'drills'}<DrillStrip />{/if}
<div class="row">
  <div class="view" id="view-panel" role="tabpanel" aria-label={app.messages.tabs[layout.view]}>
    {#if layout.view === 'lookup'}
      <LabView />
    {:else if layout.view === 'deploy'}
      <DeployView />
    {:else if layout.view === 'drills'}
      <DrillsView />
    {:else if app.loaded && app.connections.selected === undefined}
      <StartView />
    {:else if layout.view === 'proxy' && app.connections.selected !== undefined}
      <ProxyView connection={app.connections.selected} />
    {:else if layout.view === 'keys' && app.connections.selected !== undefined}
      <KeysView connection={app.connections.selected} />
    {:else if layout.view === 'figures' && app.connections.selected !== undefined}
      <FiguresView connection={app.connections.selected} />
    {:else if layout.view === 'slots'}
      <SlotsView />
    {:else}
      <TopologyView />
    {/if}
  </div>
  {#if inspectorWithin}
    <div class="inspector"><Inspector /></div>
  {/if}
</div>

<style>
  header {
    display: flex;
    flex: none;
    align-items: stretch;
    justify-content: space-between;
    height: 44px;
    padding: 0 var(--space-2);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    container: top / inline-size;
  }

  .tools {
    display: flex;
    align-items: center;
    gap: 2px;
  }

  .palette {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 28px;
    margin-right: var(--space-2);
    padding: 0 6px 0 9px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    color: var(--ink-faint);
    font-size: var(--text-small);
    cursor: pointer;
  }

  .palette:hover {
    border-color: var(--line-strong);
    color: var(--ink);
  }

  /* Where it is narrow the label and the tabs' icons are hidden, so that all buttons still fit. */
  @container top (width < 1060px) {
    .palette span,
    header.marked :global([role='tab'] svg) {
      display: none;
    }
  }

  @container top (width < 960px) {
    header :global([role='tab']) {
      padding: 0 10px;
    }

    .marked .palette kbd {
      display: none;
    }
  }

  @container top (width < 860px) {
    header :global([role='tab']) {
      padding: 0 7px;
    }

    header :global([role='tab']::after) {
      inset-inline: 7px;
    }

    header :global([role='tab'] svg) {
      display: none;
    }
  }

  @media (width < 860px) {
    .palette kbd {
      display: none;
    }

    .palette {
      margin: 0;
    }
  }

  .row {
    display: flex;
    flex: 1;
    min-height: 0;
  }

  .inspector {
    display: flex;
    border-left: 1px solid var(--line);
  }

  .view {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    background: var(--bg);
  }
</style>
