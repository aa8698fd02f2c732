<script lang="ts">
  import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
  import { visibleRows } from '../../ui/row-window.ts'
  import { getSelection } from '../../app/selection.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import TraceItem from './TraceItem.svelte'

  const {
    shown,
    topology,
    brief = false,
  }: { shown: readonly CommandTrace[]; topology: Topology | undefined; brief?: boolean } = $props()
  const ROW_HEIGHT = 36
  const STICK_WITHIN_PX = 8
  const selection = getSelection()
  const i18n = getLanguage()

  let scrollTop = $state(0)
  let viewHeight = $state(0)
  let list = $state<HTMLElement>()
  let sticking = true
  const rows = $derived(visibleRows(shown.length, ROW_HEIGHT, scrollTop, viewHeight))

  // New traces appear at the end. The list scrolls with them until the user scrolls back.
  $effect(() => {
    void shown.length
    void viewHeight
    if (sticking && list !== undefined) list.scrollTop = list.scrollHeight
  })

  function scrolled(event: UIEvent & { currentTarget: HTMLElement }) {
    const { scrollTop: top, scrollHeight, clientHeight } = event.currentTarget
    scrollTop = top
    sticking = scrollHeight - clientHeight - top < STICK_WITHIN_PX
  }

  function steer(event: KeyboardEvent) {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (step === 0) return
    event.preventDefault()
    const { current } = selection
    const index = current.kind === 'trace' ? shown.findIndex((trace) => trace.id === current.traceId) : shown.length
    const next = shown[Math.min(Math.max(index + step, 0), shown.length - 1)]
    if (next === undefined) return
    selection.trace(next.id)
    const top = shown.indexOf(next) * ROW_HEIGHT
    if (list !== undefined && (top < scrollTop || top + ROW_HEIGHT > scrollTop + viewHeight))
      list.scrollTop = top - viewHeight / 2
  }
</script>

<div
  class="list"
  role="listbox"
  tabindex="0"
  aria-label={i18n.messages.trace.label}
  data-testid="trace-list"
  bind:this={list}
  bind:clientHeight={viewHeight}
  onscroll={scrolled}
  onkeydown={steer}
>
  <div class="sheet" style:height="{shown.length * ROW_HEIGHT}px">
    {#each shown.slice(rows.first, rows.end) as trace, index (trace.id)}
      <TraceItem
        {trace}
        {topology}
        {brief}
        top={(rows.first + index) * ROW_HEIGHT}
        height={ROW_HEIGHT}
        position={rows.first + index + 1}
        count={shown.length}
      />
    {/each}
  </div>
</div>

<style>
  .list {
    flex: 1;
    min-width: 0;
    min-height: 0;
    overflow: auto;
  }

  .list:focus-visible {
    outline-offset: -2px;
  }

  .sheet {
    position: relative;
    min-width: 100%;
  }
</style>
