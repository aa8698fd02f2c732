<script lang="ts">
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import Failure from '../../../ui/Failure.svelte'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import type { CommandDraft } from './command-draft.svelte.ts'

  const { draft, ongoto }: { draft: CommandDraft; ongoto: (line: number) => void } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.commands)
  const { plan, report, failure } = $derived(draft)
  const sentCount = $derived(report === undefined ? 0 : report.counts.ok + report.counts.error + report.counts.unknown)
  const isClean = $derived(
    report !== undefined && report.counts.ok === report.commandCount && report.doubts.length === 0,
  )
  const summary = $derived.by(() => {
    if (report === undefined) return []
    const { counts, commandCount, nextLine, state } = report
    return [
      state === 'running' && draft.isBusy
        ? text.running(formatCount(counts.ok + counts.error), formatCount(commandCount))
        : text.answered(formatCount(counts.ok), formatCount(commandCount)),
      counts.error > 0 && text.failed(formatCount(counts.error)),
      counts.unknown > 0 && text.unknown(formatCount(counts.unknown)),
      counts.unknown > 0 && draft.mode === 'lua' && text.mayStillRun,
      state === 'ended' && sentCount < commandCount && text.notSent(formatCount(commandCount - sentCount)),
      state === 'ended' && nextLine !== undefined && text.stoppedBefore(nextLine),
      ...report.doubts.map((doubt) => i18n.messages.render(doubt)),
    ].filter((part) => part !== false)
  })
</script>

{#snippet lineLink(line: number)}<button type="button" class="line" onclick={() => ongoto(line)}>
    {text.line(line)}
  </button>{/snippet}

<!-- The keyboard can scroll only what takes the focus. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="results" role="region" aria-label={text.results} tabindex="0" data-testid="commands-results">
  {#if failure !== undefined}<Failure {failure} testId="commands-failure" />{/if}
  {#if draft.isCutOff}<p class="text-warn" role="alert">{text.cutOff}</p>{/if}
  {#if report !== undefined}
    {#if draft.isBusy}<JobProgress label={text.results} share={sentCount / report.commandCount} />{/if}
    <p
      role="status"
      class={['text-strong', { 'text-warn': report.state === 'ended' && !isClean }]}
      data-testid="commands-summary"
      data-state={report.state}
    >
      {summary.join(' ')}
    </p>
    {#each report.results as { line, command, node, outcome, reply }, at (at)}
      <div class="result" data-testid="commands-result" data-outcome={outcome}>
        <div class="flex-row text-small text-soft">
          {@render lineLink(line)}<code class="flex-fill truncate" title={command}>{command}</code>{#if node}<NodeTag
              {node}
            />{/if}
        </div>
        <div class={['mono reply', { 'text-bad': outcome !== 'ok' }]}>
          {#if outcome === 'unknown' || outcome === 'unsent'}{text.outcomes[outcome]}{i18n.messages.app
              .colon}{/if}{reply}
        </div>
      </div>
    {/each}
    {#if report.unlistedCount > 0}<p class="text-note">{text.unlisted(formatCount(report.unlistedCount))}</p>{/if}
  {:else if plan !== undefined && plan.problemCount > 0}
    <p class="text-strong text-bad" role="alert" data-testid="commands-summary">
      {text.problems(formatCount(plan.problemCount))}
    </p>
    {#each plan.problems as { line, problem }, at (at)}
      <p class="wrap-anywhere" data-testid="commands-problem">
        {@render lineLink(line)}
        {i18n.messages.render(problem)}
      </p>
    {/each}
  {:else if draft.isBusy}
    <JobProgress label={text.results} share={undefined} />
  {:else if failure === undefined}
    <EmptyState icon="terminal" title={text.empty} hint={text.hints[draft.mode]} />
  {/if}
</div>

<style>
  .results {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    padding: var(--space-3);
    overflow: auto;
    outline-offset: -2px;
    background: var(--surface);
  }

  .results > :global(*) {
    flex: none;
  }

  .result {
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
    content-visibility: auto;
    contain-intrinsic-block-size: auto 50px;
  }

  .line {
    flex: none;
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent-strong);
    cursor: pointer;
    outline-offset: -2px;
  }

  .reply {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
