<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import type { Component } from 'svelte'
  import { getApp } from './app-state.svelte.ts'
  import Navigation from './Navigation.svelte'
  import HealthView from '../features/doctor/HealthView.svelte'
  import Inspector from '../features/topology/inspector/Inspector.svelte'
  import ChangeStrip from '../features/change/ChangeStrip.svelte'
  import EmptyState from '../ui/EmptyState.svelte'
  import DrillStrip from '../features/drills/DrillStrip.svelte'
  import MetricsView from '../features/metrics/MetricsView.svelte'
  import HomeView from '../features/home/HomeView.svelte'
  import KeysView from '../features/keys/KeysView.svelte'
  import LabView from '../features/lab/LabView.svelte'
  import SlotsView from '../features/slots/SlotsView.svelte'
  import ConnectionMarks from './rail/ConnectionMarks.svelte'
  import StartView from '../features/sandbox/StartView.svelte'
  import TopologyView from '../features/topology/TopologyView.svelte'

  const app = getApp()
  const layout = app.layout
  const text = $derived(app.messages.top)
  // A set of nodes has its menu, and the graph must not move while the user adds to it.
  const isDetailed = $derived(app.selection.current.kind !== 'none' && app.selection.current.kind !== 'ports')
  // In a narrow window the inspector is inside the view, so that the panel below keeps the full width.
  const inspectorWithin = $derived(
    layout.narrow &&
      layout.view === 'topology' &&
      (layout.inspectorAsked || isDetailed) &&
      app.connections.selected !== undefined,
  )
  const inspectorShown = $derived(layout.narrow ? inspectorWithin : layout.inspectorShown)

  function toggleInspector() {
    if (!layout.narrow) return layout.showInspector(!layout.inspectorShown)
    layout.inspectorAsked = !inspectorWithin
    if (layout.inspectorAsked) layout.view = 'topology'
    else app.selection.clear()
  }
</script>

<!-- Views that few visits need stay out of the first page. -->
{#snippet onDemand<Props extends Record<string, unknown>>(
  loading: Promise<{ default: Component<Props> }>,
  props: Props,
)}
  {#await loading then { default: View }}
    <View {...props} />
  {:catch error}
    <EmptyState icon="alert" title={text.notLoaded} hint={String(error)} />
  {/await}
{/snippet}

<header>
  <Navigation />
  <!-- Home is of all connections, but a terminal below it is of one. -->
  {#if layout.showsConnection || layout.dockShown}<ConnectionMarks />{/if}
  {#if app.inUse}
    <div class="tools">
      <button
        type="button"
        class="icon-button"
        aria-pressed={layout.dockShown}
        onclick={() => (layout.dockShown = !layout.dockShown)}
        aria-label={text.dock}
        title={text.dock}
      >
        <Icon name="dock" />
      </button>
      <button
        type="button"
        class="icon-button"
        data-testid="inspector-toggle"
        aria-pressed={inspectorShown}
        onclick={toggleInspector}
        aria-label={text.inspector}
        title={text.inspector}
      >
        <Icon name="sidebar" />
      </button>
    </div>
  {/if}
</header>
<ChangeStrip />
{#if layout.view !== 'drills'}<DrillStrip />{/if}
<div class="row">
  <div
    class="view"
    id="view-panel"
    role={layout.view === 'home' ? 'region' : 'tabpanel'}
    aria-label={app.messages.tabs[layout.view]}
  >
    {#if layout.view === 'home'}
      <HomeView />
    {:else if layout.view === 'evidence'}
      {@render onDemand(import('../features/evidence/EvidenceView.svelte'), {})}
    {:else if layout.view === 'lookup'}
      <LabView />
    {:else if layout.view === 'deploy'}
      {@render onDemand(import('../features/deploy/DeployView.svelte'), {})}
    {:else if layout.view === 'drills'}
      {@render onDemand(import('../features/drills/DrillsView.svelte'), {})}
    {:else if layout.view === 'lessons'}
      {@render onDemand(import('../features/learn/LessonsView.svelte'), {})}
    {:else if app.loaded && app.connections.selected === undefined}
      <StartView />
    {:else if layout.view === 'proxy' && app.connections.selected !== undefined}
      {@render onDemand(import('../features/proxy/ProxyView.svelte'), { connection: app.connections.selected })}
    {:else if layout.view === 'keys' && app.connections.selected !== undefined}
      <KeysView connection={app.connections.selected} />
    {:else if layout.view === 'figures' && app.connections.selected !== undefined}
      <MetricsView connection={app.connections.selected} />
    {:else if layout.view === 'health' && app.connections.selected !== undefined}
      <HealthView connection={app.connections.selected} />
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
