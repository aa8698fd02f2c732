<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { ChangeSettings } from './changes.svelte.ts'
  import NumberField from './NumberField.svelte'

  interface Props {
    settings: ChangeSettings
    /** Whether some keys would stop their nodes for long. */
    hasBigKeys: boolean
    problem: string | undefined
    onchoose: (settings: ChangeSettings) => void
  }
  const { settings, hasBigKeys, problem, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.fields)
  const WAYS = ['auto', 'atomic', 'keys'] as const
  const isWhole = $derived(settings.migration === 'atomic')
  const isStopped = $derived(hasBigKeys && settings.moveBigKeys !== true)
  // svelte-ignore state_referenced_locally
  let isOpen = $state(settings.migration !== undefined || settings.keysPerSecond !== undefined)

  // What has to be decided must be in sight.
  $effect(() => {
    if (isStopped || problem !== undefined) isOpen = true
  })
</script>

<details bind:open={isOpen}>
  <summary data-testid="change-pace">{text.more}</summary>
  <div class="fields">
    <label class="field">
      <span>{text.migration}</span>
      <select
        class="input"
        data-testid="change-migration"
        value={settings.migration ?? 'auto'}
        onchange={(event) =>
          onchoose({
            ...settings,
            migration: WAYS.find((way) => way === event.currentTarget.value),
            ...(event.currentTarget.value === 'atomic' ? { keysPerSecond: undefined } : {}),
          })}
      >
        {#each WAYS as way (way)}<option value={way}>{text.migrations[way]}</option>{/each}
      </select>
      {#if problem !== undefined}<span class="problem" role="alert">{problem}</span>{/if}
    </label>
    {#if !isWhole}
      <NumberField
        label={text.pace}
        value={settings.keysPerSecond}
        least={1}
        most={100_000_000}
        placeholder={text.noLimit}
        testId="change-throttle"
        onchoose={(keysPerSecond) => onchoose({ ...settings, keysPerSecond })}
      />
      <label class="check">
        <input
          type="checkbox"
          data-testid="change-replace"
          checked={settings.replace === true}
          onchange={(event) => onchoose({ ...settings, replace: event.currentTarget.checked })}
        /><span>{text.replace}</span>
      </label>
      <label class="check">
        <input
          type="checkbox"
          data-testid="change-big-keys"
          checked={settings.moveBigKeys === true}
          onchange={(event) => onchoose({ ...settings, moveBigKeys: event.currentTarget.checked })}
        /><span>{text.bigKeys}</span>
      </label>
      {#if isStopped}<span class="problem" role="alert">{i18n.messages.changes.bigKeysRefused}</span>{/if}
    {/if}
  </div>
</details>

<style>
  summary {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
    cursor: pointer;
  }

  .fields {
    display: grid;
    gap: var(--space-3);
    padding-top: var(--space-2);
  }
</style>
