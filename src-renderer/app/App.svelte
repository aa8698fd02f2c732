<script lang="ts">
  import { untrack } from 'svelte'
  import DragPreview from './DragPreview.svelte'
  import ConfirmDialog from '../ui/ConfirmDialog.svelte'
  import LinkBanner from './LinkBanner.svelte'
  import Menu from '../ui/Menu.svelte'
  import Notices from '../ui/Notices.svelte'
  import SplitHandle from '../ui/SplitHandle.svelte'
  import { BackButton } from './back-button.ts'
  import type { App } from './app-state.svelte.ts'
  import { noticeStep } from '../features/learn/trial-actions.ts'
  import { runRequest } from './app-requests.ts'
  import Centre from './Centre.svelte'
  import ChangeDialog from '../features/change/ChangeDialog.svelte'
  import ConnectDialog from '../features/connect/ConnectDialog.svelte'
  import ExchangeDialog from '../features/connect/ExchangeDialog.svelte'
  import Dock from './Dock.svelte'
  import SaveEvidenceDialog from '../features/evidence/SaveEvidenceDialog.svelte'
  import WhatIfDialog from '../features/evidence/WhatIfDialog.svelte'
  import ClockDialog from '../features/sandbox/faults/ClockDialog.svelte'
  import LinksDialog from '../features/sandbox/faults/LinksDialog.svelte'
  import GlossaryDialog from '../features/learn/GlossaryDialog.svelte'
  import ShortcutsDialog from '../features/learn/ShortcutsDialog.svelte'
  import Inspector from '../features/topology/inspector/Inspector.svelte'
  import CommandPalette from './palette/CommandPalette.svelte'
  import Rail from './rail/Rail.svelte'
  import StartDialog from '../features/sandbox/StartDialog.svelte'
  import SettingsDialog from './settings/SettingsDialog.svelte'
  import TourCard from '../features/learn/TourCard.svelte'
  import { allowFiles, takeFiles } from '../features/connect/dropped-files.ts'
  import { runShortcut } from './palette/shortcuts.ts'
  import { provideState } from './provide-state.ts'

  const { app }: { app: App } = $props()
  provideState(untrack(() => app))
  const KEEP_EVERY_MS = 10_000

  const layout = $derived(app.layout)
  const text = $derived(app.messages.app)
  const inspectorBeside = $derived(layout.inspectorShown && !layout.narrow && app.inUse)

  $effect(() => {
    document.documentElement.lang = app.language.tag
  })

  $effect(() => app.bridge.on('app.request', (request) => runRequest(request, app)))
  $effect(() => {
    if (app.loaded) void app.bridge.call('app.greet', { language: app.language.tag })
  })

  $effect(() => noticeStep(app))

  // A page that crashes has no time to keep anything.
  $effect(() => {
    const timer = setInterval(() => app.keepVisit(), KEEP_EVERY_MS)
    return () => clearInterval(timer)
  })

  /** Electron would not ask, but refuse to close. */
  function askBeforeLeaving(event: BeforeUnloadEvent) {
    const wouldLose =
      app.evidence.hasPastedText || app.connections.list.some(({ connectionId }) => app.hasUnsavedText(connectionId))
    if (app.info?.shell === 'web' && wouldLose) event.preventDefault()
  }

  // Only a change of the view counts: a connection may be selected for a moment before its own view is back.
  $effect(() => {
    const { view } = layout
    const connection = untrack(() => app.connections.selected)
    if (connection !== undefined) app.viewMemory.note(connection, view)
  })

  $effect(() => app.metrics.sampleOpenConnections())

  const back = new BackButton(untrack(() => app.layout))
  $effect(() => {
    if (app.loaded) back.note(layout.view)
  })
</script>

<svelte:window
  onpagehide={() => app.keepVisit()}
  onbeforeunload={askBeforeLeaving}
  onpopstate={(event) => back.went(event.state)}
  onresize={() => (layout.windowWidth = innerWidth)}
  onkeydowncapture={(event) => runShortcut(event, app)}
  ondragover={allowFiles}
  ondrop={(event) => void takeFiles(event, app)}
/>

<div class="full-column">
  <LinkBanner />
  <div
    class="body"
    style:--rail-width="{layout.sizes.rail}px"
    style:--inspector-width="{layout.sizes.inspector}px"
    style:--dock-height="{layout.sizes.dock}px"
  >
    <Rail />
    <main>
      <SplitHandle pane="rail" label={text.resize(app.messages.rail.label)} direction="column" sign={1} />
      <div class="centre">
        <Centre />
        {#if app.inUse}
          {#if layout.dockShown}
            <SplitHandle pane="dock" label={text.resize(app.messages.dock.label)} direction="row" sign={-1} />
          {/if}
          <Dock />
        {/if}
        {#if app.tour.step !== undefined}<TourCard step={app.tour.step} />{/if}
      </div>
      {#if inspectorBeside}
        <SplitHandle pane="inspector" label={text.resize(app.messages.inspector.label)} direction="column" sign={-1} />
      {/if}
    </main>
    {#if inspectorBeside}
      <Inspector />
    {/if}
  </div>
</div>
<Notices />
<DragPreview />
{#if app.menu.current !== undefined}
  {#key app.menu.current}
    <Menu menu={app.menu.current} onclose={() => app.menu.close()} />
  {/key}
{/if}

{#if layout.dialog === 'connect'}
  {#key layout.connectStart}
    <ConnectDialog start={layout.connectStart} onclose={() => layout.closeDialog()} />
  {/key}
{:else if layout.dialog === 'exchange'}
  {#key layout.toImport}
    <ExchangeDialog dropped={layout.toImport} onclose={() => layout.closeDialog()} />
  {/key}
{:else if layout.dialog === 'change' && app.changes.draft !== undefined}
  <ChangeDialog draft={app.changes.draft} onclose={() => app.closeChange()} />
{:else if layout.dialog === 'fault' && layout.askedFault?.about === 'links'}
  <LinksDialog asked={layout.askedFault} />
{:else if layout.dialog === 'fault' && layout.askedFault?.about === 'clock'}
  <ClockDialog asked={layout.askedFault} />
{:else if layout.dialog === 'what-if' && app.connections.selected !== undefined}
  {#key app.connections.selectedId}
    <WhatIfDialog connection={app.connections.selected} onclose={() => layout.closeDialog()} />
  {/key}
{:else if layout.dialog === 'save-evidence' && app.connections.selected !== undefined}
  <SaveEvidenceDialog connection={app.connections.selected} onclose={() => layout.closeDialog()} />
{:else if layout.dialog === 'start'}
  <StartDialog onclose={() => (layout.dialog = undefined)} />
{:else if layout.dialog === 'settings'}
  <SettingsDialog />
{:else if layout.dialog === 'shortcuts'}
  <ShortcutsDialog />
{:else if layout.dialog === 'glossary'}
  <GlossaryDialog />
{:else if layout.dialog === 'palette'}
  <CommandPalette onclose={() => (layout.dialog = undefined)} />
{:else if layout.dialog === 'confirm' && layout.confirmation !== undefined}
  {const { title, lead, action, isHarmless, connection, run } = $derived(layout.confirmation)}
  <ConfirmDialog
    {title}
    {lead}
    {action}
    {connection}
    grave={isHarmless !== true}
    testId="confirm"
    onclose={() => (layout.dialog = undefined)}
    onconfirm={run}
  />
{:else if layout.dialog === 'question'}
  {#key layout.question}
    <CommandPalette question={layout.question} onclose={() => (layout.dialog = undefined)} />
  {/key}
{/if}

<style>
  .body {
    position: relative;
    display: flex;
    flex: 1;
    min-height: 0;
  }

  main,
  .centre {
    display: flex;
    flex: 1;
    min-width: 0;
  }

  .centre {
    position: relative;
    flex-direction: column;
  }
</style>
