<script lang="ts">
  import type { OutputMode, Target, TerminalState } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import JobProgress from '../../ui/JobProgress.svelte'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { fractionDone, modeLine, targetLine } from './terminal-activity.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getTerminalInsights } from './terminal-insights.svelte.ts'
  import { getTerminals } from './terminals.svelte.ts'

  const { terminalId, doing, isCluster }: { terminalId: string; doing: TerminalState; isCluster: boolean } = $props()
  const terminalInsights = getTerminalInsights()
  const i18n = getLanguage()
  const terminals = getTerminals()
  const insights = terminalInsights
  const text = $derived(i18n.messages.terminalTools)
  const TARGETS: readonly Target[] = ['node', 'masters', 'replicas', 'all']
  const MODES: readonly OutputMode[] = ['standard', 'table', 'json', 'raw', 'csv', 'quoted-json']
  const words = $derived(
    (
      {
        stream: text.streaming,
        command: text.waiting,
        several: text.waiting,
        trib: text.operation,
        tool: text.tool,
        question: text.question,
      } as Record<string, string>
    )[doing.activity],
  )

  function chooseTarget(event: Event & { currentTarget: HTMLSelectElement }) {
    void insights.chooseTarget(terminalId, event.currentTarget.value as Target)
    terminals.focus()
  }

  function chooseMode(event: Event & { currentTarget: HTMLSelectElement }) {
    void insights.chooseMode(terminalId, event.currentTarget.value as OutputMode)
    terminals.focus()
  }

  function stop() {
    void insights.stop(terminalId)
    terminals.focus()
  }
</script>

<div class="tools">
  {#if doing.activity !== 'idle'}
    <div
      class={['running', { late: doing.activity === 'command' || doing.activity === 'several' }]}
      role="status"
      data-testid="terminal-activity"
    >
      {#if doing.progress}
        {const { slotsDone, slotCount, keysDone, keyCount, keysPerSecond, leftMs } = $derived(doing.progress)}
        <JobProgress label={text.operation} share={fractionDone(doing.progress)} widthPx={96} />
        <span
          class="figures"
          title={text.progress(
            formatCount(slotsDone),
            formatCount(slotCount),
            formatCount(keysDone),
            formatCount(keyCount),
          )}
        >
          {Math.floor(fractionDone(doing.progress) * 100)}%<span class="speed">
            {text.speed(formatCount(keysPerSecond))}{#if leftMs !== undefined}, {text.left(formatDuration(leftMs))}{/if}
          </span>
        </span>
      {:else}
        <span class="dot" aria-hidden="true"></span><span class="words">{words}</span>
      {/if}
      <button type="button" class="button stop" data-testid="terminal-stop" title={text.stopHint} onclick={stop}>
        <Icon name="stop" size={12} />{text.stop}
      </button>
    </div>
  {/if}
  <label class={{ set: doing.target !== 'node' }}>
    <span class="visually-hidden">{text.target}</span>
    <select
      data-testid="terminal-target"
      value={doing.target}
      disabled={!isCluster}
      title={isCluster ? text.same(text.target, targetLine(doing.target)) : i18n.messages.withoutCluster.nothingToAsk}
      onchange={chooseTarget}
    >
      {#each TARGETS as target (target)}<option value={target}>{text.targets[target]}</option>{/each}
    </select>
  </label>
  <label>
    <span class="visually-hidden">{text.mode}</span>
    <select
      data-testid="terminal-mode"
      value={doing.mode}
      title={text.same(text.mode, modeLine(doing.mode))}
      onchange={chooseMode}
    >
      {#each MODES as mode (mode)}<option value={mode}>{text.modes[mode]}</option>{/each}
    </select>
  </label>
</div>

<style>
  .tools,
  .running {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
  }

  .running {
    padding-right: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  /* Appears with a delay, because most commands finish before anyone could read it. */
  .late {
    animation: appear 0s 400ms both;
  }

  @keyframes appear {
    from {
      visibility: hidden;
    }
  }

  .dot {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--accent);
  }

  .figures {
    font-variant-numeric: tabular-nums;
  }

  .speed {
    margin-left: var(--space-2);
    color: var(--ink-faint);
  }

  .stop {
    min-height: 24px;
    padding: 0 8px;
    font-size: var(--text-small);
  }

  select {
    height: 26px;
    padding: 0 4px;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: var(--surface);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
    cursor: pointer;
  }

  select:hover {
    border-color: var(--line-strong);
    color: var(--ink);
  }

  .set select {
    border-color: var(--warn);
    background: var(--warn-soft);
    color: var(--warn);
  }

  @container (width < 760px) {
    .speed,
    .words {
      display: none;
    }
  }
</style>
