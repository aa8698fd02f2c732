<script lang="ts">
  import type { Topology, TraceTallies } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { placeAt } from './trace-story.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getTraceView } from './trace-view.svelte.ts'

  const { connectionId, topology }: { connectionId: string; topology: Topology | undefined } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const traceView = getTraceView()
  const text = $derived(i18n.messages.traceView)
  const REFRESH_MS = 500
  let tallies = $state.raw<TraceTallies>({ slots: [], slotCount: 0, nodes: [] })
  const busiest = $derived(Math.max(1, ...tallies.slots.map((slot) => slot.commands)))

  $effect(() => {
    const asked = connectionId
    const refresh = async () => {
      const result = await bridge.call('trace.tallies', { connectionId: asked })
      if (result.ok) tallies = result.value
    }
    void refresh()
    const timer = setInterval(() => void refresh(), REFRESH_MS)
    return () => clearInterval(timer)
  })
</script>

{#if tallies.nodes.length === 0}
  <EmptyState icon="trace" title={text.nothingCounted} hint={text.nothingCountedHint} />
{:else}
  <div class="tables" data-testid="trace-tallies">
    <div>
      <h3 class="eyebrow">{text.byNode}</h3>
      <DataTable padding="3px 6px">
        <thead>
          <tr>
            <th>
              {text.columns.node}
            </th>{#each ['hops', 'moved', 'ask', 'errors', 'mean', 'slowest'] as const as name (name)}<th
                class="number"
              >
                {text.columns[name]}
              </th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each tallies.nodes as node (displayAddress(node.node))}
            {const place = $derived(placeAt(node.node, topology))}
            {const address = $derived(displayAddress(node.node))}
            <tr>
              <td>
                <button
                  type="button"
                  data-testid="tally-node"
                  title={text.showOnly(address)}
                  onclick={() => traceView.toggle('node', address)}
                >
                  <ShardBadge
                    letter={node.shard ?? place.letter}
                    colorIndex={place.colorIndex}
                    hollow={place.isReplica}
                  /><code>{address}</code>
                </button>
              </td>
              <td class="number">{formatCount(node.hops)}</td>
              <td class={['number', { moved: node.moved > 0 }]}>{formatCount(node.moved)}</td>
              <td class={['number', { ask: node.ask > 0 }]}>{formatCount(node.ask)}</td>
              <td class={['number', { errors: node.errors > 0 }]}>{formatCount(node.errors)}</td>
              <td class="number">{formatDuration(node.meanMs)}</td>
              <td class="number">{formatDuration(node.slowestMs)}</td>
            </tr>
          {/each}
        </tbody>
      </DataTable>
    </div>
    <div>
      <h3 class="eyebrow">{text.bySlot}</h3>
      <DataTable padding="3px 6px">
        <thead>
          <tr>
            <th>{text.columns.slot}</th><th class="bar-head"
            ></th>{#each ['commands', 'moved', 'ask', 'errors'] as const as name (name)}<th class="number">
                {text.columns[name]}
              </th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each tallies.slots as slot (slot.slot)}
            <tr>
              <td>
                <button
                  type="button"
                  data-testid="tally-slot"
                  title={text.showOnly(i18n.messages.trace.slot(slot.slot))}
                  onclick={() => traceView.toggle('slot', slot.slot)}
                >
                  <code>{slot.slot}</code>
                </button>
              </td>
              <td class="bar">
                <svg width="100%" height="8" aria-hidden="true">
                  <rect width="{(100 * slot.commands) / busiest}%" height="8" rx="2" />
                </svg>
              </td>
              <td class="number">{formatCount(slot.commands)}</td>
              <td class={['number', { moved: slot.moved > 0 }]}>{formatCount(slot.moved)}</td>
              <td class={['number', { ask: slot.ask > 0 }]}>{formatCount(slot.ask)}</td>
              <td class={['number', { errors: slot.errors > 0 }]}>{formatCount(slot.errors)}</td>
            </tr>
          {/each}
        </tbody>
      </DataTable>
      {#if tallies.slotCount > tallies.slots.length}<p>
          {text.moreSlots(tallies.slots.length, tallies.slotCount)}
        </p>{/if}
    </div>
  </div>
{/if}

<style>
  .tables {
    display: grid;
    flex: 1;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-5);
    align-content: start;
    min-height: 0;
    padding: var(--space-3) var(--space-4);
    overflow: auto;
  }

  @container (width < 860px) {
    .tables {
      grid-template-columns: 1fr;
    }
  }

  td button {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent-strong);
    cursor: pointer;
  }

  td button:hover {
    text-decoration: underline;
  }

  .bar,
  .bar-head {
    width: 30%;
  }

  .bar svg {
    display: block;
  }

  rect {
    fill: var(--accent);
    opacity: 0.6;
  }

  .moved {
    color: var(--redirect);
    font-weight: 600;
  }

  .ask {
    color: var(--ask);
    font-weight: 600;
  }

  .errors {
    color: var(--bad);
    font-weight: 600;
  }

  p {
    margin-top: var(--space-2);
    color: var(--ink-soft);
  }
</style>
