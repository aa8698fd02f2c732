<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { emptyMemberForm, KEY_TYPES, memberOf } from './member-form.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import { getKeyspace } from '../keyspace-context.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryField from './ExpiryField.svelte'
  import MemberFields from './MemberFields.svelte'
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

  async function create(isOpen: () => boolean) {
    const key = name
    const result = await values.edit({ ...address, key }, { kind: 'create', member: memberOf(type, form), ttlMs })
    if (result.outcome === 'done' && isOpen()) oncreated(key)
    else if (result.outcome === 'done') keys.outdate()
    return result
  }
</script>

<EditDialog
  title={words.newKey}
  lead={connection.readOnly ? i18n.messages.errors.READ_ONLY : words.newKeyLead}
  action={words.create}
  isReady={!connection.readOnly}
  run={create}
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
