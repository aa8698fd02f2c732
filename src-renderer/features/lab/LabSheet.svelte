<script lang="ts">
  import WithTerms from '../../ui/WithTerms.svelte'
  import type { Snippet } from 'svelte'

  interface Props {
    heading: string
    lead: string
    /** Screen readers read the result out when it changes. That is too much for one that is long or changes all the time. */
    isAnnounced?: boolean
    ask: Snippet
    children: Snippet
  }
  const { heading, lead, isAnnounced = true, ask, children }: Props = $props()
</script>

<!-- The input is on the left and the result on the right; in a narrow window the result is below. -->
<div class="scroll">
  <div class="page">
    <section class="ask">
      <h2>{heading}</h2>
      <p><WithTerms text={lead} /></p>
      {@render ask()}
    </section>
    <section class="answers" aria-live={isAnnounced ? 'polite' : undefined}>{@render children()}</section>
  </div>
</div>

<style>
  .scroll {
    height: 100%;
    overflow: auto;
    container-type: inline-size;
  }

  .page {
    display: grid;
    grid-template-columns: minmax(260px, 340px) minmax(0, 1fr);
    gap: var(--space-5) var(--space-6);
    max-width: 1080px;
    margin: 0 auto;
    padding: var(--space-5);
  }

  @container (width < 720px) {
    .page {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  .ask {
    display: grid;
    gap: var(--space-3);
    align-content: start;
  }

  .ask :global(textarea) {
    min-height: 108px;
    line-height: 1.6;
    resize: vertical;
  }

  h2 {
    font-size: 22px;
    letter-spacing: -0.018em;
  }

  p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .answers {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    align-content: start;
    min-width: 0;
  }
</style>
