<script lang="ts">
  import Failure from '../../ui/Failure.svelte'
  import FindingCard from '../../ui/FindingCard.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import { getConnections } from '../connect/connections.svelte.ts'
  import LabSheet from '../lab/LabSheet.svelte'
  import ExportOptions from './ExportOptions.svelte'
  import FilePreview from './FilePreview.svelte'
  import { getDeploy } from './deploy.svelte.ts'

  const deploy = getDeploy()
  const i18n = getLanguage()
  const connections = getConnections()
  const form = deploy.form
  const text = $derived(i18n.messages.deploy.export)
  const cluster = $derived(connections.selected?.kind === 'cluster' ? connections.selected : undefined)
  const connectionId = $derived(cluster?.connectionId)
  const choices = $derived(deploy.choices(connectionId))
  const usualFolder = $derived(`~/${form.name.trim()}-${form.format}`)
  const warnings = $derived(
    deploy.preview?.ok === true ? deploy.preview.value.flatMap((file) => file.warnings ?? []) : [],
  )
  const FORMATS = {
    compose: 'Compose',
    'redis-conf': 'redis.conf',
    systemd: 'systemd',
    kubernetes: 'Kubernetes',
  } as const
  const PAUSE_MS = 150

  $effect(() => {
    const asked = choices
    const timer = setTimeout(() => void deploy.showPreview(asked), PAUSE_MS)
    return () => clearTimeout(timer)
  })

  function save(event: SubmitEvent) {
    event.preventDefault()
    void deploy.save(choices, form.folder.trim() || usualFolder)
  }
</script>

<LabSheet heading={text.heading} lead={text.lead} isAnnounced={false}>
  {#snippet ask()}
    <form class="form-stack" onsubmit={save}>
      <div class="segmented" role="group" aria-label={text.format}>
        {#each Object.keys(FORMATS) as (keyof typeof FORMATS)[] as format (format)}<button
            type="button"
            data-testid="deploy-format-{format}"
            aria-pressed={form.format === format}
            onclick={() => (form.format = format)}
          >
            {FORMATS[format]}
          </button>{/each}
      </div>
      {#if cluster !== undefined}
        <label class="field">
          <span>{text.source}</span>
          <select class="input" data-testid="deploy-source" bind:value={form.isPlanned}>
            <option value={false}>{cluster.name}</option><option value={true}>{text.planned}</option>
          </select>
        </label>
      {/if}
      {#if 'primaries' in choices.source}
        <div class="form-row">
          <NumberField
            label={text.primaries}
            value={form.primaries}
            least={1}
            most={500}
            testId="deploy-primaries"
            onchoose={(count) => (form.primaries = count!)}
          />
          <NumberField
            label={text.replicas}
            value={form.replicas}
            least={0}
            most={8}
            testId="deploy-replicas"
            onchoose={(count) => (form.replicas = count!)}
          />
        </div>
      {/if}
      {#if form.format !== 'kubernetes'}
        <div class="form-row">
          <NumberField
            label={text.firstPort}
            value={form.firstPort}
            least={1}
            most={55535}
            testId="deploy-port"
            onchoose={(port) => (form.firstPort = port!)}
          />
          <label class="field">
            <span>{text.host}</span><input
              class="input"
              data-testid="deploy-host"
              maxlength="4096"
              title={text.hostHint}
              spellcheck="false"
              placeholder={form.format === 'compose' ? '172.30.0.1' : '127.0.0.1'}
              bind:value={form.host}
            />
          </label>
        </div>
      {/if}
      {#if form.format === 'systemd' || form.format === 'kubernetes' || (form.format === 'compose' && form.host.includes(','))}
        <label class="field">
          <span>{text.name}</span><input
            class="input"
            data-testid="deploy-name"
            maxlength="64"
            spellcheck="false"
            bind:value={form.name}
          />
        </label>
      {/if}
      <ExportOptions />
      <div class="save">
        <label class="field">
          <span>{text.folder}</span><input
            class="input"
            data-testid="deploy-folder"
            maxlength="4096"
            spellcheck="false"
            placeholder={usualFolder}
            bind:value={form.folder}
          />
        </label>
        <button type="submit" class="button primary" data-testid="deploy-save" disabled={deploy.preview?.ok !== true}>
          {text.save}
        </button>
      </div>
    </form>
  {/snippet}
  <div role="status" class="status">
    {#if deploy.saved?.ok === true}<FindingCard tone="ok" code="saved">
        <strong>{text.saved(deploy.saved.value.fileCount, deploy.saved.value.folder)}</strong>
      </FindingCard>{/if}
  </div>
  {#if deploy.saved?.ok === false}<Failure failure={deploy.saved} testId="deploy-failure" />{/if}
  {#if warnings.length > 0}
    <FindingCard tone="warn" code="export-warnings">
      {#each warnings as warning (warning.code)}<p>{text.warning(warning)}</p>{/each}
    </FindingCard>
  {/if}
  {#if deploy.preview?.ok === true}<FilePreview
      files={deploy.preview.value}
    />{:else if deploy.preview !== undefined}<Failure failure={deploy.preview} testId="deploy-failure" />{/if}
</LabSheet>

<style>
  .segmented button {
    flex: 1;
    padding: 0 6px;
  }

  .form-row {
    align-items: start;
  }

  .save {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: var(--space-3);
    align-items: end;
  }

  .save button {
    min-height: 32px;
  }

  .status {
    display: contents;
  }
</style>
