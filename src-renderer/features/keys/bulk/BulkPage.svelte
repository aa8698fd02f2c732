<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import FileButton from '../../../ui/FileButton.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getConnections } from '../../connect/connections.svelte.ts'
  import FilterFields from '../FilterFields.svelte'
  import JobCard from './JobCard.svelte'
  import { getBulk } from './bulk.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const KINDS = ['export', 'copy', 'expire', 'delete'] as const
  const bulk = getBulk()
  const i18n = getLanguage()
  const connections = getConnections()
  const text = $derived(i18n.messages.bulk)
  const { connectionId, readOnly } = $derived(connection)
  const isCluster = $derived(connection.kind === 'cluster')
  let isValid = $state(true)
  /** The reports of a connection that was closed have no other place. */
  const jobs = $derived(
    bulk.jobs.filter(
      (job) =>
        job.connectionId === connectionId || !connections.list.some((open) => open.connectionId === job.connectionId),
    ),
  )

  $effect(() => {
    bulk.shownId = connectionId
    return () => (bulk.shownId = undefined)
  })
</script>

<div class="scroll">
  <div class="column">
    <section class="new" aria-label={text.which}>
      <h2 class="eyebrow">{text.which}</h2>
      <FilterFields
        filter={bulk.filter}
        {isCluster}
        testId="bulk-filter"
        onchange={(filter) => {
          isValid = filter !== undefined
          bulk.filter = filter ?? bulk.filter
        }}
      />
      <div class="buttons">
        {#each KINDS as kind (kind)}
          <button
            type="button"
            class="button"
            data-testid="bulk-{kind}"
            disabled={!isValid || (readOnly && (kind === 'delete' || kind === 'expire'))}
            onclick={() =>
              bulk.propose(kind, connectionId, isCluster ? bulk.filter : { ...bulk.filter, slots: undefined })}
          >
            {text.kinds[kind]}…
          </button>
        {/each}
        <span class="import">
          {#if readOnly}
            <button type="button" class="button" disabled>{text.importFile}</button>
          {:else}
            <FileButton
              label={text.importFile}
              testId="bulk-file"
              onchoose={([file]) => bulk.proposeImport(connectionId, file!)}
            />
          {/if}
        </span>
      </div>
      {#if readOnly}<p class="text-note">{text.readOnly}</p>{/if}
    </section>
    {#if jobs.length === 0}
      <div class="none"><EmptyState icon="list" title={text.none} hint={text.noneHint} /></div>
    {:else}
      <h2 class="eyebrow">{text.reports}</h2>
      {#each jobs as job (job.jobId)}<JobCard {job} isElsewhere={job.connectionId !== connectionId} />{/each}
    {/if}
  </div>
</div>

<style>
  .scroll {
    height: 100%;
    overflow: auto;
  }

  .column,
  .new {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .column {
    max-width: 980px;
    margin: 0 auto;
    padding: var(--space-4);
  }

  .new {
    gap: var(--space-2);
    margin-bottom: var(--space-2);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .import {
    margin-left: auto;
  }

  .none {
    padding-top: var(--space-7);
  }
</style>
