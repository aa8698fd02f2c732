<script lang="ts">
  import { tick } from 'svelte'
  import { formatBytes } from '../../../src-main/shared/format.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import JobProgress from '../../ui/JobProgress.svelte'
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { marksByNode } from '../doctor/findings.ts'
  import { EVIDENCE_PAGES, getEvidence } from './evidence.svelte.ts'
  import FindingsPage from './FindingsPage.svelte'
  import InputPage from './InputPage.svelte'
  import { totalBytes } from './inputs.ts'
  import LogTimeline from './LogTimeline.svelte'
  import TopologyPage from './TopologyPage.svelte'
  import Unconnected from './Unconnected.svelte'
  import WhatIf from './WhatIf.svelte'

  const evidence = getEvidence()
  const layout = getLayout()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.evidence)
  const { page, report, reading, failure } = $derived(evidence)
  /** A text field takes seconds to lay out more. */
  const MAX_DRAFT_CHARS = 200_000
  let view: HTMLElement

  $effect(() => {
    layout.isSpread = true
    return () => (layout.isSpread = false)
  })

  // The button that had the focus leaves with its page.
  $effect(() => {
    const selector = `[data-testid=evidence-page-${page}]`
    void tick().then(
      () => document.activeElement === document.body && view?.querySelector<HTMLElement>(selector)?.focus(),
    )
  })

  function paste(event: ClipboardEvent) {
    const pasted = event.clipboardData?.getData('text/plain') ?? ''
    const field =
      event.target instanceof Element ? event.target.closest('input:not([type=file]), textarea, dialog') : null
    const isTooLong = field?.matches('[name=evidence]') === true && pasted.length > MAX_DRAFT_CHARS
    if (pasted === '' || (field !== null && !isTooLong)) return
    event.preventDefault()
    void evidence.addText(pasted)
  }
</script>

<svelte:window onpaste={paste} />

<div class="full-column" data-testid="evidence" bind:this={view}>
  <PageSwitch
    label={text.pagesLabel}
    pages={EVIDENCE_PAGES}
    names={text.pages}
    selected={page}
    testId="evidence-page"
    onselect={(chosen) => (evidence.page = chosen)}
  >
    {#snippet note()}
      {#if reading !== undefined}
        {const sizeBytes = $derived(totalBytes(reading))}
        <div class="note flex-row" data-testid="evidence-progress">
          <JobProgress label={text.reading} share={evidence.sentBytes / (sizeBytes || 1)} grows />
          <span class="text-note">{formatBytes(evidence.sentBytes)} / {formatBytes(sizeBytes)}</span>
          <button type="button" class="button" onclick={() => evidence.cancel()}>{i18n.messages.app.cancel}</button>
        </div>
      {/if}
      {#if failure !== undefined}<div class="note"><Failure {failure} testId="evidence-failure" /></div>{/if}
    {/snippet}
    {#if page === 'input'}
      <div class="sheet"><InputPage /></div>
    {:else if report?.topology !== undefined && (page === 'topology' || (page === 'views' && report.views))}
      {#key report}
        <Unconnected marks={marksByNode(report.diagnosis)}>
          <TopologyPage
            topology={report.topology}
            diagnosis={report.diagnosis}
            views={page === 'views' ? report.views : undefined}
          />
        </Unconnected>
      {/key}
    {:else if report !== undefined && page === 'findings'}
      <div class="sheet"><FindingsPage {report} /></div>
    {:else if report?.timeline.entries.length && page === 'timeline'}
      <div class="sheet">
        {#key report}<LogTimeline timeline={report.timeline} />{/key}
      </div>
    {:else if report?.whatIf.nodes.length && page === 'whatIf'}
      <div class="sheet stack-4">
        <h2>{i18n.messages.whatIf.title}</h2>
        <WhatIf table={report.whatIf} places={evidence.places} onplace={(places) => void evidence.place(places)} />
      </div>
    {:else}
      <EmptyState icon="search" title={text.nothingYet} hint={text.needs[page]} />
    {/if}
  </PageSwitch>
</div>

<style>
  .note,
  .sheet {
    padding: var(--space-3) max(var(--space-5), 50% - 516px) 0;
  }

  .sheet {
    position: relative;
    max-height: 100%;
    padding-block: var(--space-5);
    overflow: auto;
  }

  .sheet :global(h2) {
    font-size: var(--text-title);
  }
</style>
