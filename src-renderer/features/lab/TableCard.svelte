<script lang="ts">
  import type { ConnectionInfo, Topology } from '../../../src-main/contract/model.ts'
  import { wrongSlotCount } from './believed-table.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { placeAt } from '../trace/trace-story.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getLab } from './lab.svelte.ts'

  const { connection, topology }: { connection: ConnectionInfo; topology: Topology | undefined } = $props()
  const lab = getLab()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.lab.redirects)
  const MAKINGS = ['fresh', 'shifted', 'single'] as const
  // The minimum width of a range, in slots. Otherwise a single slot would be thinner than a pixel.
  const MIN_WIDTH = 60
  const wrongCount = $derived(
    lab.table === undefined
      ? 0
      : topology === undefined
        ? lab.table.wrongCount
        : wrongSlotCount(lab.table.ranges, topology),
  )
  const believed = $derived(
    (lab.table?.ranges ?? []).map((range) => ({
      ...range,
      color: shardColor(range.node && placeAt(range.node, topology).colorIndex),
    })),
  )
</script>

<article>
  <div class="head">
    <span class="field-label" id="table-making">{text.makeTable}</span>
    <div class="segmented" role="group" aria-labelledby="table-making">
      {#each MAKINGS as making (making)}
        <button
          type="button"
          data-testid="table-{making}"
          aria-pressed={lab.table?.making === making}
          disabled={lab.busy}
          onclick={() => void lab.makeTable(connection.connectionId, making)}
        >
          {text.makings[making]}
        </button>
      {/each}
    </div>
  </div>
  <div class="strips">
    <span>{text.table}</span>
    <svg height="14" preserveAspectRatio="none" viewBox="0 0 16384 14" aria-hidden="true">
      {#each believed as range (range.first)}<rect
          x={range.first}
          width={Math.max(MIN_WIDTH, range.last - range.first + 1)}
          height="14"
          style:fill={range.color}
        />{/each}
    </svg>
    <span>{text.truth}</span>
    <svg height="14" preserveAspectRatio="none" viewBox="0 0 16384 14" aria-hidden="true">
      {#each topology?.shards ?? [] as shard (shard.letter)}
        {#each shard.slotRanges as [first, last] (first)}<rect
            x={first}
            width={Math.max(MIN_WIDTH, last - first + 1)}
            height="14"
            style:fill={shardColor(shard.colorIndex)}
          />{/each}
      {/each}
    </svg>
  </div>
  {#if lab.table}
    <p data-testid="table-wrong">
      <b class={['text-ok', { wrong: wrongCount > 0 }]}>
        {wrongCount === 0 ? text.right : text.wrong(formatCount(wrongCount))}
      </b>
      {#if lab.table.learnedCount > 0}<span>{text.learned(lab.table.learnedCount)}</span>{/if}
    </p>
    {#if lab.table.making === 'fresh'}<p class="note">{text.keepsOld}</p>{/if}
  {/if}
</article>

<style>
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .head {
    display: grid;
    gap: var(--space-1);
    justify-items: start;
  }

  @container (width < 860px) {
    .segmented button {
      padding-inline: 6px;
    }
  }

  .strips {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 6px var(--space-3);
    align-items: center;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  svg {
    display: block;
    width: 100%;
    border-radius: 3px;
    background: var(--surface-hover);
  }

  p {
    display: flex;
    gap: var(--space-3);
  }

  b.wrong {
    color: var(--warn);
  }

  p span,
  .note {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
