<script lang="ts">
  import type { GossipSnapshot, NewsKind } from '../../../src-main/contract/gossip.ts'
  import { formatMoment, NEWS_TONES } from './gossip-words.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { BusInspection } from './bus-inspection.svelte.ts'
  import GossipCard from './GossipCard.svelte'
  import KindChips from './KindChips.svelte'
  import { roving } from './roving.ts'
  import SpreadDetails from './SpreadDetails.svelte'

  const { inspection, picture }: { inspection: BusInspection; picture: GossipSnapshot } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.news)
  const kinds = $derived(
    (Object.keys(NEWS_TONES) as NewsKind[])
      .map((kind) => ({ kind, name: text.kinds[kind], count: picture.newsCounts[kind] ?? 0, tone: NEWS_TONES[kind] }))
      .filter(({ count }) => count > 0),
  )
  const chips = $derived([
    { kind: 'all' as const, name: text.all, count: kinds.reduce((sum, { count }) => sum + count, 0) },
    ...kinds,
  ])
  const count = $derived(chips.find(({ kind }) => kind === inspection.newsKind)?.count ?? 0)
  const shownId = $derived(inspection.spread?.newsId)
  const tabStopId = $derived((picture.news.find(({ newsId }) => newsId === shownId) ?? picture.news[0])?.newsId)
</script>

<GossipCard heading={text.heading} testId="gossip-news">
  {#snippet tools()}
    {#if kinds.length > 0}<KindChips
        label={text.kind}
        {chips}
        selected={inspection.newsKind}
        testId="gossip-news"
        onselect={(kind) => inspection.showNews(kind)}
      />{/if}
  {/snippet}
  {#if picture.dropped > 0}<p class="problem">{text.dropped(formatCount(picture.dropped))}</p>{/if}
  {#if kinds.length === 0}
    <p class="text-soft">{text.none} {picture.playback === undefined ? text.noneLive : ''}</p>
  {:else}
    <div class="both">
      <div class="side">
        <ul {@attach roving}>
          {#each picture.news as { newsId, kind, about, primary, firstMs, known, audience } (newsId)}
            <li>
              <button
                type="button"
                data-testid="gossip-news-row"
                tabindex={newsId === tabStopId ? 0 : -1}
                aria-pressed={newsId === shownId}
                onclick={() => inspection.chooseNews(newsId)}
              >
                <i style:background="var(--{NEWS_TONES[kind]})"></i>
                <span class="truncate">{text.says[kind](about, primary ?? '')}</span>
                <span class="facts">{known}/{audience}</span>
                <span class="facts moment">{formatMoment(firstMs)}</span>
              </button>
            </li>
          {/each}
        </ul>
        <p class="faint">
          {#if count > picture.news.length}{text.newestOnly(picture.news.length, formatCount(count))}{/if}
          {#if inspection.chosenNewsId !== undefined}<button
              type="button"
              class="icon-button"
              onclick={() => inspection.chooseNews(undefined)}
            >
              {text.follow}
            </button>{/if}
        </p>
      </div>
      {#if inspection.spread !== undefined}<SpreadDetails
          spread={inspection.spread}
          onpacket={(packetId) => inspection.choosePacket(packetId)}
        />{/if}
    </div>
  {/if}
</GossipCard>

<style>
  /* One height for all news, so that what is below stays in its place. */
  .both {
    display: grid;
    grid-template: 380px / minmax(280px, 1fr) minmax(0, 2fr);
    gap: var(--space-4);
  }

  .side {
    display: flex;
    flex-direction: column;
  }

  ul {
    flex: 1;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow-y: auto;
  }

  .side p {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }

  li button {
    display: flex;
    align-items: center;
    gap: 6px;
    width: 100%;
    height: 26px;
    padding: 0 var(--space-2);
    border: 0;
    background: none;
    font-size: var(--text-small);
    text-align: left;
    outline-offset: -2px;
    cursor: pointer;
  }

  li button:hover {
    background: var(--surface-hover);
  }

  li button[aria-pressed='true'] {
    background: var(--accent-soft);
  }

  i {
    flex: none;
    width: 7px;
    height: 7px;
    border-radius: 50%;
  }

  .truncate {
    flex: 1;
  }

  .facts {
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .moment {
    min-width: 54px;
    text-align: right;
  }
</style>
