<script lang="ts">
  import { getApp } from '../../../app/app-state.svelte.ts'

  const PARTS = ['a', 'b', 'c']
  const app = getApp()
  const { sizes, settings } = app
  const text = $derived(app.messages.sizes)
</script>

<select class="input" data-testid="sizes-depth" aria-label={text.depth} title={text.depth} bind:value={sizes.depth}>
  {#each PARTS.keys() as at (at)}<option value={at + 1}>
      {text.parts([...PARTS.slice(0, at + 1), ''].join(settings.separator))}
    </option>{/each}
</select>
