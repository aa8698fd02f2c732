<script lang="ts">
  import { untrack } from 'svelte'
  import { formatTimeLeft } from './member-form.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import type { EditResult } from './values.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryField from './ExpiryField.svelte'

  const {
    open,
    field,
    ttlMs,
    onclose,
  }: { open: OpenKey; field?: string; ttlMs: number | undefined; onclose: () => void } = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  let chosenMs = $state(untrack(() => ttlMs))
  let isTouched = $state(false)

  /** The field holds a rounded time, and a client may have set another since. So it is only saved if the user has chosen it. */
  async function save(): Promise<EditResult> {
    return isTouched ? open.edit({ kind: 'expire', field, ttlMs: chosenMs }) : { outcome: 'done' }
  }
</script>

<EditDialog
  key={open.address.key}
  title={field === undefined ? words.setExpiry : words.setFieldExpiry}
  lead={words.expiryLead}
  action={words.save}
  run={save}
  {onclose}
>
  <ExpiryField bind:ttlMs={chosenMs} oninput={() => (isTouched = true)} />
  {#if ttlMs !== undefined}<p class="value-faint" data-testid="value-expiry-kept">
      {words.expiryKept(formatTimeLeft(ttlMs))}
    </p>{/if}
</EditDialog>
