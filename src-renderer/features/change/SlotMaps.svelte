<script lang="ts">
  import { SHARD_COLOR_COUNT } from '../../ui/shard-colors.ts'
  import { type ChangeMap, slotRuns } from './change-map.ts'
  import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
  import { getTheme } from '../../app/theme.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { map, movedCount }: { map: ChangeMap; movedCount: number } = $props()
  const i18n = getLanguage()
  const theme = getTheme()
  const text = $derived(i18n.messages.changes.map)
  const TICKS = [0, 4096, 8192, 12288, 16383] as const
  const HEIGHT = 20
  /** Slots that stay are pale, so that those that move are seen first. */
  const STAYING = 0.32
  const runs = $derived([slotRuns(map.before, map.after), slotRuns(map.after, map.before)] as const)
  let width = $state(0)

  function paint(which: 0 | 1) {
    return (canvas: HTMLCanvasElement) => {
      void theme.shown
      const ctx = canvas.getContext('2d')
      if (ctx === null || width === 0) return
      const style = getComputedStyle(document.documentElement)
      const colors = Array.from({ length: SHARD_COLOR_COUNT }, (_, index) => style.getPropertyValue(`--shard-${index}`))
      const scale = (width * devicePixelRatio) / SLOT_COUNT
      canvas.width = Math.round(width * devicePixelRatio)
      canvas.height = Math.round(HEIGHT * devicePixelRatio)
      for (const { first, last, holder, isMoved } of runs[which]) {
        ctx.globalAlpha = isMoved || movedCount === 0 ? 1 : STAYING
        ctx.fillStyle =
          holder === -1
            ? style.getPropertyValue('--bad-soft')
            : (colors[(map.holders[holder]?.colorIndex ?? 0) % SHARD_COLOR_COUNT] ?? '')
        // A single slot is narrower than a pixel, and has to be seen all the same.
        ctx.fillRect(
          first * scale,
          0,
          Math.max(isMoved ? devicePixelRatio : 0, (last - first + 1) * scale),
          canvas.height,
        )
      }
    }
  }

  function anchor(slot: number): string {
    return slot === 0 ? 'translateX(0)' : slot === SLOT_COUNT - 1 ? 'translateX(-100%)' : 'translateX(-50%)'
  }
</script>

<div class="maps" role="img" aria-label={text.label(movedCount)} data-testid="change-map">
  <span>{text.now}</span>
  <div class="strip" bind:clientWidth={width}><canvas style:height="{HEIGHT}px" {@attach paint(0)}></canvas></div>
  <span>{text.after}</span>
  <div class="strip"><canvas style:height="{HEIGHT}px" {@attach paint(1)}></canvas></div>
  <div class="ticks">
    {#each TICKS as slot (slot)}<small style:left="{(slot / (SLOT_COUNT - 1)) * 100}%" style:transform={anchor(slot)}>
        {slot}
      </small>{/each}
  </div>
</div>

<style>
  .maps {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 4px var(--space-2);
    align-items: center;
  }

  span,
  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .strip {
    display: flex;
    border-radius: var(--radius-small);
    overflow: hidden;
  }

  canvas {
    width: 100%;
  }

  .ticks {
    position: relative;
    grid-column: 2;
    height: 16px;
  }

  small {
    position: absolute;
    color: var(--ink-faint);
  }
</style>
