<script lang="ts">
  import Icon from '../../../ui/Icon.svelte'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import { nextTask } from '../../../ui/next-task.ts'
  import { trialWords } from '../../learn/trial-words.ts'
  import { shardOf } from '../shard-groups.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import ClusterDetails from './ClusterDetails.svelte'
  import NodeDetails from './NodeDetails.svelte'
  import SetDetails from './SetDetails.svelte'
  import ShardDetails from './ShardDetails.svelte'
  import TraceDetails from './TraceDetails.svelte'
  import TrialDetails from './TrialDetails.svelte'

  const app = getApp()
  const text = $derived(app.messages.inspector)
  const topology = $derived(app.shownTopology)
  const connection = $derived(app.connections.selected)
  const selected = $derived(app.selection.current)
  const node = $derived(
    selected.kind === 'node' ? topology?.nodes.find((each) => each.nodeId === selected.nodeId) : undefined,
  )
  const shard = $derived(
    selected.kind === 'shard' ? topology?.shards.find((each) => each.letter === selected.letter) : undefined,
  )
  const trace = $derived(
    selected.kind === 'trace'
      ? app.traces.of(connection?.connectionId).traces.find((each) => each.id === selected.traceId)
      : undefined,
  )
  const trial = $derived(connection === undefined ? undefined : app.trials.of(connection.connectionId))
  const shownTrial = $derived(selected.kind === 'trial' ? trial : undefined)
  const title = $derived.by(() => {
    if (shownTrial) return trialWords(shownTrial.id, app.messages).title
    if (selected.kind === 'ports' && selected.ports.length > 1)
      return app.messages.faults.nodeCount(selected.ports.length)
    if (node || selected.kind === 'ports') return text.node
    if (shard) return text.shard(shard.letter)
    if (trace) return text.trace
    if (topology === undefined || topology.kind === 'cluster') return text.cluster
    return app.messages.connect.kind[topology.kind]
  })

  /** The first snapshot also builds the graph, and both together would be one long task. */
  let isGraphBuilt = $state(false)
  $effect(() => {
    if (topology !== undefined && !isGraphBuilt) void nextTask().then(() => (isGraphBuilt = true))
  })
</script>

<aside aria-label={text.label} data-testid="inspector">
  <header>
    <h2 class="text-body">{title}</h2>
    {#if selected.kind === 'none' && app.layout.narrow}
      <button
        type="button"
        class="icon-button"
        aria-label={app.messages.app.close}
        title={app.messages.app.close}
        onclick={() => (app.layout.inspectorAsked = false)}
      >
        <Icon name="close" size={14} />
      </button>
    {:else if selected.kind !== 'none'}
      <button
        type="button"
        class="icon-button"
        aria-label={text.back}
        title={text.back}
        onclick={() => app.selection.clear()}
      >
        <Icon name="close" size={14} />
      </button>
    {/if}
  </header>
  {#if trial !== undefined && shownTrial === undefined}
    <button type="button" class="back truncate" data-testid="trial-back" onclick={() => app.selection.trial()}>
      {app.messages.lessons.back(trialWords(trial.id, app.messages).title)}
    </button>
  {/if}
  <div class="scroll">
    {#if connection === undefined || topology === undefined}
      <EmptyState icon="sidebar" title={text.label} hint={text.empty} />
    {:else if node}
      <NodeDetails {node} {topology} {connection} shard={shardOf(topology, node.nodeId)} />
    {:else if selected.kind === 'ports'}
      <SetDetails ports={selected.ports} />
    {:else if shard}
      <ShardDetails {shard} {topology} {connection} />
    {:else if shownTrial}
      {#key shownTrial}<TrialDetails trial={shownTrial} {connection} />{/key}
    {:else if trace}
      <TraceDetails {trace} {topology} />
    {:else if isGraphBuilt}
      {#key connection.connectionId}
        <ClusterDetails {topology} {connection} />
      {/key}
    {/if}
  </div>
</aside>

<style>
  aside {
    display: flex;
    flex: none;
    flex-direction: column;
    width: var(--inspector-width);
    background: var(--surface);
  }

  header {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    height: 44px;
    padding: 0 var(--space-3) 0 var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  .back {
    flex: none;
    padding: var(--space-2) var(--space-4);
    border: 0;
    outline-offset: -2px;
    background: var(--accent-soft);
    color: var(--accent-strong);
    font-weight: 600;
    text-align: left;
    cursor: pointer;
  }

  .scroll {
    flex: 1;
    min-height: 0;
    padding: var(--space-4);
    overflow: auto;
  }
</style>
