<script lang="ts">
  import type { HTMLAttributes } from 'svelte/elements'
  import type { Point } from './geometry.ts'

  interface Props extends HTMLAttributes<HTMLDivElement> {
    /** What a screen reader says of the map as a whole. */
    readonly label: string
    /** What it says of the place that is selected. */
    readonly spoken: string
    /** Shown beside the pointer. */
    readonly tip: { readonly text: string; readonly at: Point } | undefined
    /** Paints everything. Called again whenever something it reads has changed. */
    readonly paint: (ctx: CanvasRenderingContext2D) => void
    /** Whether dragging moves the picture. Otherwise it selects places. */
    readonly isDragged?: boolean
    /** Is told the size of the picture. */
    readonly onresized: (size: { readonly width: number; readonly height: number }) => void
  }
  const { label, spoken, tip, paint, isDragged = false, onresized, ...rest }: Props = $props()
  const spokenId = $props.id()
  let canvas = $state<HTMLCanvasElement>()
  let width = $state(0)
  let height = $state(0)

  $effect(() => onresized({ width, height }))

  $effect(() => {
    const ctx = canvas?.getContext('2d')
    if (!ctx || canvas === undefined || width === 0 || height === 0) return
    const ratio = devicePixelRatio
    const [pixelWidth, pixelHeight] = [Math.round(width * ratio), Math.round(height * ratio)]
    // Setting a canvas's size clears it, even if the size stays the same.
    if (canvas.width !== pixelWidth) canvas.width = pixelWidth
    if (canvas.height !== pixelHeight) canvas.height = pixelHeight
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    paint(ctx)
  })
</script>

<!-- A picture on a canvas, steered by pointer, wheel and keys. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class={['map', { dragged: isDragged }]}
  role="application"
  tabindex="0"
  aria-label={label}
  aria-describedby={spokenId}
  bind:clientWidth={width}
  bind:clientHeight={height}
  {...rest}
>
  <canvas bind:this={canvas}></canvas>
  {#if tip}
    <span
      class={['tip', { left: tip.at.x > width / 2, up: tip.at.y > height * 0.8 }]}
      style:left="{tip.at.x}px"
      style:top="{tip.at.y}px"
    >
      {tip.text}
    </span>
  {/if}
</div>
<span class="visually-hidden" id={spokenId} role="status">{spoken}</span>

<style>
  .map {
    position: relative;
    flex: 1;
    width: 100%;
    height: 100%;
    min-height: 0;
    border-radius: var(--radius-small);
    cursor: crosshair;
    overflow: hidden;
    touch-action: none;
  }

  .dragged {
    border-radius: 0;
    cursor: grab;
  }

  .dragged:active {
    cursor: grabbing;
  }

  /* The canvas would hide an outline, and whatever surrounds the map would cut it off. */
  .map:focus-visible {
    outline: none;
  }

  .map:focus-visible::after {
    position: absolute;
    inset: 0;
    border: 2px solid var(--focus);
    border-radius: inherit;
    content: '';
    pointer-events: none;
  }

  canvas {
    position: absolute;
    width: 100%;
    height: 100%;
  }

  .tip {
    position: absolute;
    z-index: 1;
    width: max-content;
    max-width: 46%;
    margin: 14px 0 0 14px;
    padding: 3px 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-small);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
    pointer-events: none;
  }

  .left {
    transform: translateX(calc(-100% - 28px));
  }

  .up {
    transform: translateY(calc(-100% - 28px));
  }

  .left.up {
    transform: translate(calc(-100% - 28px), calc(-100% - 28px));
  }
</style>
