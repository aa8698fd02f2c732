<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { WantedChange } from './changes.svelte.ts'
  import NumberField from './NumberField.svelte'
  import type { PrimaryChoice } from './primary-choices.ts'

  interface Props {
    wanted: WantedChange
    primaries: readonly PrimaryChoice[]
    problemOf: (field: 'replicas' | 'mode' | 'drain' | 'givesUpLost') => string | undefined
    onchoose: (wanted: WantedChange) => void
  }
  const { wanted, primaries, problemOf, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.fields)
  const MODES = ['plain', 'force', 'takeover'] as const
</script>

{#snippet complaint(words: string | undefined)}
  {#if words !== undefined}<span class="problem" role="alert" data-testid="change-problem">{words}</span>{/if}
{/snippet}

{#if wanted.kind === 'failover'}
  <fieldset>
    <legend class="field-label">{text.mode}</legend>
    {#each MODES as mode (mode)}
      <label class="check">
        <input
          type="radio"
          name="mode"
          data-testid="change-mode-{mode}"
          checked={wanted.mode === mode}
          onchange={() => onchoose({ ...wanted, mode })}
        /><span><strong>{text.modes[mode]}</strong><br />{text.modeHints[mode]}</span>
      </label>
    {/each}
    {@render complaint(problemOf('mode'))}
  </fieldset>
{:else if wanted.kind === 'grow'}
  <NumberField
    label={text.replicas}
    value={wanted.replicas}
    least={0}
    most={Math.max(0, wanted.nodes.length - 1)}
    problem={problemOf('replicas')}
    testId="change-replicas"
    onchoose={(replicas) => replicas !== undefined && onchoose({ ...wanted, replicas })}
  />
{:else if wanted.kind === 'add-node'}
  <fieldset>
    <legend class="field-label">{text.role}</legend>
    <label class="check">
      <input
        type="radio"
        name="role"
        data-testid="change-role-primary"
        checked={wanted.asReplica !== true}
        onchange={() => onchoose({ ...wanted, asReplica: false, primaryId: undefined })}
      /><span>{text.roles.primary}</span>
    </label>
    <label class="check">
      <input
        type="radio"
        name="role"
        data-testid="change-role-replica"
        checked={wanted.asReplica === true}
        onchange={() => onchoose({ ...wanted, asReplica: true })}
      /><span>{text.roles.replica}</span>
    </label>
  </fieldset>
  {#if wanted.asReplica === true}
    <label class="field">
      <span>{text.replicaOf}</span>
      <select
        class="input"
        data-testid="change-replica-of"
        value={wanted.primaryId ?? ''}
        onchange={(event) =>
          onchoose({ ...wanted, primaryId: event.currentTarget.value === '' ? undefined : event.currentTarget.value })}
      >
        <option value="">{text.whoever}</option>
        {#each primaries as { nodeId, name } (nodeId)}<option value={nodeId}>{name}</option>{/each}
      </select>
    </label>
  {/if}
{:else if wanted.kind === 'replicate'}
  <label class="field">
    <span>{text.replicaOf}</span>
    <select
      class="input"
      data-testid="change-replica-of"
      value={wanted.primaryId}
      onchange={(event) => onchoose({ ...wanted, primaryId: event.currentTarget.value })}
    >
      {#each primaries.filter(({ nodeId }) => nodeId !== wanted.nodeId) as { nodeId, name } (nodeId)}<option
          value={nodeId}
        >
          {name}
        </option>{/each}
    </select>
  </label>
{:else if wanted.kind === 'del-node' || wanted.kind === 'shrink'}
  {#if wanted.kind === 'del-node'}
    <label class="check">
      <input
        type="checkbox"
        data-testid="change-drain"
        checked={wanted.drain === true}
        onchange={(event) => onchoose({ ...wanted, drain: event.currentTarget.checked })}
      /><span>{text.drain}</span>
    </label>
    {@render complaint(problemOf('drain'))}
  {/if}
  <label class="check">
    <input
      type="checkbox"
      data-testid="change-shutdown"
      checked={wanted.shutdown === true}
      onchange={(event) => onchoose({ ...wanted, shutdown: event.currentTarget.checked })}
    /><span>{text.shutdown}</span>
  </label>
{:else if wanted.kind === 'fix'}
  <label class="check">
    <input
      type="checkbox"
      data-testid="change-gives-up"
      checked={wanted.givesUpLost === true}
      onchange={(event) => onchoose({ ...wanted, givesUpLost: event.currentTarget.checked })}
    /><span>{text.givesUpLost}</span>
  </label>
  {@render complaint(problemOf('givesUpLost'))}
{/if}
