<script lang="ts">
  import { onMount, untrack } from 'svelte'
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
  /** Goes up when the field has to show what a client has set since the key was read. */
  let fieldRevision = $state(0)
  /** By `performance.now()`; undefined if it doesn't expire. */
  let endMs = $state(untrack(() => endOf(ttlMs)))
  let nowMs = $state(performance.now())
  const { bridge } = getValues().around

  onMount(() => {
    // The key may have been read long ago. A failure shows when the dialog is confirmed.
    void readExpiry()
    const timer = setInterval(() => (nowMs = performance.now()), 1000)
    return () => clearInterval(timer)
  })

  function endOf(leftMs: number | undefined): number | undefined {
    return leftMs === undefined ? undefined : performance.now() + leftMs
  }

  async function readExpiry(): Promise<EditResult | { readonly leftMs: number | undefined }> {
    const read = await (field === undefined
      ? bridge.call('values.head', open.address)
      : bridge.call('values.open', { ...open.address, place: { type: 'hash', name: field }, format: 'text' }))
    if (!read.ok) return { outcome: 'refused', message: read.message }
    if (read.value === null || ('type' in read.value && read.value.type === 'none')) return { outcome: 'gone' }
    const leftMs = (read.value.ttlMs ?? -1) < 0 ? undefined : read.value.ttlMs
    ;[endMs, nowMs] = [endOf(leftMs), performance.now()]
    return { leftMs }
  }

  /** The field holds a rounded time, and a client may have set another since. So it is only saved if the user has chosen it. */
  async function save(): Promise<EditResult> {
    return isTouched ? open.edit({ kind: 'expire', field, ttlMs: chosenMs }) : confirmShown()
  }

  /** Whether it expires at all must still be as the dialog says. */
  async function confirmShown(): Promise<EditResult> {
    const read = await readExpiry()
    if ('outcome' in read) return read
    const isAsShown = (read.leftMs === undefined) === (chosenMs === undefined)
    if (!isAsShown) [fieldRevision, chosenMs] = [fieldRevision + 1, read.leftMs]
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
  {#key fieldRevision}<ExpiryField autofocus bind:ttlMs={chosenMs} oninput={() => (isTouched = true)} />{/key}
  {#if endMs !== undefined}<p class="value-faint" data-testid="value-expiry-kept">
      {words.expiryKept(formatTimeLeft(Math.max(0, endMs - nowMs)))}
    </p>{/if}
</EditDialog>
