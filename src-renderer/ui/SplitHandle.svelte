<script lang="ts">
  import { getLayout, limitsOf, type Pane } from '../app/layout.svelte.ts'

  interface Props {
    pane: Pane
    label: string
    /** The direction in which the handle moves: `column` left and right, `row` up and down. */
    direction: 'column' | 'row'
    /** 1 if the pane grows when the handle moves right or down, -1 if it shrinks. */
    sign: 1 | -1
  }
  const { pane, label, direction, sign }: Props = $props()
  const layout = getLayout()
  const limits = $derived(limitsOf(pane))
  const KEY_STEP_PX = 16

  function drag(event: PointerEvent & { currentTarget: HTMLElement }) {
    const handle = event.currentTarget
    const start = position(event)
    const size = layout.sizes[pane]
    handle.setPointerCapture(event.pointerId)
    const move = (moved: PointerEvent) => layout.resize(pane, size + (position(moved) - start) * sign)
    handle.addEventListener('pointermove', move)
    handle.addEventListener('lostpointercapture', () => handle.removeEventListener('pointermove', move), { once: true })
    event.preventDefault()
    handle.focus()
  }

  function position(event: PointerEvent): number {
    return direction === 'column' ? event.clientX : event.clientY
  }

  function nudge(event: KeyboardEvent) {
    const forward = direction === 'column' ? 'ArrowRight' : 'ArrowDown'
    const backward = direction === 'column' ? 'ArrowLeft' : 'ArrowUp'
    if (event.key !== forward && event.key !== backward) return
    event.preventDefault()
    layout.resize(pane, layout.sizes[pane] + (event.key === forward ? KEY_STEP_PX : -KEY_STEP_PX) * sign)
  }
</script>

<div
  class={direction}
  role="separator"
  tabindex="0"
  aria-label={label}
  aria-orientation={direction === 'column' ? 'vertical' : 'horizontal'}
  aria-valuenow={layout.sizes[pane]}
  aria-valuemin={limits.min}
  aria-valuemax={limits.max}
  onpointerdown={drag}
  onkeydown={nudge}
></div>

<style>
  div {
    position: relative;
    z-index: 2;
    flex: none;
    background: var(--line);
    touch-action: none;
  }

  div::after {
    content: '';
    position: absolute;
    inset: -3px;
    transition: background var(--quick);
  }

  div:hover::after,
  div:focus-visible::after {
    background: var(--accent);
    opacity: 0.35;
  }

  .column {
    width: 1px;
    cursor: col-resize;
  }

  .row {
    height: 1px;
    cursor: row-resize;
  }

  .column::after {
    inset: 0 -3px;
  }

  .row::after {
    inset: -3px 0;
  }
</style>
