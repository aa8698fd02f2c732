<script lang="ts">
  import type { Amount, SizeReport } from '../../../../src-main/contract/sizes.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import NameLink from './NameLink.svelte'
  import ShareBar from './ShareBar.svelte'
  import TableCard from './TableCard.svelte'
  import { getSizes } from './sizes.svelte.ts'

  const { connectionId, report }: { connectionId: string; report: SizeReport } = $props()
  const ORDERS = ['slotsByKeys', 'slotsBySize'] as const
  const METRICS = ['keyCount', 'sizeBytes'] as const
  const i18n = getLanguage()
  const sizes = getSizes()
  const keys = getKeys()
  const text = $derived(i18n.messages.sizes)
  const names = $derived(text.columns)
  const { shards, choices } = $derived(report)
  /** With fewer keys than slots, one key a slot is as even as it gets. */
  const slotCount = $derived(
    Math.min(
      report.keyCount,
      choices.filter.slots === undefined ? 16_384 : choices.filter.slots[1] - choices.filter.slots[0] + 1,
    ),
  )
  const most = $derived({
    keyCount: Math.max(1, ...shards.map(({ keyCount }) => keyCount)),
    sizeBytes: Math.max(1, ...shards.map(({ sizeBytes }) => sizeBytes)),
  })
  let order = $state<(typeof ORDERS)[number]>('slotsByKeys')

  /** How many times its even share something has. */
  function times(amount: Amount, figure: keyof Amount, placeCount: number): string {
    const ratio = (amount[figure] * placeCount) / report[figure]
    return Number.isFinite(ratio) ? `${ratio < 10 ? ratio.toFixed(1) : formatCount(Math.round(ratio))}×` : '–'
  }
</script>

<TableCard
  heading={text.nodes}
  hint={text.nodesHint}
  testId="sizes-nodes"
  columns={[[names.node], [names.keys, 'number'], [names.even], [names.size, 'number'], [names.even]]}
  isEmpty={shards.length === 0}
  onsave={() => sizes.save(connectionId, 'nodes')}
>
  {#each shards as shard, at (at)}
    <tr>
      <td><NodeTag node={shard.node} /></td>
      {#each METRICS as figure (figure)}
        <td class="number">{figure === 'keyCount' ? formatCount(shard.keyCount) : formatBytes(shard.sizeBytes)}</td>
        <td>
          <ShareBar
            parts={[{ share: shard[figure] / most[figure], colorIndex: shard.node.colorIndex }]}
            mark={report[figure] / shards.length / most[figure]}
          />
          {times(shard, figure, shards.length)}
        </td>
      {/each}
    </tr>
  {/each}
</TableCard>

<TableCard
  heading={text.slots}
  hint={text.slotsHint}
  testId="sizes-slots"
  columns={[
    [names.slot],
    [names.tag, 'name'],
    [names.keys, 'number'],
    [names.size, 'number'],
    [names.even, 'number'],
    [names.node],
  ]}
  isEmpty={report[order].length === 0}
  emptyText={text.nothing}
  onsave={() => sizes.save(connectionId, order)}
>
  {#snippet tools()}
    <div class="segmented" role="group" aria-label={text.slotsBy}>
      {#each ORDERS as each (each)}<button
          type="button"
          data-testid="sizes-{each}"
          aria-pressed={order === each}
          onclick={() => (order = each)}
        >
          {text.by[each]}
        </button>{/each}
    </div>
  {/snippet}
  {#each report[order] as each, at (at)}
    <tr>
      <td>
        <NameLink
          name={String(each.slot)}
          label={text.showSlot(each.slot)}
          onclick={() => keys.search({ ...choices.filter, slots: [each.slot, each.slot] })}
        />
      </td>
      <td class="name">
        {#if each.tag !== undefined}<NameLink name={each.tag.name} />{/if}
      </td>
      <td class="number">{formatCount(each.keyCount)}</td>
      <td class="number">{formatBytes(each.sizeBytes)}</td>
      <td class="number">{times(each, order === 'slotsByKeys' ? 'keyCount' : 'sizeBytes', slotCount)}</td>
      <td><NodeTag node={each.node} /></td>
    </tr>
  {/each}
</TableCard>
