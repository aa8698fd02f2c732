<script lang="ts">
  import Icon from '../../../ui/Icon.svelte'
  import type { FaultMark } from './standing-faults.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { FAULT_ICONS } from './fault-icons.ts'

  /** The faults of a node in a line of text. */
  const { port, marks = [] }: { port: number; marks: readonly FaultMark[] | undefined } = $props()
  const i18n = getLanguage()
</script>

{#each marks as mark (mark)}
  {const label = $derived(i18n.messages.faults.has[mark])}
  <span class={{ cut: mark === 'cut' }} role="img" aria-label={label} title={label} data-testid="fault-{mark}-{port}">
    <Icon name={FAULT_ICONS[mark]} size={14} />
  </span>
{/each}

<style>
  span {
    display: inline-flex;
    color: var(--warn);
  }

  .cut {
    color: var(--bad);
  }
</style>
