<script lang="ts">
  import { untrack } from 'svelte'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { MAX_PLANNED_SHARDS } from '../../../../src-main/shared/rdb-tables.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import JobPage from '../JobPage.svelte'
  import StartButton from '../StartButton.svelte'
  import DepthSelect from './DepthSelect.svelte'
  import OriginSelect from './OriginSelect.svelte'
  import RdbTables from './RdbTables.svelte'

  const app = getApp()
  const { rdbFiles } = app
  const text = $derived(app.messages.sizes.rdb)
  const survey = $derived(rdbFiles.survey.value)
  const isRunning = $derived(survey?.state === 'running')

  $effect(() => untrack(() => rdbFiles.watch()))
</script>

{#snippet empty()}<EmptyState icon="chart" title={text.empty} hint={text.emptyHint} />{/snippet}

<JobPage
  onsubmit={() => void (isRunning ? rdbFiles.stop() : rdbFiles.start(app.sizes.depth))}
  empty={survey === undefined ? empty : undefined}
>
  {#snippet fields()}
    <OriginSelect />
    <input
      class="input mono path"
      data-testid="rdb-path"
      aria-label={text.path}
      placeholder={text.path}
      maxlength="4096"
      autocomplete="off"
      spellcheck="false"
      bind:value={rdbFiles.path}
    />
    <label class="flex-row no-wrap">
      {text.shardCount}
      <input
        class="input count"
        type="number"
        data-testid="rdb-shard-count"
        min="1"
        max={MAX_PLANNED_SHARDS}
        required
        bind:value={rdbFiles.shardCount}
      />
    </label>
    <DepthSelect />
    <StartButton label={app.messages.sizes.start} {isRunning} isValid={rdbFiles.path.trim() !== ''} testId="rdb" />
  {/snippet}
  {#if survey !== undefined}
    {const { state, report, failure, doneShare, choices } = $derived(survey)}
    <div class="stack-1 wrap-anywhere">
      <p role="status" data-testid="rdb-summary" data-state={state} class={{ 'text-bad': state === 'failed' }}>
        <strong>{text.states[state]}</strong>
        {#if failure !== undefined}{app.messages.render(failure)}{/if}
        {#if report !== undefined}{text.totals(formatCount(report.keyCount), formatBytes(report.sizeBytes))}{/if}
      </p>
      {#if isRunning}<JobProgress label={text.states.running} share={doneShare} />{/if}
      {#each report?.files ?? [] as { path, sizeBytes, server, madeAtMs }, at (at)}
        <p class="text-soft text-small">
          <code><bdi>{path}</bdi></code> ·
          {[formatBytes(sizeBytes), server, madeAtMs && new Date(madeAtMs).toLocaleString('sv')]
            .filter(Boolean)
            .join(' · ')}
        </p>
      {/each}
      {#each report?.remarks ?? [] as remark, at (at)}<p class="text-warn">{app.messages.render(remark)}</p>{/each}
    </div>
    {#if report !== undefined && report.keyCount > 0}<RdbTables {report} separator={choices.separator} />{/if}
  {/if}
</JobPage>

<style>
  .path {
    flex: 1 1 140px;
    min-width: 0;
  }

  .count {
    width: 72px;
  }
</style>
