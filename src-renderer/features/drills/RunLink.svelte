<script lang="ts">
  import type { Run } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getDrills } from './drills.svelte.ts'

  /** Names the engine of a run in a table, and leads to its report. */
  const { run, shown }: { run: Run; shown: Run | undefined } = $props()
  const i18n = getLanguage()
  const drills = getDrills()
</script>

<button
  type="button"
  title={i18n.messages.drills.run.show}
  aria-current={run.runId === shown?.runId}
  data-testid="run-show"
  onclick={() => drills.show(run)}
>
  {i18n.messages.start.engines[run.settings.engine]}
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
