<script lang="ts">
  import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { placeName } from './explain.ts'
  import { formatClock, formatDuration } from '../../../src-main/shared/format.ts'
  import { placeOf, replyLabel, replyTone } from './trace-story.ts'
  import { getSelection } from '../../app/selection.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  interface Props {
    trace: CommandTrace
    topology: Topology | undefined
    top: number
    height: number
    position: number
    count: number
    /** Shows only the command. For the list next to the sequence diagram, which already shows the hops. */
    brief?: boolean
  }
  const { trace, topology, top, height, position, count, brief = false }: Props = $props()
  const i18n = getLanguage()
  const selection = getSelection()
  const text = $derived(i18n.messages.trace)
  const selected = $derived(selection.current.kind === 'trace' && selection.current.traceId === trace.id)
  const hops = $derived(trace.hops.map((hop) => ({ hop, place: placeOf(hop, topology), reply: replyLabel(hop.reply) })))
</script>

<!-- The surrounding list box handles the keys (WAI-ARIA, "listbox"). -->
<!-- svelte-ignore a11y_click_events_have_key_events -->
<div
  class={['item', { brief }]}
  role="option"
  tabindex="-1"
  aria-selected={selected}
  aria-posinset={position}
  aria-setsize={count}
  data-testid="trace-item"
  style:transform="translateY({top}px)"
  style:height="{height}px"
  onclick={() => selection.trace(trace.id)}
>
  <time>{formatClock(trace.startedAtMs)}</time>
  <code class="command truncate" title={trace.command}>{trace.command}</code>
  <div class="story">
    {#each hops as { hop, place, reply }, index (index)}
      <Icon name="arrow" size={12} />
      <span
        class="hop {replyTone(hop.reply)}"
        data-testid="trace-hop"
        title={text.hop(placeName(place), reply, formatDuration(hop.durationMs))}
      >
        <ShardBadge letter={place.letter} colorIndex={place.colorIndex} hollow={place.isReplica} />
        <span class="mono port">{hop.node.port}</span>
        {#if hop.asking}<span class="asking">ASKING</span>{/if}
        <span class="reply mono truncate">{reply}</span>
      </span>
    {/each}
  </div>
  <span class="time">{formatDuration(trace.durationMs)}</span>
</div>

<style>
  .item {
    position: absolute;
    top: 0;
    left: 0;
    display: grid;
    grid-template-columns: auto minmax(90px, 200px) 1fr auto;
    gap: var(--space-3);
    align-items: center;
    width: 100%;
    padding: 0 var(--space-3);
    border-bottom: 1px solid color-mix(in srgb, var(--line) 55%, transparent);
    cursor: pointer;
  }

  .item:hover {
    background: var(--surface-sunken);
  }

  .item[aria-selected='true'] {
    background: var(--accent-soft);
  }

  time,
  .time {
    color: var(--ink-faint);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .command {
    font-weight: 600;
  }

  .story {
    display: flex;
    gap: 6px;
    align-items: center;
    min-width: 0;
    color: var(--ink-faint);
    overflow: hidden;
  }

  .hop {
    display: inline-flex;
    gap: 5px;
    align-items: center;
    min-width: 0;
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .reply {
    max-width: 210px;
    padding: 1px 6px;
    border-radius: var(--radius-small);
    font-weight: 600;
  }

  .ok .reply {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .redirect .reply {
    background: var(--redirect-soft);
    color: var(--redirect);
  }

  .ask .reply,
  .asking {
    background: var(--ask-soft);
    color: var(--ask);
  }

  .bad .reply {
    background: var(--bad-soft);
    color: var(--bad);
  }

  .asking {
    padding: 1px 6px;
    border-radius: var(--radius-small);
    font-size: var(--text-small);
    font-weight: 600;
  }

  .brief {
    grid-template-columns: minmax(72px, 1fr) auto;
  }

  /* The sequence diagram next to it shows the times. */
  .brief > time,
  .brief > .time {
    display: none;
  }

  .brief .hop > :not(.reply),
  .brief .hop:not(:nth-last-child(1)) {
    display: none;
  }

  .brief .story {
    justify-content: end;
  }

  .brief .story :global(svg) {
    display: none;
  }

  .brief .reply {
    max-width: 96px;
  }

  @container (width < 640px) {
    time {
      display: none;
    }
  }
</style>
