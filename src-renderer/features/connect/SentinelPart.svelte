<script lang="ts">
  import { parseAddressInput } from './address-input.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { ConnectForm } from './connect-form.svelte.ts'

  const { form, secretsKept }: { form: ConnectForm; secretsKept: boolean } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.connect.sentinel)
  const listId = $props.id()
  const url = $derived(parseAddressInput(form.fields.address))
  const groups = $derived(form.report?.groups ?? [])
</script>

<div class="form-stack">
  <label class="field">
    <span>{text.group}</span>
    <input
      class="input mono"
      name="sentinelGroup"
      list={listId}
      maxlength="512"
      placeholder={url?.sentinelGroup ?? text.groupPlaceholder}
      bind:value={form.fields.sentinelGroup}
      oninput={() => (form.invalid = undefined)}
      aria-invalid={form.invalid === 'sentinelGroup'}
      autocomplete="off"
      spellcheck="false"
    />
    {#if form.invalid === 'sentinelGroup'}<span class="problem" role="alert">{text.groupInvalid}</span>{:else}<small
        class="text-note"
      >
        {groups.length > 0 ? text.watched(groups.join(', ')) : text.groupHint}
      </small>{/if}
  </label>
  <datalist id={listId}>
    {#each groups as name (name)}<option value={name}></option>{/each}
  </datalist>
  <div class="form-row">
    <label class="field">
      <span>{text.username}</span><input
        class="input"
        name="sentinelUsername"
        placeholder={url?.sentinelUsername ?? i18n.messages.connect.usernamePlaceholder}
        bind:value={form.fields.sentinelUsername}
        autocomplete="off"
        spellcheck="false"
      />
    </label>
    <label class="field">
      <span>{text.password}</span><input
        class="input"
        type="password"
        name="sentinelPassword"
        placeholder={secretsKept ? text.passwordKept : ''}
        bind:value={form.fields.sentinelPassword}
        autocomplete="off"
      />
    </label>
  </div>
  <small class="text-note">{text.loginHint}</small>
</div>
