<script lang="ts">
  import { untrack } from 'svelte'
  import type { Fault } from '../../../../src-main/contract/model.ts'
  import type { AskedFault } from '../../actions/action.ts'
  import type { LinkTrouble } from './standing-faults.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NumberField from '../../change/NumberField.svelte'
  import { getDrills } from '../../drills/drills.svelte.ts'
  import { getSandboxes } from '../sandboxes.svelte.ts'
  import FaultForm from './FaultForm.svelte'

  const { asked }: { asked: AskedFault } = $props()
  const i18n = getLanguage()
  const sandboxes = getSandboxes()
  const drills = getDrills()
  const text = $derived(i18n.messages.faults.links)
  const KINDS = ['cut', 'slow', 'lossy'] as const
  const WAYS = ['both', 'out', 'in'] as const
  const { sandboxId, ports, others } = untrack(() => asked)
  const all = sandboxes.list.find((each) => each.sandboxId === sandboxId)?.nodes.map(({ port }) => port) ?? []
  // What a drill asks for is filled in.
  const due = drills.dueAction(sandboxId)

  let kind = $state<LinkTrouble>(KINDS.find((each) => each === due?.kind) ?? 'slow')
  let way = $state<(typeof WAYS)[number]>(
    due !== undefined && 'oneWay' in due && due.oneWay
      ? ports.every((port) => due.ports.includes(port))
        ? 'out'
        : 'in'
      : 'both',
  )
  let delayMs = $state(due?.kind === 'slow' ? due.delayMs : 500)
  let lossPercent = $state(due?.kind === 'lossy' ? due.lossPercent : 20)
  const sides = $state({ ports: [...ports], others: [...(others ?? all.filter((port) => !ports.includes(port)))] })

  const fault = $derived.by((): Fault | string => {
    const [from, to] = way === 'in' ? [[...sides.others], [...sides.ports]] : [[...sides.ports], [...sides.others]]
    if (from.length === 0 || to.length === 0) return text.needsSides
    const links = {
      ports: from,
      ...(from.length + to.length === all.length && to.length > 1 ? {} : { others: to }),
      oneWay: way !== 'both',
    }
    return kind === 'cut'
      ? { kind, ...links }
      : kind === 'slow'
        ? { kind, ...links, delayMs }
        : { kind, ...links, lossPercent }
  })

  /** A node is on one side at most. */
  function put(port: number, side: keyof typeof sides, isOn: boolean) {
    for (const each of ['ports', 'others'] as const)
      sides[each] = all.filter((other) => (other === port ? isOn && each === side : sides[each].includes(other)))
  }
</script>

<FaultForm title={text.title} lead={text.lead} {sandboxId} {fault}>
  <div class="field">
    <div class="segmented self-start" role="group" aria-label={text.kind}>
      {#each KINDS as each (each)}<button
          type="button"
          data-testid="fault-kind-{each}"
          aria-pressed={kind === each}
          onclick={() => (kind = each)}
        >
          {i18n.messages.faults.marks[each]}
        </button>{/each}
    </div>
    <span>{text.hints[kind]}</span>
  </div>
  {#each ['ports', 'others'] as const as side (side)}
    <fieldset>
      <legend class="field-label">{text[side]}</legend>
      <div class="nodes">
        {#each all as port (port)}
          <label class="check mono">
            <input
              type="checkbox"
              data-testid="fault-{side}-{port}"
              checked={sides[side].includes(port)}
              onchange={({ currentTarget }) => put(port, side, currentTarget.checked)}
            />{port}
          </label>
        {/each}
      </div>
    </fieldset>
  {/each}
  <div class="row">
    <label class="field">
      <span>{text.way}</span>
      <select class="input" data-testid="fault-way" bind:value={way}>
        {#each WAYS as each (each)}<option value={each}>{text.ways[each]}</option>{/each}
      </select>
    </label>
    {#if kind === 'slow'}
      <NumberField
        label={text.delay}
        value={delayMs}
        least={1}
        most={60_000}
        unit="ms"
        testId="fault-delay"
        onchoose={(value) => (delayMs = value!)}
      />
    {:else if kind === 'lossy'}
      <NumberField
        label={text.loss}
        value={lossPercent}
        least={1}
        most={90}
        unit="%"
        testId="fault-loss"
        onchoose={(value) => (lossPercent = value!)}
      />
    {/if}
  </div>
</FaultForm>

<style>
  legend {
    margin-bottom: var(--space-1);
    padding: 0;
  }

  .nodes {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(68px, 1fr));
    gap: var(--space-1);
    max-height: 100px;
    overflow: auto;
  }

  .check {
    gap: 2px;
    color: var(--ink);
  }

  .row {
    display: grid;
    grid-template-columns: 2fr 1fr;
    gap: var(--space-3);
    align-items: start;
  }
</style>
