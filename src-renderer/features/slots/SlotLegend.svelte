<script lang="ts">
  import { mostOf } from './slot-colors.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { metricText } from './metric-words.ts'
  import { getSlotMap } from './slot-map.svelte.ts'

  const {
    values,
    hasUnserved,
    movingCount,
  }: { values: readonly number[] | undefined; hasUnserved: boolean; movingCount: number } = $props()
  const i18n = getLanguage()
  const slotMap = getSlotMap()
  const text = $derived(i18n.messages.slots)
  const unknownCount = $derived(values?.filter((value) => value < 0).length ?? 0)
</script>

<ul class="legend">
  {#if values !== undefined}
    <li>
      {metricText(slotMap.metric, 0, i18n.messages)} <span class="scale" aria-hidden="true"></span>
      {metricText(slotMap.metric, mostOf(values), i18n.messages)}
    </li>
    {#if unknownCount > 0}<li><span class="swatch unknown" aria-hidden="true"></span>{text.legendUnknown}</li>{/if}
  {/if}
  {#if hasUnserved}<li><span class="swatch unserved" aria-hidden="true"></span>{text.legendUnserved}</li>{/if}
  {#if movingCount > 0}<li class="moving">
      <span class="swatch ring" aria-hidden="true"></span>{text.movingCount(movingCount)}
    </li>{/if}
</ul>

<style>
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 4px var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  li {
    display: inline-flex;
    gap: 6px;
    align-items: center;
  }

  .scale {
    width: 72px;
    height: 12px;
    border-radius: 3px;
    background: linear-gradient(
      to right,
      color-mix(in srgb, var(--shard-0) 30%, var(--surface-raised)),
      var(--shard-0)
    );
  }

  .swatch {
    width: 12px;
    height: 12px;
    border-radius: 3px;
  }

  .unknown {
    background: color-mix(in srgb, var(--shard-0) 20%, var(--surface-raised));
  }

  .unserved {
    border: 1px solid var(--bad);
    background: var(--bad-soft);
  }

  .ring {
    border: 2.5px solid var(--ask);
    border-radius: 50%;
  }

  .moving {
    color: var(--ask);
    font-weight: 600;
  }
</style>
