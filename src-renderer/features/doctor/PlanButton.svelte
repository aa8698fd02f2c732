<script lang="ts">
  import type { RemedyPlan } from '../../../src-main/contract/doctor.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { PlanHandler } from './plan-handler.ts'

  const { plan, plans, isHeld = false }: { plan: RemedyPlan; plans: PlanHandler; isHeld?: boolean } = $props()
  const i18n = getLanguage()
  let isConfirmed = $state(false)
</script>

{#if isHeld && plans.whyNot === undefined}
  <label class="check">
    <input type="checkbox" data-testid="doctor-plan-confirm" bind:checked={isConfirmed} />
    <span>{i18n.messages.findings.stepsTaken}</span>
  </label>
{/if}
<div class="flex-row flex-wrap">
  <button
    type="button"
    class="button"
    data-testid="doctor-plan"
    disabled={plans.whyNot !== undefined || (isHeld && !isConfirmed)}
    onclick={() => plans.open(plan)}
  >
    {i18n.messages.findings.plans[plan.kind]}
  </button>
  {#if plans.whyNot !== undefined}<span class="text-note">{plans.whyNot}</span>{/if}
</div>

<style>
  .button {
    min-height: 26px;
    font-size: var(--text-small);
  }
</style>
