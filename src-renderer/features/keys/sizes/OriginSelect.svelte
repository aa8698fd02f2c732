<script lang="ts">
  import { getApp } from '../../../app/app-state.svelte.ts'

  const app = getApp()
  const { rdbFiles } = app
  const text = $derived(app.messages.sizes.rdb)
</script>

<select
  class="input"
  data-testid="sizes-origin"
  aria-label={text.origin}
  title={text.origin}
  bind:value={rdbFiles.isShown}
>
  <option value={false}>{text.connection}</option>
  <option value={true}>{text.files}</option>
</select>
