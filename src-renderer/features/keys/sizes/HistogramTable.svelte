<script lang="ts">
  import type { SizeHistograms } from '../../../../src-main/contract/sizes.ts'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import GapNote from './GapNote.svelte'
  import ShareBar from './ShareBar.svelte'
  import TableCard from './TableCard.svelte'

  const { histograms }: { histograms: SizeHistograms } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.sizes)
  const columns = $derived([
    [text.columns.type],
    [text.columns.length],
    [text.columns.keys, 'number'],
    [text.shareOfType, 'name'],
  ] as const)

  function rangeOf(type: string, least: number): string {
    // From a kilobyte on, the last byte is lost in rounding.
    const mostBytes = least < 512 ? 2 * least - 1 : 2 * least
    if (type === 'string') return least < 2 ? formatBytes(least) : `${formatBytes(least)} – ${formatBytes(mostBytes)}`
    return least < 2 ? String(least) : `${formatCount(least)} – ${formatCount(2 * least - 1)}`
  }
</script>

<TableCard
  heading={text.histograms}
  hint={text.histogramsHint}
  testId="sizes-histograms"
  {columns}
  isEmpty={histograms.types.length === 0}
  emptyText={text.nothing}
>
  {#snippet notes()}<GapNote gaps={histograms.gaps} />{/snippet}
  {#each histograms.types as { type, buckets } (type)}
    {const allCount = $derived(buckets.reduce((sum, { keyCount }) => sum + keyCount, 0))}
    {#each buckets as { least, keyCount } (least)}
      <tr>
        <td>{type}</td>
        <td>{rangeOf(type, least)}</td>
        <td class="number">{formatCount(keyCount)}</td>
        <td class="name" style:--bar-width="100%">
          <ShareBar parts={[{ share: keyCount / allCount, colorIndex: undefined }]} />
        </td>
      </tr>
    {/each}
  {/each}
</TableCard>
