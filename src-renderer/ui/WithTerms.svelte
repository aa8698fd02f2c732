<script lang="ts">
  import { partsOf } from '../features/learn/terms.ts'
  import Term from './Term.svelte'

  /** One of the page's own texts, in which terms explain themselves. Not for what users or servers wrote. */
  const { text }: { text: string } = $props()
</script>

<span>
  {#each partsOf(text) as part, index (index)}{#if part.term === undefined}{part.text}{:else}<span class="no-wrap">
        <Term term={part.term} text={part.text} />{part.mark}
      </span>{/if}{/each}
</span>
