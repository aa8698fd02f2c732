<script lang="ts">
  import type { Run } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  /** Names the engine of a run in a table, and leads to its report. */
  const { run, shown }: { run: Run; shown: Run | undefined } = $props()
  const app = getApp()
</script>

<button
  type="button"
  title={app.messages.drills.run.show}
  aria-current={run.runId === shown?.runId}
  data-testid="run-show"
  onclick={() => app.drills.show(run)}
>
  {app.messages.start.engines[run.settings.engine]}
</button>

<style>
  button {
    padding: 2px 0;
    border: 0;
    background: none;
    color: var(--accent-strong);
    text-decoration: underline;
    white-space: nowrap;
    cursor: pointer;
  }
</style>
