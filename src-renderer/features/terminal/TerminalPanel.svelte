<script lang="ts">
  import { tick } from 'svelte'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { nextTask } from '../../ui/next-task.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { nodeAt, shardOf } from '../topology/shard-groups.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { TerminalTab } from './terminals.svelte.ts'
  import { TERMINAL_KEYS } from '../../app/palette/shortcuts.ts'
  import AnswersPanel from './AnswersPanel.svelte'
  import NewTerminal from './NewTerminal.svelte'
  import { keepTerminalFocus } from './terminal-focus.svelte.ts'
  import type Pane from './TerminalPane.svelte'
  import TerminalTools from './TerminalTools.svelte'

  const app = getApp()
  const text = $derived(app.messages.terminal)
  const { terminals } = app
  keepTerminalFocus(app)
  let loading: Promise<{ default: typeof Pane }> | undefined
  /** Running xterm's module and opening its first screen are two tasks. */
  const loadPane = () => (loading ??= import('./TerminalPane.svelte').finally(nextTask))
  const connection = $derived(app.connections.selected)

  const insights = app.terminalInsights
  const active = $derived(terminals.tabs.find((tab) => tab.tabId === terminals.activeId))
  const activeState = $derived(insights.stateOf(active?.terminalId))
  const isCluster = $derived(
    app.connections.list.find(({ connectionId }) => connectionId === active?.connectionId)?.kind === 'cluster',
  )
  const answers = $derived(insights.answersOf(active?.terminalId))

  /** A tab that was opened for a node, or has connected to one, shows the node of its current prompt, because that is where commands go. */
  function labelOf(tab: TerminalTab): string {
    const address = insights.stateOf(tab.terminalId)?.address ?? tab.node
    return address !== undefined && (tab.node !== undefined || tab.isElsewhere) ? displayAddress(address) : tab.label
  }

  /** The marks at the top are those of the selected connection, and a terminal may be of another. */
  function isProduction({ connectionId }: TerminalTab): boolean {
    return app.connections.list.some((each) => each.connectionId === connectionId && each.environment === 'production')
  }

  /** The terminal that is shown then may write elsewhere, so only its tab gets the focus. */
  async function close({ tabId }: TerminalTab) {
    const wasActive = tabId === terminals.activeId
    terminals.close(tabId)
    if (wasActive) terminals.showFor(connection?.connectionId)
    await tick()
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('[data-terminal-tab=active]')?.focus()
  }

  /** Without the focus the hint beside the tabs goes, and the button moves away under the pointer. */
  function keepFocus(event: MouseEvent) {
    if (event.target instanceof Element && event.target.closest('button') !== null) event.preventDefault()
  }

  /** Scrolls the active tab into view, also when the window gets narrower or a label longer. */
  function keepInSight(item: HTMLElement) {
    const watch = new ResizeObserver(() => item.scrollIntoView({ block: 'nearest', inline: 'nearest' }))
    watch.observe(item)
    if (item.parentElement !== null) watch.observe(item.parentElement)
    return () => watch.disconnect()
  }

  /** The shard of the node that the prompt is at. Redirects change it. */
  function badgeOf(tab: TerminalTab) {
    const topology = app.topologies.of(tab.connectionId)
    const address = insights.stateOf(tab.terminalId)?.address ?? tab.node
    const node = topology === undefined || address === undefined ? undefined : nodeAt(topology, address)
    const shard = topology === undefined || node === undefined ? undefined : shardOf(topology, node.nodeId)
    return shard === undefined
      ? undefined
      : { letter: shard.letter, colorIndex: shard.colorIndex, hollow: node?.role !== 'primary' }
  }
</script>

{#snippet none()}
  <EmptyState icon="terminal" title={text.none} hint={connection === undefined ? text.needsConnection : text.noneHint}>
    {#if connection !== undefined}
      <button type="button" class="button" onclick={() => app.openTerminal(connection)}>{text.open}</button>
    {/if}
  </EmptyState>
{/snippet}

<div class="panel">
  {#if terminals.tabs.length === 0}
    {@render none()}
  {:else}
    <div class="bar">
      <!-- svelte-ignore a11y_no_static_element_interactions -->
      <div class="row" onmousedown={keepFocus}>
        <div class="tabs" role="group" aria-label={text.tabs}>
          {#each terminals.tabs as tab (tab.tabId)}
            {const badge = $derived(badgeOf(tab))}
            {const isActive = $derived(tab.tabId === terminals.activeId)}
            <div class={['tab-item', { active: isActive }]} {@attach isActive ? keepInSight : undefined}>
              <button
                type="button"
                class="name"
                aria-pressed={isActive}
                data-terminal-tab={isActive ? 'active' : undefined}
                onclick={() => terminals.activate(tab.tabId)}
              >
                {#if badge}<ShardBadge {...badge} />{/if}
                <span class="truncate">{labelOf(tab)}</span>
                {#if tab.db}<span>[{tab.db}]</span>{/if}
                {#if isProduction(tab)}
                  <b class="production" data-testid="terminal-production">
                    {app.messages.rail.environments.production}
                  </b>
                {/if}
              </button>
              <button type="button" class="close" aria-label={text.close(labelOf(tab))} onclick={() => close(tab)}>
                <Icon name="close" size={12} />
              </button>
            </div>
          {/each}
        </div>
        {#if connection !== undefined}<NewTerminal {connection} />{/if}
      </div>
      <span class="way-out"><kbd>{TERMINAL_KEYS}</kbd> {text.wayOut}</span>
      {#if active?.terminalId !== undefined && activeState !== undefined}<TerminalTools
          terminalId={active.terminalId}
          doing={activeState}
          {isCluster}
        />{/if}
    </div>
    <div class={['beside', { answered: answers !== undefined }]}>
      <div class="panes">
        {#if active === undefined}{@render none()}{/if}
        {#each terminals.tabs.filter(({ tabId }) => terminals.wasShown(tabId)) as tab (tab.tabId)}
          <!-- Loaded with the first terminal: xterm is a quarter of all scripts, and the page is there sooner without it. -->
          {#await loadPane() then { default: TerminalPane }}
            <TerminalPane {tab} active={tab.tabId === terminals.activeId} />
          {:catch error}
            {#if tab.tabId === terminals.activeId}
              <EmptyState icon="terminal" title={text.notLoaded} hint={String(error)} />
            {/if}
          {/await}
        {/each}
      </div>
      {#if active?.terminalId !== undefined && answers !== undefined}
        {const terminalId = $derived(active.terminalId)}
        <AnswersPanel
          {answers}
          connectionId={active.connectionId}
          onclose={() => {
            insights.closeAnswers(terminalId)
            terminals.focus()
          }}
        />
      {/if}
    </div>
  {/if}
</div>

<style>
  .panel {
    display: flex;
    flex-direction: column;
    height: 100%;
    container-type: inline-size;
  }

  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-3);
    padding: 4px var(--space-2);
    border-bottom: 1px solid var(--line);
  }

  .row,
  .tabs {
    display: flex;
    align-items: center;
    gap: 2px;
    min-width: 0;
  }

  .row {
    flex: 1;
  }

  .tabs {
    overflow-x: auto;
    scrollbar-width: none;
  }

  .tab-item {
    display: flex;
    flex: none;
    align-items: center;
    border-radius: var(--radius);
    color: var(--ink-soft);
  }

  .active {
    background: var(--surface-hover);
    color: var(--ink);
  }

  button {
    color: inherit;
    outline-offset: -2px;
  }

  .name {
    display: flex;
    align-items: center;
    gap: 6px;
    max-width: 260px;
    height: 26px;
    padding: 0 2px 0 10px;
    border: 0;
    background: none;
    font-size: var(--text-small);
    font-weight: 500;
    cursor: pointer;
  }

  .production {
    flex: none;
    color: var(--environment-production);
    font-weight: 600;
  }

  .close {
    display: grid;
    place-items: center;
    width: 24px;
    height: 26px;
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
    opacity: 0.7;
  }

  .close:hover {
    opacity: 1;
  }

  /* The Tab key completes commands in the terminal, so this tells keyboard users how to leave it. */
  .way-out {
    display: none;
    flex: none;
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .panel:has(:global(.xterm-helper-textarea:focus)) .way-out {
    display: block;
  }

  .beside {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    min-height: 0;
  }

  .answered {
    grid-template-columns: minmax(280px, 2fr) minmax(0, 3fr);
  }

  .answered > :global(section) {
    border-left: 1px solid var(--line);
  }

  .panes {
    position: relative;
    min-height: 0;
    background: var(--terminal-bg);
  }
</style>
