<script lang="ts">
  import type { CommandTrace, Topology } from '../../../../src-main/contract/model.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import ShardBadge from '../../../ui/ShardBadge.svelte'
  import WithTerms from '../../../ui/WithTerms.svelte'
  import { explain } from '../../trace/explain.ts'
  import { formatClock, formatDuration } from '../../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { explainTrace, placeAt } from '../../trace/trace-story.ts'
  import { traceAsText } from '../../trace/trace-text.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import KeyWithTag from '../../lab/KeyWithTag.svelte'
  import HopTimeline from '../../trace/HopTimeline.svelte'
  import { getTraces } from '../../trace/traces.svelte.ts'

  const { trace, topology }: { trace: CommandTrace; topology: Topology } = $props()
  const i18n = getLanguage()
  const traces = getTraces()
  const text = $derived(i18n.messages.trace)
  const why = $derived(explain(explainTrace(trace, topology), i18n.messages))
  const change = $derived(trace.slotTableChange)
  const isCluster = $derived(topology.kind === 'cluster')
  const keySlots = $derived(traces.keySlots.of(trace))

  // The slots are looked up in advance only for new traces, not for those from an earlier visit.
  $effect(() => {
    void traces.keySlots.askFor([trace])
  })
</script>

<div class="stack-4" data-testid="trace-details">
  <div>
    <code class="command">{trace.command}</code>
    <p class="meta">
      {formatClock(trace.startedAtMs)}{trace.slot === undefined || !isCluster ? '' : ` · ${text.slot(trace.slot)}`} · {text.total}
      {formatDuration(trace.durationMs)}
    </p>
  </div>
  <HopTimeline {trace} {topology} />
  <section class="stack-1">
    <h3 class="eyebrow">{text.why}</h3>
    <p class="why" data-testid="trace-why"><WithTerms text={why} /></p>
    {#if keySlots.length > 0}
      <ul class="keys" aria-label={text.keySlots}>
        {#each keySlots as answer (answer.key)}
          <li><KeyWithTag {answer} /><span class="mono">{answer.slot}</span></li>
        {/each}
      </ul>
    {/if}
  </section>
  {#if isCluster}<section class="stack-1">
      <h3 class="eyebrow">{text.tableHeading}</h3>
      {#if change === undefined}
        <p class="text-soft" data-testid="slot-table">{text.tableUnchanged}</p>
      {:else}
        {const after = $derived(placeAt(change.after, topology))}
        <dl data-testid="slot-table">
          <dt class="text-faint text-small">{text.before}</dt>
          <dd class="flex-row-tight">
            {#if change.before === undefined}{text.notKnown}{:else}
              {const before = $derived(placeAt(change.before, topology))}
              <ShardBadge letter={before.letter} colorIndex={before.colorIndex} /><code>
                {displayAddress(change.before)}
              </code>
            {/if}
          </dd>
          <dt class="text-faint text-small">{text.after}</dt>
          <dd class="flex-row-tight">
            <ShardBadge letter={after.letter} colorIndex={after.colorIndex} /><code>
              {displayAddress(change.after)}
            </code>
          </dd>
        </dl>
      {/if}
    </section>{/if}
  <div>
    <CopyButton
      text={() => traceAsText(isCluster ? trace : { ...trace, slot: undefined }, why)}
      label={text.copyOne}
      showLabel
    />
  </div>
</div>

<style>
  .command {
    font-size: var(--text-body);
    font-weight: 600;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  .meta {
    margin-top: 2px;
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .why {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .keys li {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 3px 0;
    border-bottom: 1px solid var(--line);
  }

  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 6px var(--space-3);
    align-items: center;
  }
</style>
