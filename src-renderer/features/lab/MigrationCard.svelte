<script lang="ts">
  import type { ConnectionInfo, KeySlotAnswer, MigrationStep, Topology } from '../../../src-main/contract/model.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { shardOfSlot } from '../topology/shard-groups.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import MigrationDialog from './MigrationDialog.svelte'
  import MigrationState from './MigrationState.svelte'
  import { getLab } from './lab.svelte.ts'

  const { connection, topology }: { connection: ConnectionInfo; topology: Topology | undefined } = $props()
  const lab = getLab()
  const i18n = getLanguage()
  const bridge = getBridge()
  const text = $derived(i18n.messages.lab.redirects)
  let answer = $state.raw<KeySlotAnswer | undefined>(undefined)
  let asking = $state<MigrationStep | undefined>(undefined)
  const shard = $derived(
    topology === undefined || answer === undefined ? undefined : shardOfSlot(topology, answer.slot),
  )
  const targets = $derived(
    (topology?.shards ?? [])
      .filter((each) => each.letter !== shard?.letter)
      .flatMap((each) => {
        const node = topology?.nodes.find(
          (candidate) => candidate.nodeId === each.primaryId && candidate.health === 'ok',
        )
        return node === undefined ? [] : [{ nodeId: node.nodeId, label: `${each.letter}  ${displayAddress(node)}` }]
      }),
  )
  const target = $derived(targets.find(({ nodeId }) => nodeId === lab.toNodeId) ?? targets[0])
  const planning = $derived(
    lab.migration === undefined || lab.migration.phase === 'finished' || lab.migration.phase === 'undone',
  )

  $effect(() => {
    const asked = lab.key
    void topology?.shards
    void bridge.call('slot.lookup', { keys: [asked] }).then((result) => {
      if (result.ok && asked === lab.key) answer = result.value[0]
    })
  })

  function plan(event: SubmitEvent) {
    event.preventDefault()
    if (answer !== undefined && target !== undefined) void lab.plan(connection.connectionId, answer.slot, target.nodeId)
  }
</script>

<article>
  <h3 class="text-body">{text.migration}</h3>
  {#if connection.sandboxId === undefined}
    <p class="note">{text.sandboxOnly}</p>
  {:else}
    {#if lab.migration}<MigrationState
        migration={lab.migration}
        {topology}
        {connection}
        onask={(step) => (asking = step)}
      />{/if}
    {#if planning}
      <form onsubmit={plan}>
        <label class="field">
          <span>{text.key}</span><input
            class="input mono"
            data-testid="migration-key"
            bind:value={lab.key}
            spellcheck="false"
            autocapitalize="off"
            autocomplete="off"
          />
        </label>
        <p class="note">
          {#if answer}{#if shard}<ShardBadge letter={shard.letter} colorIndex={shard.colorIndex} />{text.slotOf(
                answer.slot,
                shard.letter,
              )}{:else}{text.unserved(answer.slot)}{/if}{/if}
        </p>
        <label class="field">
          <span>{text.to}</span>
          <select
            class="input"
            data-testid="migration-to"
            value={target?.nodeId ?? ''}
            onchange={(event) => (lab.toNodeId = event.currentTarget.value)}
          >
            {#each targets as each (each.nodeId)}<option value={each.nodeId}>{each.label}</option>{/each}
          </select>
        </label>
        <div>
          <button
            type="submit"
            class="button"
            data-testid="migration-plan"
            disabled={lab.busy || shard === undefined || target === undefined}
          >
            {lab.migration ? text.planAnother : text.plan}
          </button>
        </div>
      </form>
    {/if}
  {/if}
</article>
{#if asking !== undefined && lab.migration}
  <MigrationDialog
    migration={lab.migration}
    step={asking}
    onclose={() => (asking = undefined)}
    onconfirm={(step) => void lab.step(connection.connectionId, step)}
  />
{/if}

<style>
  article,
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  article {
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .note {
    display: flex;
    gap: 6px;
    align-items: center;
    min-height: 20px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
