<script lang="ts">
  import type { NodeGap, TrackedKeys } from '../../../../src-main/contract/sizes.ts'
  import { formatBytes, formatClock, formatCount } from '../../../../src-main/shared/format.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { getKeyspace } from '../keyspace-context.ts'
  import GapNote from './GapNote.svelte'
  import NameLink from './NameLink.svelte'
  import TableCard from './TableCard.svelte'

  const { tracked, isReadOnly, onstarted }: { tracked: TrackedKeys; isReadOnly: boolean; onstarted: () => void } =
    $props()
  const app = getApp()
  const address = getKeyspace()
  const text = $derived(app.messages.sizes)
  const columns = $derived([
    [text.columns.key, 'name'],
    ['CPU', 'number'],
    [text.traffic, 'number'],
    [text.columns.node],
  ] as const)
  let refusals = $state.raw<readonly NodeGap[]>([])

  async function track() {
    const result = await app.bridge.call('sizes.trackHotKeys', address)
    if (result.ok) refusals = result.value
    else app.notices.fail(result)
    onstarted()
  }

  function startOf(atMs: number): string {
    return text.began(`${new Date(atMs).toLocaleDateString('sv')} ${formatClock(atMs).slice(0, 8)}`)
  }
</script>

<TableCard
  heading={text.tracked}
  hint={text.trackedHint}
  testId="sizes-tracked"
  {columns}
  isEmpty={tracked.keys.length === 0}
  emptyText={tracked.state === 'ended' && tracked.startedAtMs !== undefined ? text.noneTracked : undefined}
>
  {#snippet tools()}
    <button
      type="button"
      class="button"
      data-testid="sizes-track"
      disabled={isReadOnly || !tracked.canStart}
      title={isReadOnly ? app.messages.errors.READ_ONLY : undefined}
      onclick={track}
    >
      {tracked.canStart ? text.track : text.tracking}
    </button>
  {/snippet}
  {#snippet notes()}
    {#if tracked.startedAtMs !== undefined}<p class="text-note">{startOf(tracked.startedAtMs)}</p>{/if}
    {#if tracked.isSampled}<p class="text-note">{text.trackedSample}</p>{/if}
    <GapNote gaps={refusals.length > 0 ? refusals : tracked.gaps} />
  {/snippet}
  {#each tracked.keys as { name, isCut, cpuUs, netBytes, node }, at (at)}
    <tr>
      <td class="name"><NameLink {name} {isCut} onclick={() => app.keys.show(name)} /></td>
      <td class="number">{cpuUs === undefined ? '–' : `${formatCount(cpuUs)} µs`}</td>
      <td class="number">{netBytes === undefined ? '–' : formatBytes(netBytes)}</td>
      <td><NodeTag {node} /></td>
    </tr>
  {/each}
</TableCard>
