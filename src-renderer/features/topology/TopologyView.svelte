<script lang="ts">
  import EmptyState from '../../ui/EmptyState.svelte'
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { inSequence } from '../../i18n/in-sequence.ts'
  import { DENSE_FROM_NODES } from './dense-layout.ts'
  import { formatClock, formatCount } from '../../../src-main/shared/format.ts'
  import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
  import { slotMoves } from './slot-moves.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { TOPOLOGY_MODES } from '../../app/layout.svelte.ts'
  import { showFindings } from '../doctor/show-findings.ts'
  import FaultStrip from '../sandbox/faults/FaultStrip.svelte'
  import AddressDrop from './AddressDrop.svelte'
  import AdviceNote from './AdviceNote.svelte'
  import BarredNote from './BarredNote.svelte'
  import DenseGraph from './DenseGraph.svelte'
  import HistoryView from './HistoryView.svelte'
  import LiveViews from './LiveViews.svelte'
  import ReplicationGraph from './replication/ReplicationGraph.svelte'
  import SentinelView from './replication/SentinelView.svelte'
  import TimeLineBar from './TimeLineBar.svelte'
  import TopologyGraph from './TopologyGraph.svelte'
  import TopologyTable from './TopologyTable.svelte'

  const app = getApp()
  const text = $derived(app.messages.topology)
  const connection = $derived(app.connections.selected)
  const topology = $derived(app.shownTopology)
  const isPast = $derived(app.timeLine.pictureOf(app.connections.selectedId) !== undefined)
  const broken = $derived(connection?.status === 'broken')
  const moving = $derived(topology ? slotMoves(topology).reduce((sum, move) => sum + move.slots.length, 0) : 0)
  const disputed = $derived(topology?.disputedCount ?? 0)
  const diagnosis = $derived(connection && app.showsPresent ? app.diagnosisOf(connection.connectionId) : undefined)
  const errorCount = $derived(diagnosis?.findings.filter(({ severity }) => severity === 'error').length ?? 0)
  // The state is ok also while primaries refuse writes.
  const isTroubled = $derived(topology?.state === 'ok' && errorCount > 0)
  // Advice would offer to mend what a lesson or a drill has broken on purpose.
  const isTeaching = $derived(
    app.selection.current.kind === 'trial' &&
      app.trials.step !== undefined &&
      topology?.kind === 'cluster' &&
      app.sandboxes.ofConnection(connection?.connectionId ?? '') !== undefined,
  )
  const isDrilling = $derived(app.drills.runIn(app.shownSandbox?.sandboxId)?.status === 'running')

  /** Hiding the time line also returns to the present. */
  function toggleTimeLine() {
    app.layout.showTimeLine(!app.layout.timeLineShown)
    if (!app.layout.timeLineShown) app.timeLine.goLive()
  }

  const STATE_MARK = {
    ok: { tone: 'ok', shape: 'check' },
    troubled: { tone: 'warn', shape: 'bang' },
    fail: { tone: 'bad', shape: 'cross' },
    unknown: { tone: 'muted', shape: 'question' },
  } as const
</script>

<section
  aria-label={text.label}
  data-testid="topology"
  class={{ stale: broken }}
  data-taken={topology?.takenAtMs}
  data-epoch={topology?.currentEpoch}
>
  {#if topology !== undefined && connection !== undefined}
    <header>
      <h2 class="truncate" title={connection.name}>{connection.name}</h2>
      <span class={['fact state', topology.state, { troubled: isTroubled }]} data-testid="cluster-state">
        <HealthMark {...STATE_MARK[isTroubled ? 'troubled' : topology.state]} /><span class="long">
          {topology.kind === 'cluster' ? text.stateLabel : app.messages.inspector.state}{app.messages.app.colon}
        </span>{text.states[topology.state]}
      </span>
      {#if isTroubled}
        <button type="button" class="fact errors" data-testid="error-count" onclick={() => showFindings(app)}>
          {app.messages.findings.errors(errorCount)}
        </button>
      {/if}
      <!-- A term on the hidden line scrolls into sight when it gets the focus. -->
      <div class="facts" onfocusout={({ currentTarget }) => currentTarget.scrollTo(0, 0)}>
        {#if isPast}<span class="fact past" role="status" title={app.messages.timeLine.pastHint} data-testid="past">
            {app.messages.timeLine.past(formatClock(app.timeLine.shownEntry(connection.connectionId)?.atMs ?? 0))}
          </span>{/if}
        {#if broken}<span class="fact past">
            {app.messages.advice.silentShort(formatClock(connection.statusSinceMs).slice(0, 8))}
          </span>{/if}
        {#if disputed > 0}<button
            type="button"
            class="fact disputed"
            data-testid="disputed"
            onclick={() => app.layout.chooseTopologyMode('views')}
          >
            <HealthMark tone="warn" shape="bang" />{app.messages.insight.disputed(disputed)}
          </button>{/if}
        {#if moving > 0}<span class="fact moving">{text.moving(moving)}</span>{/if}
        {#if broken}<!-- What was true once is not told as if it were. -->
        {:else if topology.kind === 'cluster'}
          <span class="fact">
            <WithTerms text={text.slotsServed(formatCount(topology.slotsServed), formatCount(SLOT_COUNT))} />
          </span>
          <span class="fact"><WithTerms text={text.epoch(topology.currentEpoch)} /></span>
        {:else}
          <span class="fact" data-testid="server-kind">{app.messages.connect.kind[topology.kind]}</span>
        {/if}
        <span class="fact">{text.staleView(topology.viewOf)}</span>
      </div>
      <div class="segmented" role="group" aria-label={text.viewMode}>
        {#each TOPOLOGY_MODES as mode (mode)}
          <button
            type="button"
            data-testid="topology-{mode}"
            aria-pressed={app.layout.topologyMode === mode}
            onclick={() => app.layout.chooseTopologyMode(mode)}
          >
            {mode === 'views' && topology.sentinelGroups !== undefined
              ? app.messages.sentinels.mode
              : app.messages.insight.modes[mode]}
          </button>
        {/each}
      </div>
      <button
        type="button"
        class="icon-button"
        data-testid="time-line-toggle"
        aria-pressed={app.layout.timeLineShown}
        aria-label={app.messages.timeLine.toggle}
        title={app.messages.timeLine.toggle}
        onclick={() => toggleTimeLine()}
      >
        <Icon name="clock" />
      </button>
    </header>
    {#if broken}
      <p class="broken" role="alert" data-testid="broken">
        {inSequence(
          app.messages.advice.silentSince(formatClock(connection.statusSinceMs).slice(0, 8)),
          ...(connection.reason === undefined ? [] : [app.messages.render(connection.reason)]),
        )}
      </p>
    {:else if connection.reason !== undefined}
      <p class="broken" role="alert" data-testid="connection-notice">{app.messages.render(connection.reason)}</p>
    {:else if topology.barred !== undefined}
      <BarredNote
        commands={topology.barred}
        username={connection.username ?? 'default'}
        hasFix={topology.service === undefined}
      />
    {/if}
    {#if app.shownSandbox !== undefined}<FaultStrip sandbox={app.shownSandbox} />{/if}
    {#if !isTeaching && !isDrilling}<AdviceNote connectionId={connection.connectionId} />{/if}
    {#if app.layout.topologyMode === 'graph'}
      <AddressDrop {topology}>
        {#if topology.nodes.length >= DENSE_FROM_NODES}
          <DenseGraph {topology} connectionId={connection.connectionId} />
        {:else if topology.kind !== 'cluster'}
          <ReplicationGraph {topology} connectionId={connection.connectionId} />
        {:else}
          <TopologyGraph {topology} connectionId={connection.connectionId} />
        {/if}
      </AddressDrop>
    {:else if app.layout.topologyMode === 'table'}
      <TopologyTable {topology} />
    {:else if app.layout.topologyMode === 'views' && topology.sentinelGroups !== undefined}
      <SentinelView {topology} groups={topology.sentinelGroups} connectionId={connection.connectionId} />
    {:else if app.layout.topologyMode === 'views' && topology.kind !== 'cluster'}
      <div class="fill">
        <EmptyState
          icon="topology"
          title={app.messages.withoutCluster.viewsTitle}
          hint={app.messages.withoutCluster.views[topology.kind]}
        />
      </div>
    {:else if app.layout.topologyMode === 'views'}
      <LiveViews topology={app.topology ?? topology} connectionId={connection.connectionId} />
    {:else}
      <HistoryView connectionId={connection.connectionId} />
    {/if}
    {#if app.layout.timeLineShown}{#key connection.connectionId}<TimeLineBar
          connectionId={connection.connectionId}
        />{/key}{/if}
  {:else if broken && connection !== undefined}
    <EmptyState icon="alert" title={text.brokenConnection} hint={app.messages.render(connection.reason ?? '')} />
  {:else if app.link === 'refused'}
    <EmptyState icon="alert" title={app.messages.app.refused} hint={app.messages.app.refusedHint} />
  {:else if connection !== undefined || !app.loaded}
    <EmptyState icon="topology" title={app.loaded ? text.loading : app.messages.app.connecting} />
  {:else}
    <EmptyState icon="topology" title={text.noConnection} hint={text.noConnectionHint} />
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    height: 100%;
    container-type: inline-size;
  }

  @container (width < 600px) {
    .long,
    .state.troubled {
      display: none;
    }
  }

  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-4);
    height: 44px;
    padding: 0 var(--space-4);
    white-space: nowrap;
  }

  h2 {
    flex: 0 1 auto;
    min-width: 60px;
    max-width: 34%;
    font-size: var(--text-large);
  }

  .fact {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 6px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .state.fail {
    color: var(--bad);
    font-weight: 600;
  }

  .moving {
    height: 22px;
    padding: 0 8px;
    border-radius: 10px;
    background: var(--ask-soft);
    color: var(--ask);
    font-weight: 600;
  }

  .errors,
  .disputed {
    height: 22px;
    padding: 0 8px;
    border: 1px solid var(--warn);
    border-radius: 10px;
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 600;
    cursor: pointer;
  }

  .past {
    height: 22px;
    padding: 0 8px;
    border-radius: 10px;
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 600;
  }

  /* Facts that do not fit wrap onto a hidden line, the least important first. */
  .facts {
    display: flex;
    flex: 1 1 0;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    align-items: center;
    min-width: 0;
    height: 26px;
    line-height: 26px;
    overflow: hidden;
  }

  /* The first item of a line never wraps. Without this one before it, a fact would be cut off in the middle of a word. */
  .facts:not(:has(.past, .disputed))::before {
    height: 100%;
    margin-right: calc(-1 * var(--space-4));
    content: '';
  }

  /* There is no room for more than a sliver of a fact. */
  @container (width < 600px) {
    header {
      gap: var(--space-2);
    }

    .facts > .fact:not(.past, .disputed) {
      display: none;
    }
  }

  .segmented {
    flex: none;
  }

  .fill {
    flex: 1;
    min-height: 0;
  }

  /* The cluster does not answer, so this is only its last known state. */
  .stale :global(.canvas),
  .stale :global(table) {
    filter: grayscale(1);
    opacity: 0.6;
  }

  .broken {
    margin: 0 var(--space-4) var(--space-2);
    padding: 6px var(--space-3);
    border-radius: var(--radius);
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
