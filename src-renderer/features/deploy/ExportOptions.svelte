<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getDeploy } from './deploy.svelte.ts'

  const deploy = getDeploy()
  const i18n = getLanguage()
  const form = deploy.form
  const text = $derived(i18n.messages.deploy.export)
  const isKubernetes = $derived(form.format === 'kubernetes')
  const switches = $derived([
    'withTls',
    'withoutPersistence',
    'withoutPassword',
    ...(isKubernetes ? (['withMetrics', 'mayShareHosts'] as const) : []),
  ] as const)
</script>

<details>
  <summary data-testid="deploy-more">{text.more}</summary>
  <div class="form-stack">
    {#if isKubernetes || form.format === 'compose'}
      <label class="field">
        <span>{text.image}</span><input
          class="input"
          data-testid="deploy-image"
          maxlength="256"
          spellcheck="false"
          placeholder={text.fromSource}
          bind:value={form.image}
        />
      </label>
    {/if}
    {#if isKubernetes}
      <div class="form-row">
        {#each ['memory', 'storage'] as const as size (size)}
          <label class="field">
            <span>{text[size]}</span><input
              class="input"
              data-testid="deploy-{size}"
              maxlength="64"
              spellcheck="false"
              placeholder={text.fromSource}
              bind:value={form[size]}
            />
          </label>
        {/each}
      </div>
    {/if}
    {#each switches as name (name)}
      <label class="check">
        <input type="checkbox" data-testid="deploy-{name}" bind:checked={form[name]} /><span>
          {text.switches[name]}
        </span>
      </label>
    {/each}
  </div>
</details>

<style>
  summary {
    color: var(--ink-soft);
    font-size: var(--text-small);
    cursor: pointer;
  }

  details > div {
    margin-top: var(--space-3);
  }
</style>
