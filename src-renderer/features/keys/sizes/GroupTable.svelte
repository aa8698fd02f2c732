<script lang="ts">
  import type { KeyGroup, SizeReport } from '../../../../src-main/contract/sizes.ts'
  import { formatAddress } from '../../../../src-main/shared/address.ts'
  import { formatBytes, formatCount, formatShare } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import NameLink from './NameLink.svelte'
  import ShareBar from './ShareBar.svelte'
  import TableCard from './TableCard.svelte'
  import { getSizes } from './sizes.svelte.ts'

  interface Props {
    connectionId: string
    report: SizeReport
    table: 'types' | 'prefixes'
    /** The places in the report of the shards to count. */
    counted: readonly number[]
  }
  const { connectionId, report, table, counted }: Props = $props()
  const i18n = getLanguage()
  const sizes = getSizes()
  const keys = getKeys()
  const text = $derived(i18n.messages.sizes)
  const names = $derived(text.columns)
  const sum = (numbers: readonly number[]) => counted.reduce((total, at) => total + numbers[at]!, 0)
  const totalBytes = $derived(Math.max(1, sum(report.shards.map(({ sizeBytes }) => sizeBytes))))
  const isExact = $derived(report[table].every((group) => group.isExact))
  const rows = $derived.by(() => {
    const groups = report[table]
    const rest = (total: number, of: (group: KeyGroup) => number) =>
      groups.reduce((left, group) => left - of(group), total)
    const others = {
      keyCounts: report.shards.map(({ keyCount }, at) => rest(keyCount, (group) => group.keyCounts[at]!)),
      sizesBytes: report.shards.map(({ sizeBytes }, at) => rest(sizeBytes, (group) => group.sizesBytes[at]!)),
    }
    const listed = groups
      .map((group) => ({ ...group, label: text.noPrefix, sign: group.isExact ? '' : '≥ ' }))
      .sort((a, b) => sum(b.sizesBytes) - sum(a.sizesBytes))
    return [
      ...listed,
      { ...others, name: undefined, filter: undefined, label: text.others, sign: isExact ? '' : '≤ ' },
    ].filter(({ keyCounts }) => sum(keyCounts) > 0)
  })

  function partsOf(sizesBytes: readonly number[]) {
    return counted.map((at) => {
      const { node } = report.shards[at]!
      return {
        share: sizesBytes[at]! / totalBytes,
        colorIndex: node.colorIndex,
        title: `${formatAddress(node)} · ${formatBytes(sizesBytes[at]!)}`,
      }
    })
  }
</script>

<TableCard
  heading={text[table]}
  hint={table === 'types'
    ? text.typesHint
    : `${text.prefixesHint(report.choices.separator)} ${isExact ? '' : text.atLeast}`}
  testId="sizes-{table}"
  columns={[
    [table === 'types' ? names.type : names.prefix, 'name'],
    [names.keys, 'number'],
    [names.size, 'number'],
    [names.average, 'number'],
    [names.share],
  ]}
  isEmpty={rows.length === 0}
  emptyText={text.nothing}
  onsave={() => sizes.save(connectionId, table)}
>
  {#each rows as { name, filter, label, sign, keyCounts, sizesBytes }, at (at)}
    {const [keyCount, sizeBytes] = $derived([sum(keyCounts), sum(sizesBytes)] as const)}
    <tr>
      <td class="name">
        {#if name === undefined}<em>{label}</em>{:else}<NameLink
            {name}
            onclick={filter && (() => keys.search(filter))}
          />{/if}
      </td>
      <td class="number">{sign}{formatCount(keyCount)}</td>
      <td class="number">{sign}{formatBytes(sizeBytes)}</td>
      <td class="number">{formatBytes(sizeBytes / keyCount)}</td>
      <td><ShareBar parts={partsOf(sizesBytes)} /> {formatShare(sizeBytes / totalBytes)}</td>
    </tr>
  {/each}
</TableCard>
