<script lang="ts">
  import type { Spread } from '../../../src-main/contract/gossip.ts'
  import WithTerms from '../../ui/WithTerms.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import { PACKET_NAMES } from './gossip-words.ts'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import SpreadPicture from './SpreadPicture.svelte'

  const { spread, onpacket }: { spread: Spread; onpacket: (packetId: number) => void } = $props()
  const FIRST_ROWS = 30
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.news)
  let wholeId = $state<number>()
  const { learners, unaware } = $derived(spread)
  const most = $derived(wholeId === spread.newsId ? Infinity : FIRST_ROWS)
  const half = $derived(learners.length > FIRST_ROWS ? learners[Math.ceil(learners.length / 2) - 1] : undefined)
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="spread" data-testid="gossip-spread" role="group" tabindex="0" aria-label={text.table}>
  <div class="head">
    <h3 class="text-body">{text.says[spread.kind](spread.about, spread.primary ?? '')}</h3>
    <p data-testid="gossip-reach">
      {text.reach(
        formatCount(spread.known),
        formatCount(spread.audience),
        formatDuration(spread.lastMs - spread.firstMs),
      )}{#if half !== undefined}&nbsp;· {text.half(formatDuration(half.afterMs))}{/if}
    </p>
  </div>
  <p class="text-note"><WithTerms text={text.lessons[spread.kind]} /></p>
  <SpreadPicture {spread} />
  <DataTable padding="3px 8px">
    <thead>
      <tr>
        <th>{text.columns.node}</th><th class="number">{text.columns.after}</th><th colspan="2">{text.columns.how}</th>
      </tr>
    </thead>
    <tbody>
      {#each learners.slice(0, most) as { node, afterMs, way, from, by, packetId }, index (index)}
        <tr data-testid="gossip-learner" data-way={way}>
          <th scope="row" class="mono">{node}</th>
          <td class="number">{formatDuration(afterMs)}</td>
          <td>{text.ways[way](from ?? '', by === undefined ? '' : PACKET_NAMES[by])}</td>
          <td class="number">
            {#if packetId !== undefined}<button type="button" class="link" onclick={() => onpacket(packetId)}>
                {text.showPacket}
              </button>{/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </DataTable>
  {#if unaware.length > 0}<p class="faint">
      {text.unaware}
      {unaware.slice(0, most).join(' ')}{unaware.length > most ? ' …' : ''}
    </p>{/if}
  {#if Math.max(learners.length, unaware.length) > most}
    <button type="button" class="button self-start" onclick={() => (wholeId = spread.newsId)}>
      {text.showAll(formatCount(spread.audience))}
    </button>
  {/if}
</div>

<style>
  .spread {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 6px;
    overflow-y: auto;
  }

  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
  }

  .link {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    cursor: pointer;
  }

  .link:hover {
    text-decoration: underline;
  }
</style>
