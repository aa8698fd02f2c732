<script lang="ts">
  import type { MenuEntry, OpenMenu } from './menu-state.svelte.ts'
  import Icon from './Icon.svelte'

  const { menu, onclose }: { menu: OpenMenu; onclose: () => void } = $props()
  const EDGE_PX = 8
  const id = $props.id()

  /** A popover lies above everything, and the browser closes it on Escape and on a click elsewhere. */
  function open(element: HTMLElement) {
    element.showPopover()
    const { width, height } = element.getBoundingClientRect()
    element.style.left = `${Math.max(EDGE_PX, Math.min(menu.at.x, innerWidth - width - EDGE_PX))}px`
    element.style.top = `${Math.max(EDGE_PX, Math.min(menu.at.y, innerHeight - height - EDGE_PX))}px`
    items(element)[0]?.focus()
  }

  function items(element: Element): HTMLElement[] {
    return [...element.querySelectorAll<HTMLElement>('[role=menuitem]')]
  }

  function giveFocusBack() {
    const { opener } = menu
    if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus()
  }

  function choose(entry: MenuEntry) {
    if (entry.whyNot !== undefined) return
    // What it opens remembers who had the focus.
    giveFocusBack()
    onclose()
    entry.run()
  }

  function steer(event: KeyboardEvent & { currentTarget: HTMLElement }) {
    const all = items(event.currentTarget)
    const at = all.indexOf(document.activeElement as HTMLElement)
    const steps: ReadonlyMap<string, number> = new Map([
      ['ArrowDown', at + 1],
      ['ArrowUp', at - 1 + all.length],
      ['Home', 0],
      ['End', all.length - 1],
    ])
    const next = steps.get(event.key) ?? beginningWith(event.key, at, all)
    if (event.key === 'Escape' || event.key === 'Tab') {
      giveFocusBack()
      onclose()
    } else if (next !== undefined) all[next % all.length]?.focus()
    else return
    event.preventDefault()
    event.stopPropagation()
  }

  /** A letter leads to the next entry that begins with it. */
  function beginningWith(key: string, at: number, all: readonly HTMLElement[]): number | undefined {
    if (key.length !== 1 || key === ' ') return undefined
    const order = all.map((_, index) => (at + 1 + index) % all.length)
    return order.find((index) => all[index]?.textContent.trim().toLowerCase().startsWith(key.toLowerCase()))
  }

  function toggled(event: ToggleEvent & { currentTarget: HTMLElement }) {
    if (event.newState === 'closed' && event.currentTarget.isConnected) onclose()
  }
</script>

<svelte:window onresize={onclose} />

<div
  popover="auto"
  role="menu"
  tabindex="-1"
  aria-label={menu.label}
  data-testid="menu"
  {@attach open}
  ontoggle={toggled}
  onkeydown={steer}
  oncontextmenu={(event) => event.preventDefault()}
>
  <p aria-hidden="true">{menu.label}</p>
  {#each menu.entries as entry, index (entry.id)}
    {#if entry.isApart && index > 0}<hr />{/if}
    <button
      type="button"
      role="menuitem"
      tabindex="-1"
      data-testid="action-{entry.id}"
      aria-disabled={entry.whyNot !== undefined}
      aria-describedby={entry.whyNot === undefined ? undefined : `${id}-${index}`}
      onclick={() => choose(entry)}
    >
      <Icon name={entry.icon} size={14} />
      <span>{entry.label}</span>
      {#if entry.whyNot}<small id="{id}-{index}">{entry.whyNot}</small>{/if}
    </button>
  {/each}
</div>

<style>
  div {
    inset: auto;
    min-width: 220px;
    max-width: min(340px, calc(100vw - 16px));
    max-height: calc(100vh - 16px);
    margin: 0;
    padding: 5px;
    border: 1px solid var(--line-strong);
    border-radius: 9px;
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
    color: var(--ink);
    overflow: auto;
  }

  p {
    padding: 4px 10px 5px;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  hr {
    margin: 5px 8px;
    border: 0;
    border-top: 1px solid var(--line);
  }

  button {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0 10px;
    align-items: center;
    width: 100%;
    min-height: 30px;
    padding: 5px 10px;
    border: 0;
    border-radius: 6px;
    outline: none;
    background: none;
    text-align: left;
    cursor: pointer;
  }

  button:hover,
  button:focus-visible {
    background: var(--accent-soft);
    color: var(--accent-strong);
  }

  button[aria-disabled='true'] {
    color: var(--ink-faint);
    cursor: default;
  }

  button[aria-disabled='true']:hover,
  button[aria-disabled='true']:focus-visible {
    background: var(--surface-hover);
  }

  small {
    grid-column: 2;
    font-size: var(--text-small);
  }
</style>
