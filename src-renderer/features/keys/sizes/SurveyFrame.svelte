<script lang="ts">
  import { type Snippet, untrack } from 'svelte'
  import type { ConnectionInfo, KeyFilter } from '../../../../src-main/contract/model.ts'
  import type { SizeReport } from '../../../../src-main/contract/sizes.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatClock, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getConnections } from '../../connect/connections.svelte.ts'
  import FilterFields from '../FilterFields.svelte'
  import JobPage from '../JobPage.svelte'
  import KeyspaceMenu from '../KeyspaceMenu.svelte'
  import SampleOptions from '../SampleOptions.svelte'
  import StartButton from '../StartButton.svelte'
  import WalkStrip from '../WalkStrip.svelte'
  import DepthSelect from './DepthSelect.svelte'
  import OriginSelect from './OriginSelect.svelte'
  import { getSizes } from './sizes.svelte.ts'

  /** `hasMenu`: the page around it has no menu of databases. `extra` is shown with and without a survey. */
  const {
    connection,
    hasMenu = false,
    extra,
    children: tables,
  }: {
    connection: ConnectionInfo
    hasMenu?: boolean
    extra?: Snippet | undefined
    children: Snippet<[SizeReport]>
  } = $props()
  const MAX_TROUBLES = 6
  const sizes = getSizes()
  const i18n = getLanguage()
  const connections = getConnections()
  const text = $derived(i18n.messages.sizes)
  const { connectionId } = $derived(connection)
  const { report } = $derived(sizes)
  const troubled = $derived(report?.shards.filter(({ failure }) => failure !== undefined) ?? [])
  const isRunning = $derived(report?.state === 'running')
  const isWhole = $derived(
    report?.progress.isComplete === true &&
      report.shards.every(({ missedCount, unsizedCount }) => missedCount + unsizedCount === 0),
  )
  let isValid = $state(true)

  $effect(() => {
    const id = connectionId
    void connections.shownId
    return untrack(() => sizes.watch(id))
  })

  function choose(filter: KeyFilter | undefined) {
    isValid = filter !== undefined
    if (filter !== undefined) sizes.filter = filter
  }

  function totalsOf({ keyCount, foundCount, sizeBytes, choices: { oneIn, filter } }: SizeReport): string {
    const totals =
      oneIn > 1
        ? text.sampled(formatCount(keyCount), formatCount(foundCount), formatBytes(sizeBytes))
        : text.totals(formatCount(keyCount), formatBytes(sizeBytes))
    return Object.values(filter).some((part) => part !== '' && part !== undefined)
      ? `${totals} ${text.filtered}`
      : totals
  }
</script>

{#snippet empty()}<EmptyState icon="chart" title={text.empty} hint={text.emptyHint} />{/snippet}

<JobPage
  onsubmit={() => void (isRunning ? sizes.stop(connectionId) : sizes.start(connectionId))}
  empty={report === undefined && extra === undefined ? empty : undefined}
>
  {#snippet fields()}
    {#if hasMenu}<KeyspaceMenu {connection} />{:else}<OriginSelect />{/if}
    <div class="filter">
      <FilterFields
        filter={sizes.filter}
        isCluster={connection.kind === 'cluster'}
        testId="sizes-filter"
        onchange={choose}
      />
    </div>
    <select
      class="input"
      data-testid="sizes-sample"
      aria-label={text.sample}
      title={text.sample}
      bind:value={sizes.oneIn}
    >
      <SampleOptions />
    </select>
    <DepthSelect />
    <StartButton label={report === undefined ? text.start : text.again} {isRunning} {isValid} testId="sizes" />
  {/snippet}
  {#if report !== undefined}
    <div class="stack-1 wrap-anywhere">
      <p data-testid="sizes-summary" data-state={report.state}>
        <strong role="status" class={{ warn: !isRunning && !isWhole }}>
          {report.state === 'done' && !isWhole ? text.incomplete : text.states[report.state]}
        </strong>
        <span class={{ warn: report.choices.oneIn > 1 }}>{totalsOf(report)}</span>
        <span class="faint">{text.began(formatClock(report.startedAtMs).slice(0, 8))}</span>
      </p>
      <WalkStrip progress={report.progress} />
      {#each troubled.slice(0, MAX_TROUBLES) as { node, missedCount, unsizedCount, failure }, at (at)}
        <p class="warn" data-testid="sizes-trouble">
          <NodeTag {node} />
          {missedCount > 0 ? text.missed(formatCount(missedCount)) : ''}
          {unsizedCount > 0 ? text.unsized(formatCount(unsizedCount)) : ''}
          <span class="faint">{i18n.messages.render(failure ?? '')}</span>
        </p>
      {/each}
      {#if troubled.length > MAX_TROUBLES}<p class="warn">{text.moreNodes(troubled.length - MAX_TROUBLES)}</p>{/if}
    </div>
    {@render tables(report)}
    {@render extra?.()}
  {:else}
    {@render extra?.()}
    <div>{@render empty()}</div>
  {/if}
</JobPage>

<style>
  .filter {
    flex: 1 1 620px;
  }

  .warn {
    color: var(--warn);
  }

  .faint {
    color: var(--ink-faint);
  }
</style>
