<script lang="ts">
  import { untrack } from 'svelte'
  import type { AskedFault } from '../../actions/action.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NumberField from '../../change/NumberField.svelte'
  import { getDrills } from '../../drills/drills.svelte.ts'
  import FaultForm from './FaultForm.svelte'

  const { asked }: { asked: AskedFault } = $props()
  const i18n = getLanguage()
  const drills = getDrills()
  const text = $derived(i18n.messages.faults.clock)
  const UNIT_MS = { seconds: 1000, minutes: 60_000, hours: 3_600_000, days: 86_400_000 } as const
  const UNITS = ['seconds', 'minutes', 'hours', 'days'] as const
  const MAX_MS = 3650 * UNIT_MS.days
  const { sandboxId, ports } = untrack(() => asked)
  // What a drill asks for is filled in.
  const due = drills.dueAction(sandboxId)
  const firstMs = due?.kind === 'clock-jump' ? due.byMs : UNIT_MS.hours
  const firstUnit = UNITS.findLast((each) => firstMs % UNIT_MS[each] === 0) ?? 'seconds'

  let way = $state<'ahead' | 'back'>(firstMs > 0 ? 'ahead' : 'back')
  let unit = $state(firstUnit)
  let count = $state(Math.ceil(Math.abs(firstMs) / UNIT_MS[firstUnit]))
</script>

<FaultForm
  title={text.title}
  lead={text.lead}
  {sandboxId}
  fault={{ kind: 'clock-jump', ports, byMs: (way === 'ahead' ? 1 : -1) * count * UNIT_MS[unit] }}
>
  <div class="row">
    <label class="field">
      <span>{i18n.messages.faults.links.way}</span>
      <select class="input" data-testid="fault-way" bind:value={way}>
        {#each ['ahead', 'back'] as const as each (each)}<option value={each}>{text.ways[each]}</option>{/each}
      </select>
    </label>
    <NumberField
      label={text.by}
      value={count}
      least={1}
      most={MAX_MS / UNIT_MS[unit]}
      testId="fault-count"
      onchoose={(value) => (count = value!)}
    />
    <label class="field">
      <span>{text.unit}</span>
      <select class="input" data-testid="fault-unit" bind:value={unit}>
        {#each UNITS as each (each)}<option value={each}>{text.units[each]}</option>{/each}
      </select>
    </label>
  </div>
</FaultForm>

<style>
  .row {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--space-3);
    align-items: start;
  }
</style>
