<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { PROXY_MEMORY_MB } from '../../../src-main/contract/proxy.ts'
  import Icon from '../../ui/Icon.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import { getProxyDesk } from './proxy.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const proxy = getProxyDesk()
  const i18n = getLanguage()
  const desk = proxy
  const text = $derived(i18n.messages.proxy)
  const MODES = ['recording', 'single'] as const
  const FILES = ['certFile', 'keyFile', 'caFile'] as const

  function start(event: SubmitEvent) {
    event.preventDefault()
    void desk.start(connection.connectionId)
  }
</script>

<form class="form-stack" onsubmit={start}>
  <fieldset aria-label={text.mode}>
    {#each MODES as mode (mode)}
      <label class="check">
        <input
          type="radio"
          name="mode"
          value={mode}
          data-testid="proxy-mode-{mode}"
          bind:group={desk.form.mode}
        /><span><strong>{text.modes[mode].name}</strong><br />{text.modes[mode].hint}</span>
      </label>
    {/each}
  </fieldset>
  <div class="start">
    <NumberField
      label={text.port}
      value={desk.form.port}
      least={1}
      most={65535}
      testId="proxy-port"
      onchoose={(port) => (desk.form.port = port!)}
    />
    <button type="submit" class="button primary" data-testid="proxy-start" disabled={desk.isBusy}>
      <Icon name="play" size={14} />{text.start}
    </button>
  </div>
  <label class="check">
    <input type="checkbox" data-testid="proxy-lend" bind:checked={desk.form.lendsLogin} /><span>
      <strong>{text.lend}</strong><br />{text.lendHint}
    </span>
  </label>
  {#if desk.form.lendsLogin}
    <label class="field">
      <span>{text.password}</span><input
        class="input"
        type="password"
        autocomplete="new-password"
        maxlength="1024"
        data-testid="proxy-password"
        bind:value={desk.form.password}
      />
    </label>
  {/if}
  <label class="check">
    <input type="checkbox" data-testid="proxy-tls" bind:checked={desk.form.isTls} /><span>
      <strong>{text.tls}</strong>
    </span>
  </label>
  {#if desk.form.isTls}
    {#each FILES as file (file)}
      <label class="field">
        <span>{text.files[file]}</span><input
          class="input mono"
          spellcheck="false"
          autocomplete="off"
          required={file !== 'caFile'}
          data-testid="proxy-{file}"
          bind:value={desk.form[file]}
        />
      </label>
    {/each}
  {/if}
  <NumberField
    label={text.memory}
    unit="MB"
    value={desk.form.maxMemoryMb}
    least={PROXY_MEMORY_MB.least}
    most={PROXY_MEMORY_MB.most}
    testId="proxy-memory"
    onchoose={(sizeMb) => (desk.form.maxMemoryMb = sizeMb!)}
  />
</form>

<style>
  .start {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: var(--space-3);
    align-items: start;
  }

  .start button {
    min-height: 32px;
    margin-top: 21px;
  }
</style>
