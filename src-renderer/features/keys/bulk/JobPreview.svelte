<script lang="ts">
  import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import FilterWords from '../FilterWords.svelte'
  import WalkStrip from '../WalkStrip.svelte'
  import RemarkList from './RemarkList.svelte'
  import { getBulk } from './bulk.svelte.ts'
  import JobProgress from '../../../ui/JobProgress.svelte'

  const { order }: { order: BulkOrder } = $props()
  const i18n = getLanguage()
  const bulk = getBulk()
  const text = $derived(i18n.messages.bulk)
  const { preview, sentShare, failure } = $derived(bulk)
  const file = $derived(preview?.file)
  const count = $derived.by(() => {
    if (sentShare !== undefined) return text.sending
    if (file?.refusal !== undefined || (preview === undefined && failure !== undefined)) return ''
    if (preview?.isOver !== true) return text.counting(formatCount(preview?.keyCount ?? 0))
    return (preview.walk?.isComplete === false ? text.atLeast : text.counted)(formatCount(preview.keyCount))
  })
  /** Sending the file is the first half, and checking it the second. */
  const fileShare = $derived(
    sentShare === undefined
      ? preview?.isOver === false && file !== undefined
        ? 1 + file.doneShare
        : undefined
      : sentShare,
  )
</script>

<div class="preview" data-testid="bulk-preview" data-over={preview?.isOver === true}>
  <div class="head">
    {#if order.kind === 'import'}<code><bdi>{order.fileName}</bdi></code>{:else}<FilterWords
        filter={order.filter}
      />{/if}
    <strong data-testid="bulk-count" aria-live={preview?.isOver ? 'polite' : 'off'}>{count}</strong>
  </div>
  {#if preview?.walk !== undefined}<WalkStrip progress={preview.walk} />{/if}
  {#if fileShare !== undefined}<JobProgress label={text.progress} share={fileShare / 2} />{/if}
  {#if file?.refusal === undefined}
    <ul class="names" aria-label={text.someNames} data-testid="bulk-names">
      {#each preview?.names ?? [] as name (name)}<li class="truncate" title={name}><bdi>{name}</bdi></li>{/each}
    </ul>
  {/if}
  {#if file?.columns !== undefined && file.refusal === undefined}
    <dl data-testid="bulk-columns">
      <dt class="text-soft">{text.usedColumns}</dt>
      <dd>
        {#each file.columns.used as name, at (at)}<code><bdi>{name}</bdi></code>{/each}
      </dd>
      <dt class="text-soft">{text.ignoredColumns}</dt>
      <dd>
        {#each file.columns.ignored as name, at (at)}<code><bdi>{name}</bdi></code>{:else}{text.noColumns}{/each}
      </dd>
    </dl>
  {/if}
  {#if order.kind !== 'import' && preview?.isOver === false}<p class="hint text-note">{text.needNotWait}</p>{/if}
  <div role="status" class="troubles" data-testid="bulk-file-troubles">
    {#if file?.refusal !== undefined}
      <p class="problem">{i18n.messages.render(file.refusal)}</p>
    {:else if file !== undefined}
      {#if file.flaw !== undefined}<p class="problem">{i18n.messages.render(file.flaw)}</p>{/if}
      {#if file.badCount > 0}<p class="problem">{text.badLines(formatCount(file.badCount))}</p>{/if}
      {#each file.firstBad as { line, reason }, at (at)}<p class="hint text-note">
          {text.line(formatCount(line))} · {i18n.messages.render(reason)}
        </p>{/each}
      {#if file.remarks.length > 0}<RemarkList remarks={file.remarks} testId="bulk-file-remarks" />{/if}
    {/if}
  </div>
</div>

<style>
  .preview {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-3) var(--space-1);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
  }

  .head {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }

  strong {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  /* Its room is kept from the start, so that the buttons don't move under the pointer. */
  .names {
    display: grid;
    grid-template: repeat(3, 1.5em) / repeat(2, minmax(0, 1fr));
    gap: 0 var(--space-4);
    color: var(--ink-soft);
    font-family: var(--mono);
    font-size: var(--text-small);
  }

  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--space-3);
    margin: 0;
    font-size: var(--text-small);
  }

  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
    margin: 0;
    overflow-wrap: anywhere;
  }

  .troubles:has(:global(p, li)) {
    display: grid;
    gap: var(--space-1);
    overflow-wrap: anywhere;
    padding-bottom: var(--space-2);
  }
</style>
