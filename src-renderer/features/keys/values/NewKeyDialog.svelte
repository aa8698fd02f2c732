<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { emptyMemberForm, KEY_TYPES, memberOf } from './member-form.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import { getKeyspace } from '../keyspace-context.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryField from './ExpiryField.svelte'
  import MemberFields from './MemberFields.svelte'
  import NamePreview from './NamePreview.svelte'
  import './values.css'
  import { getValues } from './values.svelte.ts'

  const {
    connection,
    prefix,
    oncreated,
    onclose,
  }: { connection: ConnectionInfo; prefix: string; oncreated: (name: string) => void; onclose: () => void } = $props()
  const i18n = getLanguage()
  const values = getValues()
  const keys = getKeys()
  const address = getKeyspace()
  const words = $derived(i18n.messages.values)
  let name = $state(untrack(() => prefix))
  let type = $state<(typeof KEY_TYPES)[number]>('string')
  let form = $state(emptyMemberForm())
  let ttlMs = $state<number>()

  let isShown = true
  onDestroy(() => (isShown = false))

  async function create(key: string) {
    const result = await values.edit({ ...address, key }, { kind: 'create', member: memberOf(type, form), ttlMs })
    if (result.outcome === 'done' && isShown) oncreated(key)
    else if (['done', 'unknown', 'unconfirmed'].includes(result.outcome)) keys.outdate()
    return result
  }
</script>

<EditDialog
  {...name !== '' && { key: name }}
  title={words.newKey}
  lead={connection.readOnly ? i18n.messages.errors.READ_ONLY : words.newKeyLead}
  action={words.create}
  isReady={!connection.readOnly}
  run={() => values.withName(name, create)}
  {onclose}
>
  <div class="first">
    <!-- svelte-ignore a11y_autofocus -->
    <label class="field">
      <span>{words.name}</span><input
        class="input mono"
        name="name"
        bind:value={name}
        required
        autofocus
        autocomplete="off"
        spellcheck="false"
      />
    </label>
    <label class="field">
      <span>{words.type}</span>
      <select class="input" name="type" bind:value={type}>
        {#each KEY_TYPES as each (each)}<option value={each}>{words.types[each]}</option>{/each}
      </select>
    </label>
  </div>
  <NamePreview typed={name} />
  <MemberFields {type} bind:form />
  <ExpiryField bind:ttlMs />
</EditDialog>

<style>
  .first {
    display: grid;
    grid-template-columns: 2fr 1fr;
    gap: var(--space-3);
  }
</style>
