<script lang="ts">
  import type { Amount, RdbGroup, RdbReport, RdbTable } from '../../../../src-main/contract/sizes.ts'
  import { formatBytes, formatCount, formatShare } from '../../../../src-main/shared/format.ts'
  import { restOf } from '../../../../src-main/shared/rdb-tables.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import NameLink from './NameLink.svelte'
  import ShareBar from './ShareBar.svelte'
  import TableCard from './TableCard.svelte'

  /** `label` is in our words, `name` comes from the file. */
  type Row = Amount & { readonly label?: string; readonly name?: string | undefined; readonly sign?: string }

  const { report, separator }: { report: RdbReport; separator: string } = $props()
  const app = getApp()
  const text = $derived(app.messages.sizes)
  const names = $derived(text.columns)
  const words = $derived(text.rdb)

  function groupRows(groups: readonly RdbGroup[]): Row[] {
    const sign = groups.every(({ isExact }) => isExact) ? '' : '≤ '
    return [
      ...groups.map((group) => ({ ...group, label: text.noPrefix, sign: group.isExact ? '' : '≥ ' })),
      { ...restOf(report, groups), label: text.others, sign },
    ].filter(({ keyCount }) => keyCount > 0)
  }
</script>

{#snippet amounts(table: RdbTable, heading: string, column: string, rows: readonly Row[], hint?: string)}
  <TableCard
    {heading}
    {hint}
    testId="rdb-{table}"
    columns={[[column, 'name'], [names.keys, 'number'], [names.size, 'number'], [names.share]]}
    isEmpty={rows.length === 0}
    onsave={() => app.rdbFiles.save(table)}
  >
    {#each rows as { name, label, sign = '', keyCount, sizeBytes }, at (at)}
      {const share = $derived(sizeBytes / report.sizeBytes)}
      <tr>
        <td class="name">
          {#if name === undefined}{label}{:else}<NameLink {name} />{/if}
        </td>
        <td class="number">{sign}{formatCount(keyCount)}</td>
        <td class="number">{sign}{formatBytes(sizeBytes)}</td>
        <td><ShareBar parts={[{ share, colorIndex: table === 'shards' ? at : undefined }]} /> {formatShare(share)}</td>
      </tr>
    {/each}
  </TableCard>
{/snippet}

{#snippet keys(table: 'biggest' | 'hottest')}
  <TableCard
    heading={text[table]}
    testId="rdb-{table}"
    columns={[
      [names.key, 'name'],
      [names.type],
      [names.size, 'number'],
      [table === 'hottest' ? names.frequency : names.length, 'number'],
      [names.slot, 'number'],
    ]}
    isEmpty={report[table].length === 0}
    emptyText={words.noCounters}
    onsave={() => app.rdbFiles.save(table)}
  >
    {#each report[table] as { name, isCut, type, sizeBytes = 0, length, frequency, slot }, at (at)}
      {const figure = $derived(table === 'hottest' ? frequency : length)}
      <tr>
        <td class="name"><NameLink {name} {isCut} /></td>
        <td>{type}</td>
        <td class="number">{formatBytes(sizeBytes)}</td>
        <td class="number">{figure === undefined ? '–' : formatCount(figure)}</td>
        <td class="number">{slot}</td>
      </tr>
    {/each}
  </TableCard>
{/snippet}

<div class="cards">
  {@render amounts(
    'shards',
    words.shards,
    words.slotRange,
    report.shards.map((each) => ({ ...each, label: each.slots.join('–') })),
    words.shardsHint,
  )}
  {@render amounts(
    'expiries',
    words.expiries,
    words.expiry,
    report.expiries.map((each) => ({ ...each, label: words.within[each.within] })),
    words.expiriesHint,
  )}
  {@render amounts('types', text.types, names.type, groupRows(report.types))}
  {@render amounts('prefixes', text.prefixes, names.prefix, groupRows(report.prefixes), text.prefixesHint(separator))}
  {@render keys('biggest')}
  {@render amounts(
    'slots',
    text.slots,
    names.slot,
    report.slots.map((each) => ({ ...each, name: each.tag ? `${each.slot} {${each.tag.name}}` : String(each.slot) })),
    text.slotsHint,
  )}
  {@render keys('hottest')}
  {@render amounts(
    'databases',
    words.databases,
    words.database,
    report.databases.map((each) => ({ ...each, label: String(each.db) })),
  )}
</div>

<style>
  .cards {
    --table-height: 256px;

    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 480px), 1fr));
    gap: var(--space-3);
  }
</style>
