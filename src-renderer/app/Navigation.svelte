<script lang="ts">
  import { getLanguage } from '../i18n/language.svelte.ts'
  import type { IconName } from '../ui/icons.ts'
  import TabList from '../ui/TabList.svelte'
  import { getLayout } from './layout.svelte.ts'
  import { type Place, PLACE_VIEWS, placeOf, PLACES } from './places.ts'

  const i18n = getLanguage()
  const layout = getLayout()
  const ICONS: Readonly<Record<Place, IconName>> = {
    cluster: 'topology',
    keys: 'list',
    metrics: 'chart',
    tools: 'box',
    learn: 'book',
  }
  const tabs = $derived(PLACES.map((id) => ({ id, label: i18n.messages.places[id], icon: ICONS[id] })))
  const place = $derived(placeOf(layout.view))
</script>

<div class="navigation">
  <TabList
    label={i18n.messages.tabs.label}
    {tabs}
    selected={place}
    panel="view-panel"
    onselect={(id) => layout.showPlace(id)}
  />
  {#if place !== undefined && PLACE_VIEWS[place].length > 1}
    <nav class="segmented" aria-label={i18n.messages.places[place]}>
      {#each PLACE_VIEWS[place] as view (view)}
        <button
          type="button"
          data-testid="view-{view}"
          aria-pressed={layout.view === view}
          onclick={() => (layout.view = view)}
        >
          {i18n.messages.tabs[view]}
        </button>
      {/each}
    </nav>
  {/if}
</div>

<style>
  /* As it gets narrower the tabs lose room, then their icons, and at last, beside a place's views, all but the chosen one are icons alone. */
  .navigation {
    display: flex;
    flex: 1000;
    gap: var(--space-2);
    min-width: 0;
    margin-bottom: -1px;
    padding-bottom: 1px;
    overflow-x: auto;
    scrollbar-width: none;
    container: navigation / inline-size;
  }

  nav {
    flex: none;
    align-self: center;
  }

  .navigation :global([role='tab']) {
    flex: none;
    justify-content: center;
    min-width: 26px;
    padding: 0 var(--tab-padding, var(--space-3));
  }

  .navigation :global([role='tab']::after) {
    inset-inline: var(--tab-padding, var(--space-3));
  }

  @container navigation (width < 780px) {
    .navigation :global([role='tab']) {
      --tab-padding: 7px;
    }

    .navigation :global([role='tab'] svg) {
      display: none;
    }

    nav button {
      padding-inline: 6px;
    }
  }

  @container navigation (width < 560px) {
    .navigation:has(nav) :global([role='tablist'] [role='tab'][aria-selected='false'] svg) {
      display: block;
    }

    .navigation:has(nav) :global([role='tab'][aria-selected='false'] span) {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
