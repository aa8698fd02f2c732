<script lang="ts">
  import { untrack } from 'svelte'
  import { selectText } from '../../../ui/select-text.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import NamePreview from './NamePreview.svelte'
  import type { OpenKey } from './open-key.svelte.ts'
  import { getValues } from './values.svelte.ts'

  const { open, kind, onclose }: { open: OpenKey; kind: 'rename' | 'duplicate'; onclose: () => void } = $props()
  const i18n = getLanguage()
  const keys = getKeys()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const lead = $derived(
    kind === 'duplicate'
      ? words.duplicateLead
      : open.head.value?.slot === undefined
        ? words.renameLead
        : words.renameLeadInCluster,
  )
  let name = $state(untrack(() => open.address.key))

  async function run(to: string) {
    const result = await open.edit({ kind, to })
    if (['both', 'unknown', 'unconfirmed', 'lacking'].includes(result.outcome)) keys.outdate()
    return result
  }
</script>

<EditDialog
  {...kind === 'duplicate' ? { key: name } : { key: open.address.key, otherKey: name }}
  title={words[kind]}
  {lead}
  action={words[kind]}
  isReady={name !== open.address.key}
  run={() => values.withName(name, run)}
  {onclose}
>
  <!-- svelte-ignore a11y_autofocus -->
  <label class="field">
    <span>{words.newName}</span><input
      class="input mono"
      name="name"
      bind:value={name}
      required
      autofocus
      {@attach kind === 'rename' && selectText}
      autocomplete="off"
      spellcheck="false"
    />
  </label>
  <NamePreview typed={name} />
</EditDialog>
