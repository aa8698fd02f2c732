<script lang="ts">
  import type { KeySlotAnswer, Topology } from '../../../src-main/contract/model.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { shardOf } from '../topology/shard-groups.ts'
  import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getSlotMap } from '../slots/slot-map.svelte.ts'
  import CrcSteps from './CrcSteps.svelte'
  import KeyWithTag from './KeyWithTag.svelte'

  const { answer, connected, topology }: { answer: KeySlotAnswer; connected: boolean; topology: Topology | undefined } =
    $props()
  const i18n = getLanguage()
  const layout = getLayout()
  const slotMap = getSlotMap()
  const text = $derived(i18n.messages.lookup)
  const shard = $derived(
    topology === undefined || answer.owner === undefined ? undefined : shardOf(topology, answer.owner.nodeId),
  )
  let stepping = $state(false)

  function toMap() {
    layout.view = 'slots'
    slotMap.jumpTo(answer.slot)
  }

  const hashed = $derived(answer.tag?.text ?? answer.key)
</script>

<li data-testid="lookup-result-{answer.key}" style:--shard={shardColor(shard?.colorIndex)}>
  <header>
    <KeyWithTag {answer} />
    <span class="owner" title={connected ? undefined : text.noOwnerHint}>
      {#if answer.owner !== undefined}
        <ShardBadge letter={answer.owner.shard} colorIndex={shard?.colorIndex} /><code data-testid="lookup-owner">
          {displayAddress(answer.owner)}
        </code>
      {:else}
        <span class="none" data-testid="lookup-owner">{connected ? text.unassigned : text.noOwner}</span>
      {/if}
    </span>
  </header>
  <div class="steps">
    <span class="step">
      <small class="text-faint text-small">{text.stepHashed}</small><code class="truncate" title={hashed}>
        {hashed === '' ? text.emptyName : hashed}
      </code>
    </span>
    <span class="sign" aria-hidden="true">→</span>
    <span class="step">
      <small class="text-faint text-small">CRC16</small><code>
        0x{answer.crc16.toString(16).toUpperCase().padStart(4, '0')} = {answer.crc16}
      </code>
    </span>
    <code class="sign">mod {SLOT_COUNT} =</code>
    <span class="step slot">
      <small class="text-faint text-small">{text.stepSlot}</small><code data-testid="lookup-slot">{answer.slot}</code>
    </span>
  </div>
  <svg class="strip" height="6" preserveAspectRatio="none" viewBox="0 0 16384 6" aria-hidden="true">
    <rect class="track" width="16384" height="6" />
    {#each shard?.slotRanges ?? [] as [first, last] (first)}<rect
        class="owned"
        x={first}
        width={last - first + 1}
        height="6"
      />{/each}
    <rect class="here" x={Math.max(0, answer.slot - 40)} width="80" height="6" />
  </svg>
  <div class="foot">
    <p class="text-note">{answer.tag === undefined ? text.wholeKey : text.tagNote(answer.tag.text)}</p>
    {#if connected}<button type="button" class="icon-button" data-testid="lookup-to-map" onclick={toMap}>
        {i18n.messages.slots.toMap}
      </button>{/if}
    <button
      type="button"
      class="icon-button"
      data-testid="lookup-steps"
      aria-expanded={stepping}
      onclick={() => (stepping = !stepping)}
    >
      {stepping ? i18n.messages.lab.hideSteps : i18n.messages.lab.steps}
    </button>
  </div>
  {#if stepping}<CrcSteps key={answer.key} />{/if}
</li>

<style>
  li {
    display: grid;
    gap: 10px;
    min-width: 0;
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-left: 3px solid var(--shard);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-3);
    font-size: var(--text-body);
    font-weight: 600;
  }

  .owner {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 6px;
    font-weight: 400;
  }

  .none {
    color: var(--ink-faint);
  }

  .steps {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 4px 10px;
  }

  .step {
    display: grid;
    min-width: 0;
    max-width: 220px;
  }

  .sign {
    color: var(--ink-faint);
  }

  .slot code {
    color: var(--accent-strong);
    font-size: var(--text-large);
    font-weight: 700;
    line-height: 1.2;
  }

  .strip {
    display: block;
    width: 100%;
    border-radius: 3px;
  }

  .track {
    fill: var(--surface-hover);
  }

  .owned {
    fill: var(--shard);
    opacity: 0.45;
  }

  .here {
    fill: var(--ink);
  }

  .foot p {
    flex: 1 1 220px;
  }

  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
  }
</style>
