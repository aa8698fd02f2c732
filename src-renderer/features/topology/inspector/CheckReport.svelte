<script lang="ts">
  import type { TribReport } from '../../../../src-main/contract/model.ts'
  import { formatClock } from '../../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  interface Props {
    report: TribReport
    atMs: number
    /** Whether the cluster has changed since the check. */
    outdated: boolean
  }
  const { report, atMs, outdated }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.advice)
  const words = $derived(i18n.messages.inspector)
  const isClean = $derived(report.findings.length === 0 && report.moved.length === 0 && report.astray.length === 0)
</script>

<div class={['report stack-2', { clean: isClean && !outdated, outdated }]} role="status" data-testid="trib-report">
  <p class="text-small">
    {text.checkedAt(formatClock(atMs).slice(0, 8))}{outdated ? ' · ' : ''}{#if outdated}<strong>
        {text.outdated}
      </strong>{/if}
  </p>
  {#if report.moved.length > 0}
    <section class="stack-2" data-testid="moved-nodes">
      <strong>{text.moved(report.moved.length)}</strong>
      <p>{text.movedWhy}</p>
      <ul>
        {#each report.moved as { nodeId, actual, listed } (nodeId)}<li>
            {text.movedFrom(displayAddress(actual), displayAddress(listed))}
          </li>{/each}
      </ul>
      <p>{text.useRepair}</p>
    </section>
  {/if}
  {#if isClean}
    <p>{words.checkClean}</p>
  {:else if report.findings.length > 0}
    <strong>{words.findings(report.findings.length)}</strong>
    <ul>
      {#each report.findings as finding, index (index)}<li>{i18n.messages.render(finding.sentence)}</li>{/each}
    </ul>
  {/if}
  {#if report.astray.length > 0}
    <p><strong>{text.astray(report.astray.map(displayAddress).join(', '))}</strong> {text.astrayHint}</p>
  {/if}
</div>

<style>
  .report {
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }

  .clean {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .outdated {
    background: var(--surface-hover);
    color: var(--ink-soft);
  }

  ul {
    display: grid;
    gap: var(--space-1);
    padding-left: var(--space-4);
    list-style: disc;
  }
</style>
