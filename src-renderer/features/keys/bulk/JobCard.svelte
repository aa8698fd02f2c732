<script lang="ts">
  import type { JobReport } from '../../../../src-main/contract/bulk.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import { saveTextFile } from '../../../ui/save-text-file.ts'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import { formatBytes, formatClock, formatDuration, formatExactly } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { isRunning, getBulk } from './bulk.svelte.ts'
  import FilterWords from '../FilterWords.svelte'
  import WalkStrip from '../WalkStrip.svelte'
  import ExportDownload from './ExportDownload.svelte'
  import JobProblems from './JobProblems.svelte'
  import JobTally from './JobTally.svelte'
  import RemarkList from './RemarkList.svelte'

  /** `isElsewhere`: it ran on another connection than the one that is shown. */
  const { job, isElsewhere }: { job: JobReport; isElsewhere: boolean } = $props()
  const bulk = getBulk()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.bulk)
  const id = $props.id()
  const { order, saved } = $derived(job)
  const started = $derived(formatClock(job.startedAtMs).slice(0, 8))
  const { sourceName } = $derived(i18n.messages.keys.keyspace)
  const details = $derived(
    [
      sourceName(job.connectionName, job.keyspace.db, job.keyspace.group),
      order.kind === 'expire' &&
        (order.seconds === undefined ? text.expiresNever : text.expiresIn(formatExactly(order.seconds * 1000))),
      order.kind === 'copy' &&
        text.copiedTo(sourceName(job.targetName ?? '', job.targetKeyspace?.db ?? 0, job.targetKeyspace?.group)),
      'replaces' in order && order.replaces && text.replacing,
      started,
      job.endedAtMs !== undefined && formatDuration(job.endedAtMs - job.startedAtMs),
    ].filter((words) => words !== false),
  )

  async function saveReport() {
    const report = await bulk.reportOf(job)
    if (report !== undefined)
      saveTextFile(`${order.kind}-report-${started.replaceAll(':', '')}.csv`, report, 'text/csv')
  }
</script>

<article aria-labelledby={id} data-testid="bulk-job" data-state={job.state} data-kind={order.kind}>
  <header>
    <div class="what">
      <div class="title">
        <h3 class="text-large" {id}>{text.titles[order.kind]}</h3>
        <span class="state {job.state}" role="status" data-testid="bulk-state">{text.states[job.state]}</span>
      </div>
      <p class="text-note wrap-anywhere">
        {#if order.kind === 'import'}<code><bdi>{order.fileName}</bdi></code>{:else}<FilterWords
            filter={order.filter}
          />{/if}
        {#if order.kind === 'copy' && order.oldPrefix !== order.newPrefix}· <code>
            <bdi>{order.oldPrefix}</bdi>… → <bdi>{order.newPrefix}</bdi>…
          </code>{/if}
        · {details.join(' · ')}
      </p>
    </div>
    {#if isRunning(job)}
      <button
        type="button"
        class="button"
        data-testid="bulk-stop"
        disabled={job.state === 'stopping'}
        onclick={() => bulk.stop(job)}
      >
        <Icon name="stop" size={14} />{text.stop}
      </button>
    {:else}
      {#if !isElsewhere && bulk.canRepeat(job)}<button
          type="button"
          class="button"
          data-testid="bulk-again"
          onclick={() => bulk.proposeAgain(job)}
        >
          {text.again}
        </button>{/if}
      <button type="button" class="button" data-testid="bulk-save-report" onclick={saveReport}>
        {text.saveReport}
      </button>
      <button
        type="button"
        class="icon-button"
        data-testid="bulk-forget"
        aria-label={text.forget}
        title={text.forget}
        onclick={() => bulk.forget(job)}
      >
        <Icon name="close" size={14} />
      </button>
    {/if}
  </header>
  {#if isRunning(job)}
    <JobProgress label={text.progress} share={job.doneShare} />
    {#if job.walk !== undefined}<WalkStrip progress={job.walk} />{/if}
  {/if}
  {#if job.remarks.length > 0 || job.state === 'stopped'}
    <RemarkList
      remarks={job.state === 'stopped' ? [...job.remarks, { text: text.stoppedHint, isGap: false }] : job.remarks}
      testId="bulk-remarks"
    />
  {/if}
  <JobTally {job} />
  {#if saved !== undefined}
    <p class="saved text-note wrap-anywhere">
      {text.savedAs(formatBytes(saved.sizeBytes))} <code data-testid="bulk-saved">{saved.path}</code><CopyButton
        text={() => saved.path}
        label={i18n.messages.app.copy}
      />
      {#if !isRunning(job)}<ExportDownload jobId={job.jobId} {saved} />{/if}
    </p>
  {/if}
  {#if job.listedCount > 0}<JobProblems {job} />{/if}
</article>

<style>
  article {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
  }

  header,
  .title,
  .saved {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .what {
    flex: 1;
    min-width: 0;
  }

  .state {
    padding: 1px var(--space-2);
    border-radius: 10px;
    background: var(--redirect-soft);
    color: var(--redirect);
    font-size: var(--text-small);
    font-weight: 600;
  }

  .complete {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .incomplete {
    background: var(--bad-soft);
    color: var(--bad);
  }

  .stopped {
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>
