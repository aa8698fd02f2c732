<script lang="ts">
  import { untrack } from 'svelte'
  import { formatTimeLeft } from './member-form.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import { type EditResult, getValues } from './values.svelte.ts'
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
  /** What a client has set since the key was read. */
  let newer = $state.raw<{ readonly ttlMs: number | undefined }>()
  const shownMs = $derived(newer === undefined ? ttlMs : newer.ttlMs)
  const { bridge } = getValues().around

  /** The field holds a rounded time, and a client may have set another since. So it is only saved if the user has chosen it. */
  async function save(): Promise<EditResult> {
    return isTouched ? open.edit({ kind: 'expire', field, ttlMs: chosenMs }) : confirmShown()
  }

  /** Whether it expires at all must still be as the dialog says. */
  async function confirmShown(): Promise<EditResult> {
    const read = await (field === undefined
      ? bridge.call('values.head', open.address)
      : bridge.call('values.open', { ...open.address, place: { type: 'hash', name: field }, format: 'text' }))
    if (!read.ok) return { outcome: 'refused', message: read.message }
    if (read.value === null || ('type' in read.value && read.value.type === 'none')) return { outcome: 'gone' }
    const nowMs = (read.value.ttlMs ?? -1) < 0 ? undefined : read.value.ttlMs
    const isAsShown = (nowMs === undefined) === (chosenMs === undefined)
    if (!isAsShown) [newer, chosenMs] = [{ ttlMs: nowMs }, nowMs]
    await open.refresh()
    return { outcome: isAsShown ? 'done' : 'changed' }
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
  {#key newer}<ExpiryField bind:ttlMs={chosenMs} oninput={() => (isTouched = true)} />{/key}
  {#if shownMs !== undefined}<p class="value-faint" data-testid="value-expiry-kept">
      {words.expiryKept(formatTimeLeft(shownMs))}
    </p>{/if}
</EditDialog>
