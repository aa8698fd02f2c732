<script lang="ts">
  import { untrack } from 'svelte'
  import Failure from '../../ui/Failure.svelte'
  import { formatMoment } from './gossip-words.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import NewsCard from './NewsCard.svelte'
  import NewsMaker from './NewsMaker.svelte'
  import NoPackets from './NoPackets.svelte'
  import PacketsCard from './PacketsCard.svelte'
  import PlanCard from './PlanCard.svelte'
  import PlaybackBar from './PlaybackBar.svelte'
  import SimulatorSetup from './SimulatorSetup.svelte'
  import TrafficCard from './TrafficCard.svelte'

  const SOURCES = ['sandbox', 'simulator'] as const
  const REFRESH_MS = 250
  const app = getApp()
  const gossip = app.gossip
  const text = $derived(app.messages.gossip)
  const connectionId = $derived(app.connections.selected?.connectionId)
  const sandbox = $derived(app.sandboxes.ofConnection(connectionId ?? ''))
  const inspection = $derived(gossip.inspection)
  const picture = $derived(inspection?.picture)
  const played = $derived(gossip.source === 'simulator' ? gossip.played : undefined)
  const failure = $derived(gossip.failure ?? inspection?.failure)
  /** Nothing changes in it until the user steers it. */
  const isAtRest = $derived(picture?.playback?.motion === 'paused')

  $effect(() => {
    if (gossip.source !== 'sandbox' || connectionId === undefined || app.link !== 'open') return
    return untrack(() => gossip.watch(connectionId))
  })

  $effect(() => {
    if (gossip.source !== 'simulator') return
    return () => void gossip.steer({ do: 'pause' })
  })

  $effect(() => {
    const shown = inspection
    if (shown === undefined || isAtRest) return
    let isLooking = false
    const look = async (): Promise<void> => {
      if (isLooking || document.hidden) return
      isLooking = true
      await shown.refresh()
      isLooking = false
    }
    const timer = setInterval(look, REFRESH_MS)
    void untrack(look)
    return () => clearInterval(timer)
  })
</script>

<div class="gossip" data-testid="gossip">
  <div class="bar">
    <div class="segmented" role="group" aria-label={text.source}>
      {#each SOURCES as source (source)}
        <button
          type="button"
          data-testid="gossip-source-{source}"
          aria-pressed={gossip.source === source}
          onclick={() => gossip.show(source)}
        >
          {text.sources[source]}
        </button>
      {/each}
    </div>
    {#if played !== undefined}
      <PlaybackBar state={picture?.playback} />
    {:else if inspection !== undefined && sandbox !== undefined}
      <NewsMaker {sandbox} />
    {/if}
    {#if picture !== undefined}
      <p class="now">
        <span data-testid="gossip-running">
          {text.running(formatCount(picture.running), formatCount(picture.nodes))}
        </span>
        <strong class="mono" data-testid="gossip-clock">{formatMoment(picture.nowMs)}</strong>
      </p>
    {/if}
  </div>
  {#if failure !== undefined}<div class="failure"><Failure {failure} testId="gossip-failure" /></div>{/if}
  <div class="scroll">
    {#if inspection !== undefined}
      <div class="cards">
        {#if played !== undefined}<PlanCard plan={played.plan} {picture} />{/if}
        {#if picture !== undefined}
          <NewsCard {inspection} {picture} />
          <PacketsCard {inspection} {picture} />
          <TrafficCard traffic={picture.traffic} />
        {/if}
      </div>
    {:else if gossip.source === 'simulator'}
      <SimulatorSetup />
    {:else if connectionId === undefined}
      <NoPackets why="no-connection" />
    {:else if gossip.access !== undefined && gossip.access !== 'built-in'}
      <NoPackets why={gossip.access} />
    {/if}
  </div>
</div>

<style>
  .gossip {
    display: flex;
    flex-direction: column;
    height: 100%;
    container: gossip / inline-size;
  }

  .bar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    min-height: 45px;
    padding: 6px var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }

  .now {
    display: flex;
    align-items: baseline;
    gap: var(--space-3);
    margin-left: auto;
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .now strong {
    color: var(--ink);
    font-size: var(--text-body);
  }

  @container gossip (width < 900px) {
    .now span {
      display: none;
    }
  }

  .failure {
    padding: var(--space-3) var(--space-4) 0;
  }

  .scroll {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }

  .cards {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    max-width: 1400px;
    margin: 0 auto;
    padding: var(--space-3) var(--space-4) var(--space-4);
  }

  .cards :global(:is(th, td)) {
    vertical-align: baseline;
  }

  .cards :global(thead th) {
    white-space: nowrap;
  }

  .cards :global(.faint) {
    color: var(--ink-faint);
    font-size: var(--text-small);
  }
</style>
