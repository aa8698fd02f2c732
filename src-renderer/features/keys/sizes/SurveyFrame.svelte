<script lang="ts">
  import { type Snippet, untrack } from 'svelte'
  import type { ConnectionInfo, KeyFilter } from '../../../../src-main/contract/model.ts'
  import type { SizeReport } from '../../../../src-main/contract/sizes.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatClock, formatCount } from '../../../../src-main/shared/format.ts'
  import { getSettings } from '../../../app/settings/settings.svelte.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getConnections } from '../../connect/connections.svelte.ts'
  import FilterFields from '../FilterFields.svelte'
  import KeyspaceMenu from '../KeyspaceMenu.svelte'
  import WalkStrip from '../WalkStrip.svelte'
  import { getSizes } from './sizes.svelte.ts'

  /** `hasMenu`: the page around it has no menu of databases. */
  const {
    connection,
    hasMenu = false,
    children,
  }: { connection: ConnectionInfo; hasMenu?: boolean; children: Snippet<[SizeReport]> } = $props()
  const SAMPLES = [1, 10, 100, 1000]
  const PARTS = ['a', 'b', 'c']
  const MAX_TROUBLES = 6
  const sizes = getSizes()
  const i18n = getLanguage()
  const connections = getConnections()
  const settings = getSettings()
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

  function submit(event: SubmitEvent) {
    event.preventDefault()
    void (isRunning ? sizes.stop(connectionId) : sizes.start(connectionId))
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

<div class="survey">
  <form onsubmit={submit}>
    {#if hasMenu}<KeyspaceMenu {connection} />{/if}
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
      {#each SAMPLES as each (each)}<option value={each}>{text.oneIn(formatCount(each))}</option>{/each}
    </select>
    <select class="input" data-testid="sizes-depth" aria-label={text.depth} title={text.depth} bind:value={sizes.depth}>
      {#each PARTS.keys() as at (at)}<option value={at + 1}>
          {text.parts([...PARTS.slice(0, at + 1), ''].join(settings.separator))}
        </option>{/each}
    </select>
    <button
      type="submit"
      class="button"
      class:primary={!isRunning}
      data-testid={isRunning ? 'sizes-stop' : 'sizes-start'}
      disabled={!isRunning && !isValid}
    >
      <Icon name={isRunning ? 'stop' : 'play'} />{isRunning
        ? text.stop
        : report === undefined
          ? text.start
          : text.again}
    </button>
  </form>
  {#if report === undefined}
    <EmptyState icon="chart" title={text.empty} hint={text.emptyHint} />
  {:else}
    <div class="scroll">
      <div class="stack-1 wrap-anywhere">
        <p data-testid="sizes-summary" data-state={report.state}>
          <strong role="status" class:warn={!isRunning && !isWhole}>
            {report.state === 'done' && !isWhole ? text.incomplete : text.states[report.state]}
          </strong>
          <span class:warn={report.choices.oneIn > 1}>{totalsOf(report)}</span>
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
      {@render children(report)}
    </div>
  {/if}
</div>

<style>
  .survey {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  .filter {
    flex: 1 1 540px;
  }

  select {
    width: auto;
  }

  .button {
    min-height: 32px;
  }

  .scroll {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4) var(--space-4);
    overflow-y: auto;
  }

  .warn {
    color: var(--warn);
  }

  .faint {
    color: var(--ink-faint);
  }
</style>
