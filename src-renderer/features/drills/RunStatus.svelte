<script lang="ts">
  import type { Run } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../ui/FindingCard.svelte'
  import Icon from '../../ui/Icon.svelte'
  import JobProgress from '../../ui/JobProgress.svelte'
  import { isGoing, progressOf } from './runs.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { connectionOf, showSandbox } from './show-sandbox.ts'

  const { run, title }: { run: Run; title: string } = $props()
  const app = getApp()
  const text = $derived(app.messages.drills.run)
  const share = $derived(progressOf(run))
</script>

<header>
  <h3>{title}<span>{app.messages.start.engines[run.settings.engine]}</span></h3>
  <div class="tools">
    {#if isGoing(run)}
      <JobProgress label={text.status[run.status]} {share} widthPx={96} />
    {/if}
    <span role="status" data-testid="run-status">{text.status[run.status]}</span>
    {#if connectionOf(run, app) !== undefined}<button
        type="button"
        class="button quiet"
        data-testid="run-watch"
        onclick={() => showSandbox(run, app)}
      >
        <Icon name="topology" size={14} />{text.watch}
      </button>{/if}
    {#if isGoing(run) || run.sandboxId !== undefined}
      <button
        type="button"
        class={['button', { quiet: !isGoing(run) }]}
        data-testid="run-end"
        onclick={() => void app.drills.end(run)}
      >
        <Icon name="stop" size={14} />{isGoing(run) ? app.messages.app.cancel : text.stop}
      </button>
    {/if}
  </div>
</header>
{#if run.status === 'failed'}<FindingCard tone="bad" code="run-failed">
    <strong>{app.messages.render(run.reason ?? '')}</strong>
  </FindingCard>{/if}

<style>
  header,
  .tools {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
    align-items: center;
    justify-content: space-between;
    min-height: 30px;
  }

  h3 {
    min-width: 0;
    font-size: var(--text-large);
    overflow-wrap: anywhere;
  }

  span {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
  }

  h3 span {
    display: inline-block;
    margin-left: var(--space-2);
  }
</style>
