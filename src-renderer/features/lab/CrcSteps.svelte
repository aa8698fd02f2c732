<script lang="ts">
  import type { CrcWalk } from '../../../src-main/contract/model.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import DataTable from '../../ui/DataTable.svelte'

  const { key }: { key: string } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const text = $derived(i18n.messages.lab)
  let walk = $state.raw<CrcWalk | undefined>(undefined)

  $effect(() => {
    const asked = key
    void bridge.call('lab.crc', { key: asked }).then((result) => {
      if (result.ok && asked === key) walk = result.value
    })
  })

  function hex(value: number, digits: number): string {
    return `0x${value.toString(16).toUpperCase().padStart(digits, '0')}`
  }

  function letterOf(byte: number): string {
    return byte > 32 && byte < 127 ? String.fromCharCode(byte) : '·'
  }

  /** Separates the two highest bits, which mod 16384 drops. */
  function bits(value: number): { lost: string; kept: string } {
    const all = value.toString(2).padStart(16, '0')
    return { lost: all.slice(0, 2), kept: all.slice(2).replace(/(.{6})(.{8})/, '$1 $2') }
  }
</script>

{#if walk}
  <div class="stack-2" data-testid="crc-steps">
    <p>{text.tagRules[walk.tagRule]}</p>
    <p>{text.stepsLead}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="frame" role="region" tabindex="0" aria-label={text.steps}>
      <DataTable sticky nowrap padding="2px 10px">
        <thead>
          <tr>
            <th></th><th>{text.stepByte}</th><th>{text.stepBefore}</th><th>{text.stepAfter}</th><th>{text.stepBits}</th>
          </tr>
        </thead>
        <tbody>
          {#each walk.steps as step, index (step.at)}
            {const after = $derived(bits(step.after))}
            <tr class={{ last: index === walk.steps.length - 1 }}>
              <td class="at">{index + 1}</td>
              <td><b>{letterOf(step.byte)}</b> {hex(step.byte, 2)}</td>
              <td>{hex(step.before, 4)}</td>
              <td>{hex(step.after, 4)}</td>
              <td class="bits"><s class="text-faint">{after.lost}</s> {after.kept}</td>
            </tr>
          {/each}
        </tbody>
      </DataTable>
    </div>
    {#if walk.hashedBytes > walk.steps.length}<p>{text.stepsMore(walk.hashedBytes - walk.steps.length)}</p>{/if}
    <p class="end">{text.stepsEnd(hex(walk.crc16, 4), walk.slot)}</p>
  </div>
{/if}

<style>
  p {
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;
  }

  .end {
    color: var(--ink);
    font-weight: 600;
  }

  .frame {
    max-height: 260px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow: auto;
  }

  tbody {
    font: var(--text-small) / 1.5 var(--mono);
  }

  .at {
    color: var(--ink-faint);
    text-align: right;
  }

  b {
    color: var(--accent-strong);
  }

  .last td {
    background: var(--accent-soft);
    font-weight: 600;
  }
</style>
