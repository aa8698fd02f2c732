<script lang="ts">
  import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
  import { formatClock, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getBulk } from './bulk.svelte.ts'

  const {
    proposed,
    onchange,
  }: { proposed: Extract<BulkOrder, { kind: 'import' }>; onchange: (order: BulkOrder | undefined) => void } = $props()
  const i18n = getLanguage()
  const bulk = getBulk()
  const text = $derived(i18n.messages.bulk)
  const id = $props.id()
  const file = $derived(bulk.preview?.file)

  let restartsExpiries = $derived(proposed.restartsExpiries === true)

  $effect(() => {
    onchange({ ...proposed, restartsExpiries })
  })
</script>

{#if file !== undefined && file.refusal === undefined && file.expiringCount > 0}
  <fieldset aria-label={text.expiries} data-testid="bulk-expiries">
    {#if file.columns !== undefined}
      <p class="text-note">{text.ttlsFromNow(formatCount(file.expiringCount))}</p>
    {:else}
      <label class="check">
        <input type="radio" name={id} value={false} bind:group={restartsExpiries} /><span>
          <strong>{text.keepExpiries}</strong><br />{text.expired(formatCount(file.expiredCount))}
        </span>
      </label>
      {#if file.madeAtMs !== undefined}
        {const madeAt = $derived(
          `${new Date(file.madeAtMs).toLocaleDateString('sv')} ${formatClock(file.madeAtMs).slice(0, 5)}`,
        )}
        <label class="check">
          <input type="radio" name={id} value={true} data-testid="bulk-restart" bind:group={restartsExpiries} /><span>
            <strong>{text.restartExpiries}</strong><br />{text.restartHint(madeAt)}
          </span>
        </label>
      {/if}
    {/if}
  </fieldset>
{/if}
