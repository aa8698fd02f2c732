<script lang="ts">
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { ConnectForm } from './connect-form.svelte.ts'

  const { form }: { form: ConnectForm } = $props()
  const text = $derived(getApp().messages.connect)
</script>

<div class="form-stack">
  <label class="check">
    <input type="checkbox" name="useTls" bind:checked={form.fields.useTls} /><span><strong>{text.useTls}</strong></span>
  </label>
  <fieldset disabled={!form.fields.useTls}>
    <div class="form-row">
      <label class="field">
        <span>{text.caFile}</span><input
          class="input mono"
          name="caFile"
          placeholder={text.caPlaceholder}
          bind:value={form.fields.caFile}
          autocomplete="off"
          spellcheck="false"
        />
      </label>
      <label class="field">
        <span>{text.servername}</span><input
          class="input mono"
          name="servername"
          placeholder={text.servernamePlaceholder}
          bind:value={form.fields.servername}
          autocomplete="off"
          spellcheck="false"
        />
      </label>
    </div>
    <div class="form-row">
      <label class="field">
        <span>{text.certFile}</span><input
          class="input mono"
          name="certFile"
          placeholder={text.filePlaceholder}
          bind:value={form.fields.certFile}
          autocomplete="off"
          spellcheck="false"
        />
      </label>
      <label class="field">
        <span>{text.keyFile}</span><input
          class="input mono"
          name="keyFile"
          placeholder={text.filePlaceholder}
          bind:value={form.fields.keyFile}
          autocomplete="off"
          spellcheck="false"
        />
      </label>
    </div>
    <div class="form-row">
      <label class="field">
        <span>{text.passphrase}</span><input
          class="input"
          type="password"
          name="tlsPassphrase"
          bind:value={form.fields.tlsPassphrase}
          autocomplete="off"
        />
      </label>
    </div>
    <label class={['check', { risky: form.fields.skipVerify }]}>
      <input type="checkbox" name="skipVerify" bind:checked={form.fields.skipVerify} />
      <span><strong>{text.skipVerify}</strong><br />{text.skipVerifyHint}</span>
    </label>
  </fieldset>
</div>

<style>
  .risky strong {
    color: var(--bad);
  }
</style>
