<script lang="ts">
  import { onMount } from 'svelte'
  import Failure from '../../../ui/Failure.svelte'
  import { formatCount, formatShare } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import KeyChoice from './KeyChoice.svelte'
  import NodeChips from './NodeChips.svelte'
  import SchemeRow from './SchemeRow.svelte'
  import { getSchemes } from './schemes.svelte.ts'

  const schemes = getSchemes()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.schemes)
  const comparison = $derived(schemes.comparison)
  const hasChanged = $derived(comparison?.schemes[0]?.before !== undefined)

  onMount(() => void schemes.compare())
</script>

<div class="scroll">
  <div class="page" data-testid="schemes">
    <header>
      <h2>{text.heading}</h2>
      <KeyChoice />
    </header>
    {#if schemes.failure}<Failure failure={schemes.failure} testId="schemes-failure" />{/if}
    <div class="controls">
      <NodeChips />
      <p role="status" data-testid="schemes-status">
        {comparison !== undefined && hasChanged
          ? text.least(
              formatCount(comparison.leastMovedCount),
              formatShare(comparison.leastMovedCount / comparison.keyCount),
            )
          : text.lead}
      </p>
    </div>
    {#if comparison}
      <ul>
        {#each comparison.schemes as result (result.scheme)}<SchemeRow {result} {comparison} />{/each}
      </ul>
      <p>{text.missNote}</p>
    {/if}
  </div>
</div>

<style>
  .scroll {
    height: 100%;
    overflow: auto;
  }

  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    max-width: 1080px;
    margin: 0 auto;
    padding: var(--space-3) var(--space-5) var(--space-5);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    align-items: center;
    justify-content: space-between;
  }

  h2 {
    font-size: var(--text-title);
    letter-spacing: -0.018em;
  }

  /* The nodes stay in reach while the user looks at the last scheme. */
  .controls {
    position: sticky;
    top: 0;
    z-index: 1;
    display: grid;
    gap: 6px;
    padding: var(--space-2) 0;
    background: var(--bg);
  }

  p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  ul {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }
</style>
