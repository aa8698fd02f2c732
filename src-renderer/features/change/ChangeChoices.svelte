<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import type { ChangePreview } from '../../../src-main/contract/trib.ts'
  import type { RefusedField } from '../../../src-main/contract/errors.ts'
  import { changeMap } from './change-map.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { type ChangeDraft, type WantedChange, getChanges } from './changes.svelte.ts'
  import BackupFields from './BackupFields.svelte'
  import CreateFields from './CreateFields.svelte'
  import ImportFields from './ImportFields.svelte'
  import MoveFields from './MoveFields.svelte'
  import NodeFields from './NodeFields.svelte'
  import NumberField from './NumberField.svelte'
  import PaceFields from './PaceFields.svelte'
  import { primaryChoices } from './primary-choices.ts'
  import RebalanceFields from './RebalanceFields.svelte'

  const { draft, preview, topology }: { draft: ChangeDraft; preview: ChangePreview | undefined; topology: Topology } =
    $props()
  const changes = getChanges()
  const i18n = getLanguage()
  const primaries = $derived(primaryChoices(topology))
  const refusal = $derived(changes.plan?.ok === false && !changes.isPlanning ? changes.plan : undefined)
  const holders = $derived(preview === undefined ? [] : changeMap(topology, preview).holders)

  function problemOf(field: RefusedField): string | undefined {
    return refusal?.about === field ? i18n.messages.render(refusal.message) : undefined
  }

  function choose(wanted: WantedChange) {
    changes.revise(wanted, draft.settings)
  }
</script>

<div class="choices" role="group" aria-label={i18n.messages.changes.choices} data-testid="change-choices">
  {#if draft.wanted.kind === 'reshard' || draft.wanted.kind === 'move-slots'}
    <MoveFields wanted={draft.wanted} {primaries} {problemOf} onchoose={choose} />
  {:else if draft.wanted.kind === 'rebalance'}
    <RebalanceFields wanted={draft.wanted} {primaries} {holders} {problemOf} onchoose={choose} />
  {:else if draft.wanted.kind === 'create'}
    <CreateFields wanted={draft.wanted} {problemOf} onchoose={choose} />
  {:else if draft.wanted.kind === 'import'}
    <ImportFields wanted={draft.wanted} problem={problemOf('source')} onchoose={choose} />
  {:else if draft.wanted.kind === 'backup' || draft.wanted.kind === 'restore'}
    <BackupFields wanted={draft.wanted} problem={problemOf('folder')} onchoose={choose} />
  {:else}
    <NodeFields wanted={draft.wanted} {primaries} {problemOf} onchoose={choose} />
  {/if}
  {#if (preview?.moves.length ?? 0) > 0 || refusal?.about === 'migration'}
    <PaceFields
      settings={draft.settings}
      hasBigKeys={(preview?.bigKeys.length ?? 0) > 0}
      problem={problemOf('migration')}
      onchoose={(settings) => changes.revise(draft.wanted, settings)}
    />
  {:else if preview?.keyCount !== undefined}
    {const { pace, noLimit } = $derived(i18n.messages.changes.fields)}
    <NumberField
      label={pace}
      value={draft.settings.keysPerSecond}
      least={1}
      most={100_000_000}
      placeholder={noLimit}
      testId="change-throttle"
      onchoose={(keysPerSecond) => changes.revise(draft.wanted, { ...draft.settings, keysPerSecond })}
    />
  {/if}
  {#if refusal?.about === 'eviction' || draft.settings.allowsEviction !== undefined}
    <div class="field">
      <label class="check">
        <input
          type="checkbox"
          data-testid="change-eviction"
          checked={draft.settings.allowsEviction === true}
          onchange={(event) =>
            changes.revise(draft.wanted, { ...draft.settings, allowsEviction: event.currentTarget.checked })}
        />
        <span>{i18n.messages.changes.fields.eviction}</span>
      </label>
      {#if refusal?.about === 'eviction'}<p class="problem" role="alert">{problemOf('eviction')}</p>{/if}
    </div>
  {/if}
</div>

<style>
  .choices {
    display: grid;
    gap: var(--space-3);
    align-content: start;
    min-width: 0;
  }

  .choices :global(fieldset) {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  .choices :global(legend) {
    margin-bottom: var(--space-1);
    padding: 0;
  }
</style>
