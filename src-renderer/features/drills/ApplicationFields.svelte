<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getDrills } from './drills.svelte.ts'

  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.drill.application)
</script>

<label class="check">
  <input type="checkbox" data-testid="drill-application" bind:checked={drills.application.isOn} />
  <span>{text.include}</span>
</label>
{#if drills.application.isOn}
  <div class="flex-row flex-wrap">
    <label class="field">
      <span>{text.port}</span>
      <input
        class="input"
        type="number"
        required
        min="1024"
        max="55000"
        data-testid="drill-port"
        bind:value={drills.application.port}
      />
    </label>
    <label class="field flex-fill">
      <span>{text.healthUrl}</span>
      <input
        class="input"
        type="url"
        placeholder="http://127.0.0.1:8080/health"
        bind:value={drills.application.healthUrl}
      />
    </label>
  </div>
{/if}
