<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { SizedKey } from '../../../../src-main/contract/sizes.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import NameLink from './NameLink.svelte'
  import TableCard from './TableCard.svelte'

  interface Props {
    connectionId: string
    table: 'biggest' | 'longest' | 'hottest'
    keys: readonly SizedKey[]
    isCluster: boolean
    emptyText: string | undefined
    tools?: Snippet
    notes?: Snippet
  }
  const { connectionId, table, keys, isCluster, emptyText, ...snippets }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.sizes)
  const names = $derived(text.columns)
  const columns = $derived([
    [names.key, 'name'],
    [names.type],
    [names.size, 'number'],
    [table === 'hottest' ? names.frequency : names.length, 'number'],
    ...(isCluster ? [[names.slot, 'number'] as const] : []),
    [names.node],
  ] as const)
</script>

<TableCard
  heading={text[table]}
  hint={text[`${table}Hint`]}
  testId="sizes-{table}"
  {columns}
  isEmpty={keys.length === 0}
  {emptyText}
  onsave={() => app.sizes.save(connectionId, table)}
  {...snippets}
>
  {#each keys as { name, isCut, type, sizeBytes, length, frequency, slot, node }, at (at)}
    {const figure = $derived(table === 'hottest' ? frequency : length)}
    <tr>
      <td class="name"><NameLink {name} {isCut} onclick={() => app.keys.show(name)} /></td>
      <td>{type}</td>
      <td class="number">{sizeBytes === undefined ? '–' : formatBytes(sizeBytes)}</td>
      <td class="number">{figure === undefined ? '–' : formatCount(figure)}</td>
      {#if isCluster}<td class="number">{slot}</td>{/if}
      <td><NodeTag {node} /></td>
    </tr>
  {/each}
</TableCard>
