<script lang="ts">
  import { untrack } from 'svelte'
  import { getApp } from '../../state/app.svelte.ts'
  import type { OpenKey } from '../../state/open-key.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryField from './ExpiryField.svelte'

  const { open, field, ttlMs, onclose }: { open: OpenKey; field?: string; ttlMs: number | undefined; onclose: () => void } = $props()
  const app = getApp()
  const words = $derived(app.messages.values)
  let chosenMs = $state(untrack(() => ttlMs))
</script>

<EditDialog title={field === undefined ? words.setExpiry : words.setFieldExpiry} lead={words.expiryLead} action={words.save} run={() => open.edit({ kind: 'expire', field, ttlMs: chosenMs })} {onclose}>
  <ExpiryField bind:ttlMs={chosenMs} />
</EditDialog>
