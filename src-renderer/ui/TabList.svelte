<script lang="ts" generics="T extends string">
  import Icon from './Icon.svelte'
  import type { IconName } from './icons.ts'

  interface Props {
    label: string
    tabs: readonly { readonly id: T; readonly label: string; readonly icon: IconName; readonly count?: number }[]
    /** None while the panel shows something that has no tab. */
    selected: T | undefined
    /** The id of the element that the tabs switch. */
    panel: string
    onselect: (id: T) => void
  }
  const { label, tabs, selected, panel, onselect }: Props = $props()

  const focusable = $derived(selected ?? tabs[0]?.id)

  /** Lets the arrow keys move between tabs, as the ARIA tab pattern requires. */
  function steer(event: KeyboardEvent & { currentTarget: HTMLElement }) {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    const index = tabs.findIndex((tab) => tab.id === focusable)
    const next = tabs[(index + step + tabs.length) % tabs.length]
    if (step === 0 || next === undefined) return
    event.preventDefault()
    onselect(next.id)
    event.currentTarget.querySelectorAll<HTMLElement>('[role=tab]')[tabs.indexOf(next)]?.focus()
  }

  /** The tabs scroll where they don't fit. Measuring them before the frame would lay out the page once more. */
  function bringIntoSight(tab: HTMLElement) {
    const frame = requestAnimationFrame(() => {
      const list = tab.parentElement
      if (list !== null && list.scrollWidth > list.clientWidth)
        tab.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    })
    return () => cancelAnimationFrame(frame)
  }
</script>

<div class="tabs" role="tablist" tabindex="-1" aria-label={label} onkeydown={steer}>
  {#each tabs as tab (tab.id)}
    <button
      type="button"
      role="tab"
      class="tab"
      aria-selected={tab.id === selected}
      aria-controls={panel}
      tabindex={tab.id === focusable ? 0 : -1}
      title={tab.label}
      data-testid="tab-{tab.id}"
      onclick={() => onselect(tab.id)}
      {@attach tab.id === selected && bringIntoSight}
    >
      <Icon name={tab.icon} size={14} /><span>{tab.label}</span>
      {#if tab.count}<span class="count">{tab.count}</span>{/if}
    </button>
  {/each}
</div>

<style>
  .tabs {
    display: flex;
    align-items: stretch;
  }

  .count {
    padding: 0 6px;
    border-radius: 9px;
    background: var(--surface-hover);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
