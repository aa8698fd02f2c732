<script lang="ts">
  import type { Box, Point } from '../../../ui/geometry.ts'
  import { caughtBy, lassoOutline } from '../../topology/lasso.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { dropNextClick } from '../../../ui/drag.svelte.ts'
  import { openActionMenu } from '../../actions/action-menu.ts'
  import { pick, pickedPorts } from './picking.ts'

  interface Props {
    places: ReadonlyMap<number, Box>
    /** Whether a press that is on no button begins a lasso. */
    begins: (event: PointerEvent) => boolean
  }
  const { places, begins }: Props = $props()
  const app = getApp()
  const DRAG_FROM_PX = 5

  let stroke = $state.raw<readonly Point[]>([])
  const outline = $derived(stroke.length < 2 ? [] : lassoOutline(stroke))
  const caught = $derived(caughtBy(outline, places))
  let drawing: AbortController | undefined

  /** The picture below the layer gets the presses. */
  function listen(element: SVGGElement) {
    const layer = element.ownerSVGElement!
    const listening = new AbortController()
    layer.parentElement!.addEventListener('pointerdown', (event) => press(event, layer), { signal: listening.signal })
    return () => {
      listening.abort()
      drawing?.abort()
    }
  }

  function press(event: PointerEvent, layer: SVGSVGElement) {
    const target = event.target as Element
    const isOnScrollBar =
      target instanceof HTMLElement &&
      target.clientWidth > 0 &&
      (event.offsetX > target.clientWidth || event.offsetY > target.clientHeight)
    // A finger scrolls the picture.
    if (
      event.button !== 0 ||
      event.pointerType === 'touch' ||
      isOnScrollBar ||
      target.closest('button, [role=button]') !== null ||
      !begins(event)
    )
      return
    end()
    drawing = new AbortController()
    const options = { signal: drawing.signal, capture: true }
    add(event, layer)
    addEventListener('pointermove', (moved) => add(moved, layer), options)
    addEventListener('pointerup', (released) => release(released, layer), options)
    addEventListener('pointercancel', end, options)
    addEventListener('selectstart', (selecting) => selecting.preventDefault(), options)
    addEventListener('keydown', ({ key }) => key === 'Escape' && end(), options)
  }

  function add({ clientX, clientY }: PointerEvent, layer: SVGSVGElement) {
    const { left, top } = layer.getBoundingClientRect()
    const [at, last] = [{ x: clientX - left, y: clientY - top }, stroke.at(-1)]
    if (last === undefined || Math.hypot(at.x - last.x, at.y - last.y) >= DRAG_FROM_PX) stroke = [...stroke, at]
  }

  function release(event: PointerEvent, layer: SVGSVGElement) {
    const [wasDrawn, ports] = [outline.length > 0, caught]
    end()
    if (!wasDrawn) return
    dropNextClick()
    pick(event.shiftKey ? [...pickedPorts(app), ...ports] : ports, app)
    // The click that follows would close the menu again.
    if (ports.length > 0)
      setTimeout(() => openActionMenu({ ports: pickedPorts(app) }, { x: event.clientX, y: event.clientY }, layer, app))
  }

  function end() {
    drawing?.abort()
    stroke = []
  }
</script>

<g {@attach listen} aria-hidden="true">
  {#if outline.length > 0}<polygon data-testid="lasso" points={outline.map(({ x, y }) => `${x},${y}`).join(' ')} />{/if}
  {#each caught as port (port)}<rect {...places.get(port)} rx="8" />{/each}
</g>

<style>
  polygon {
    fill: color-mix(in srgb, var(--accent) 10%, transparent);
    stroke: var(--accent);
    stroke-dasharray: 5 4;
    stroke-linejoin: round;
    stroke-width: 1.5;
  }

  rect {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2.5;
  }
</style>
