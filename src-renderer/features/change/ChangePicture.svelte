<script lang="ts">
  import type { MessageCode } from '../../../src-main/contract/messages.ts'
  import type { Topology } from '../../../src-main/contract/model.ts'
  import type { ChangePreview } from '../../../src-main/contract/trib.ts'
  import { english, hasCode } from '../../../src-main/shared/message.ts'
  import Icon from '../../ui/Icon.svelte'
  import { effectsOf, mayReplaceData, type WantedChange } from './change-effects.ts'
  import { changeMap, moveRows } from './change-map.ts'
  import { countSlots } from '../../../src-main/shared/slots.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import MoveTable from './MoveTable.svelte'
  import PlannedShards from './PlannedShards.svelte'
  import SlotMaps from './SlotMaps.svelte'

  const { preview, wanted, topology }: { preview: ChangePreview; wanted: WantedChange; topology: Topology } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes)
  const STEPS_SHOWN = 100
  /** Longer lists are folded, and those that say no more than the table does. */
  const FEW_STEPS = 5
  const map = $derived(changeMap(topology, preview))
  const rows = $derived(moveRows(preview.moves, map.holders))
  const movedCount = $derived(rows.reduce((sum, { slotCount }) => sum + slotCount, 0))
  const effects = $derived(effectsOf(wanted, preview))
  /** Pairs that move in the same way for the same reason are told once. */
  const ways = $derived(
    [...Map.groupBy(preview.ways, ({ way, command, why }) => `${way} ${command} ${english(why)}`).values()].map(
      (same) => ({
        ...same[0]!,
        slotCount: same.reduce((sum, { slotCount }) => sum + slotCount, 0),
      }),
    ),
  )
  const WAYS_SHOWN = 4
  const mapped = $derived(preview.moves.reduce((sum, { ranges }) => sum + countSlots(ranges), 0))
  const BIG_KEY: MessageCode = 'move.bigKey'
  // Big keys have their own place, with their figures.
  const warnings = $derived(preview.warnings.filter((warning) => !hasCode(warning, { code: BIG_KEY })))
</script>

{#if preview.moves.length > 0}
  <section>
    {#if preview.estimate !== undefined}<p class="text-large text-strong" data-testid="change-total">
        {text.map.total(
          movedCount,
          preview.estimate.keyCount,
          preview.estimate.sizeBytes,
          preview.estimate.estimatedMs,
        )}
      </p>{/if}
    <SlotMaps {map} movedCount={mapped} />
    <MoveTable {rows} />
  </section>
{/if}
{#if preview.keyCount !== undefined}<p class="text-large text-strong" data-testid="change-total">
    {preview.copyCost === undefined
      ? i18n.messages.jobs.keys(preview.keyCount)
      : i18n.messages.jobs.import.total(preview.copyCost)}
  </p>{/if}
{#if preview.layout?.length}<PlannedShards layout={preview.layout} />{/if}
{#if preview.bigKeys.length > 0 || warnings.length > 0}
  <section class="warned" data-testid="change-warnings">
    <h3><Icon name="alert" size={14} />{text.warnings}</h3>
    <ul>
      {#each preview.bigKeys as { key, slot, node, sizeBytes, stopMs }, index (index)}<li>
          {text.bigKey(key, slot, node, sizeBytes, stopMs)}
        </li>{/each}
      {#each warnings as warning, index (index)}<li>{i18n.messages.render(warning)}</li>{/each}
    </ul>
  </section>
{/if}
{#if preview.repairs.length > 0}
  <section data-testid="change-repairs">
    <h3>{text.repairs}</h3>
    <ul>
      {#each preview.repairs.slice(0, STEPS_SHOWN) as { why, risk }, index (index)}<li>
          {i18n.messages.render(why)} <span class="soft">{text.risk}{i18n.messages.render(risk)}</span>
        </li>{/each}
    </ul>
  </section>
{/if}
{#if effects.length > 0}
  <section data-testid="change-effects">
    <h3>{text.noticed}</h3>
    <ul>
      {#each effects as effect (effect)}<li>{text.effects[effect]}</li>{/each}
    </ul>
  </section>
{/if}
{#if mayReplaceData(wanted, preview)}
  <section data-testid="change-backup">
    <h3>{text.backUp}</h3>
    <ul><li>{text.howToBackUp}</li></ul>
  </section>
{/if}
{#if ways.length > 0}
  <section data-testid="change-ways">
    <h3>{text.way}</h3>
    <ul>
      {#each ways.slice(0, WAYS_SHOWN) as { way, command = '', slotCount, why }, index (index)}
        <li>
          {way === 'atomic' ? text.whole(slotCount, command) : text.byKeys(slotCount)}{#if why !== ''}<span
              class="soft"
            >
              {i18n.messages.app.colon}{i18n.messages.render(why)}
            </span>{/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if preview.steps.length > 0}
  <details open={preview.steps.length <= FEW_STEPS && preview.steps.length > preview.moves.length}>
    <summary>{text.steps(preview.steps.length)}</summary>
    <ol data-testid="change-steps">
      {#each preview.steps.slice(0, STEPS_SHOWN) as step, index (index)}<li>
          {i18n.messages.render(step.words)}{#if step.commands}<code class="soft">{step.commands}</code>{/if}
        </li>{/each}
    </ol>
    {#if preview.steps.length > STEPS_SHOWN}<p class="soft">
        {text.strip.others(preview.steps.length - STEPS_SHOWN)}
      </p>{/if}
  </details>
{/if}

<style>
  section,
  details {
    display: grid;
    gap: var(--space-2);
    min-width: 0;
  }

  h3,
  summary {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: var(--text-body);
    font-weight: 600;
  }

  summary {
    display: list-item;
    cursor: pointer;
  }

  ul,
  ol {
    display: grid;
    gap: 4px;
    padding-left: var(--space-4);
    list-style: disc;
    overflow-wrap: anywhere;
  }

  ol {
    padding-left: 28px;
    list-style: decimal;
  }

  code {
    display: block;
    font-size: var(--text-small);
  }

  .soft {
    color: var(--ink-soft);
  }

  .warned {
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
  }

  .warned h3 {
    color: var(--warn);
  }
</style>
