<script lang="ts">
  import { BadUrl } from '../../../src-main/contract/server-url.ts'
  import { readAddressInput } from './address-input.ts'
  import { unusedParts } from './connect-form.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { ConnectForm } from './connect-form.svelte.ts'
  import { ENVIRONMENTS } from './connections.svelte.ts'
  import GroupField from './GroupField.svelte'
  import { PASSWORD_SOURCES } from './login-fields.ts'
  import RenewedLogin from './RenewedLogin.svelte'

  const { form, secretsKept }: { form: ConnectForm; secretsKept: boolean } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.connect)
  const read = $derived(readAddressInput(form.fields.address))
  const url = $derived(read instanceof BadUrl ? undefined : read)
  const unused = $derived(url === undefined ? [] : unusedParts(url, form.fields))
  const problem = $derived(
    read instanceof BadUrl && (read.kind === 'unknown' || read.kind === 'conflict')
      ? text.urlProblems[read.kind](read.part)
      : text.addressInvalid,
  )

  function chooseSource() {
    form.invalid = undefined
    form.fields.password = ''
    form.fields.useTls ||= form.fields.passwordSource === 'iam'
  }

  function selectAll(input: HTMLInputElement) {
    input.focus()
    input.select()
  }
</script>

<div class="form-stack">
  {#if form.fields.kube}
    {const { context, namespace, name } = $derived(form.fields.kube)}
    <div class="form-row kube">
      <label class="field">
        <span>{i18n.messages.kube.inKubernetes}</span>
        <input class="input mono" name="kube" readonly value="{context}/{namespace}/{name}" />
      </label>
      <button type="button" class="button" onclick={() => form.chooseKube(undefined)}>
        {i18n.messages.kube.useAddress}
      </button>
    </div>
  {:else}
    <label class="field">
      <span>{text.address}</span>
      <!-- svelte-ignore a11y_autofocus -->
      <input
        class="input mono"
        name="address"
        autofocus
        {@attach selectAll}
        placeholder={text.addressPlaceholder}
        bind:value={form.fields.address}
        oninput={() => (form.invalid = undefined)}
        aria-invalid={form.invalid === 'address'}
        autocomplete="off"
        spellcheck="false"
        required
      />
      {#if form.invalid === 'address'}
        <span class="problem" role="alert">{problem}</span>
      {:else if unused.length > 0}
        <small class="unused text-note" role="status" data-testid="url-unused">
          {text.urlUnused(unused.join(', '))}
        </small>
      {:else}
        <small class="text-note">{text.addressHint}</small>
      {/if}
    </label>
  {/if}
  <div class="form-row login">
    <label class="field">
      <span>{text.username}</span><input
        class="input"
        name="username"
        placeholder={text.usernamePlaceholder}
        bind:value={form.fields.username}
        autocomplete="off"
        spellcheck="false"
      />
    </label>
    <label class="field">
      <span>{text.login.source}</span>
      <select class="input" name="passwordSource" bind:value={form.fields.passwordSource} onchange={chooseSource}>
        {#each PASSWORD_SOURCES as source (source)}<option value={source}>{text.login.sources[source]}</option>{/each}
      </select>
    </label>
    <label class="field">
      <span>{text.password}</span>
      <input
        disabled={form.fields.passwordSource !== 'typed'}
        class="input"
        type="password"
        name="password"
        placeholder={form.fields.passwordSource !== 'typed'
          ? ''
          : secretsKept
            ? text.passwordKept
            : form.fields.kube?.usesSecret
              ? i18n.messages.kube.fromSecret
              : text.passwordPlaceholder}
        bind:value={form.fields.password}
        autocomplete="off"
      />
    </label>
    <label class="field">
      <span>{text.db}</span>
      <input
        class="input"
        name="db"
        inputmode="numeric"
        placeholder={String(url?.db ?? 0)}
        bind:value={form.fields.db}
        oninput={() => (form.invalid = undefined)}
        aria-invalid={form.invalid === 'db'}
        autocomplete="off"
      />
    </label>
  </div>
  {#if form.invalid === 'db'}<p class="problem" role="alert">{text.dbInvalid}</p>{/if}
  <RenewedLogin {form} />
  <div class="form-row marks">
    <label class="field">
      <span>{text.name}</span><input
        class="input"
        name="name"
        maxlength="60"
        placeholder={text.namePlaceholder}
        bind:value={form.fields.name}
        autocomplete="off"
      />
    </label>
    <GroupField bind:group={form.fields.group} />
    <label class="field">
      <span>{text.environment}</span>
      <select class="input" name="environment" bind:value={form.fields.environment}>
        {#each ENVIRONMENTS as each (each)}<option value={each}>{i18n.messages.rail.environments[each]}</option>{/each}
      </select>
    </label>
    <label class="field">
      <span>{text.color}</span>
      <span class="flex-row-tight">
        <i
          style:background={form.fields.color === ''
            ? `var(--environment-${form.fields.environment})`
            : `var(--shard-${form.fields.color})`}
        ></i>
        <select class="input" name="color" bind:value={form.fields.color}>
          <option value="">{text.colorOwn}</option>
          {#each text.colors as name, index (index)}<option value={String(index)}>{name}</option>{/each}
        </select>
      </span>
    </label>
  </div>
  <label class="check">
    <input type="checkbox" name="readOnly" bind:checked={form.fields.readOnly} />
    <span><strong>{text.readOnly}</strong><br />{text.readOnlyHint}</span>
  </label>
  <label class="check">
    <input type="checkbox" name="trustsAnnounced" bind:checked={form.fields.trustsAnnounced} />
    <span><strong>{text.trust}</strong><br />{text.trustHint}</span>
  </label>
</div>

<style>
  .login {
    grid-template-columns: 1fr 120px 1.3fr 80px;
  }

  .kube {
    grid-template-columns: 1fr auto;
    align-items: end;
  }

  [name='password']:disabled {
    opacity: 0.4;
  }

  .unused {
    color: var(--warn);
  }

  .marks {
    grid-template-columns: 1.1fr 1fr 1fr 1.2fr;
  }

  i {
    flex: none;
    width: 14px;
    height: 14px;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }
</style>
