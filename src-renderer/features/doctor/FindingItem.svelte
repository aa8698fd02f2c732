<script lang="ts">
  import { untrack } from 'svelte'
  import type { Finding } from '../../../src-main/contract/doctor.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import type { Routed } from '../../ui/shell-route.ts'
  import { firstPlan, SEVERITY_LOOKS } from './findings.ts'
  import type { PlanHandler } from './plan-handler.ts'
  import PlanButton from './PlanButton.svelte'
  import RemedySteps from './RemedySteps.svelte'

  interface Props {
    finding: Finding
    plans: PlanHandler | undefined
    connection: Routed | undefined
    startsOpen: boolean
  }
  const { finding, plans, connection, startsOpen }: Props = $props()
  const i18n = getLanguage()
  const { findings: text, render, app } = $derived(i18n.messages)
  const plan = $derived(firstPlan(finding))
  let isOpen = $state(untrack(() => startsOpen))
</script>

{#snippet headline({ severity, summary }: Finding)}
  <HealthMark {...SEVERITY_LOOKS[severity]} />
  <span class="flex-fill">
    <span class="visually-hidden">{text.severity[severity]}{app.colon}</span>{render(summary)}
  </span>
{/snippet}

<li
  class="finding {finding.severity}"
  data-testid="doctor-finding"
  data-rule={finding.rule}
  data-severity={finding.severity}
>
  <button type="button" class="headline" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
    {@render headline(finding)}<Icon name="chevron" size={14} />
  </button>
  {#if isOpen}
    <dl>
      <dt>{text.impact}</dt>
      <dd>{render(finding.impact)}</dd>
      <dt>{text.cause}</dt>
      <dd>{render(finding.cause)}</dd>
      {#if finding.evidence.length > 0}
        <dt>{text.evidence}</dt>
        {#each finding.evidence as line, index (index)}<dd class={{ mono: typeof line === 'string' }}>
            {render(line)}
          </dd>{/each}
      {/if}
      {#if finding.remedy.length > 0}
        <dt>{text.remedy}</dt>
        <dd><RemedySteps steps={finding.remedy} {plans} {connection} /></dd>
      {/if}
      {#if finding.symptoms.length > 0}
        <dt>{text.symptoms(finding.symptoms.length)}</dt>
        {#each finding.symptoms as symptom, index (index)}
          <dd class="headline" data-testid="doctor-symptom" data-rule={symptom.rule}>{@render headline(symptom)}</dd>
        {/each}
      {/if}
    </dl>
  {:else if plan !== undefined && plans !== undefined}
    <div class="plan"><PlanButton {plan} {plans} /></div>
  {/if}
</li>

<style>
  .finding {
    position: relative;
    min-width: 0;
    border-radius: var(--radius);
    background: var(--surface-hover);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  .error {
    background: var(--bad-soft);
  }

  .warning {
    background: var(--warn-soft);
  }

  .headline {
    display: flex;
    gap: var(--space-2);
  }

  .headline > :global(svg) {
    flex: none;
    margin-top: 2px;
  }

  button {
    width: 100%;
    padding: var(--space-2);
    border: 0;
    border-radius: inherit;
    background: none;
    text-align: left;
    cursor: pointer;
  }

  [aria-expanded='true'] > :global(svg:last-child) {
    rotate: 180deg;
  }

  .plan {
    padding: 0 var(--space-2) var(--space-2) 30px;
  }

  dl {
    margin: 0 2px 2px;
    padding: 0 var(--space-2) var(--space-2);
    border-radius: 0 0 5px 5px;
    background: var(--surface-raised);
  }

  dt {
    padding-top: var(--space-2);
    font-weight: 600;
  }

  dd {
    margin: 2px 0 0;
    color: var(--ink-soft);
  }
</style>
