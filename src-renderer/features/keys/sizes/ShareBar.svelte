<script lang="ts">
  import { shardColor } from '../../../ui/shard-colors.ts'

  interface Props {
    /** Each in the colour of its shard, as a share of the whole bar. */
    parts: readonly { readonly share: number; readonly colorIndex: number | undefined; readonly title?: string }[]
    /** Where to draw a line. */
    mark?: number
  }
  const { parts, mark }: Props = $props()
  /** A hundred shards in a hundred rows would be too many elements, and too thin to see. */
  const MAX_PARTS = 16
  const drawn = $derived(
    parts.length <= MAX_PARTS
      ? parts
      : [{ share: parts.reduce((sum, { share }) => sum + share, 0), colorIndex: undefined, title: undefined }],
  )
</script>

<span class="bar" aria-hidden="true">
  {#each drawn as { share, colorIndex, title }, at (at)}<span
      {title}
      style:width="{100 * share}%"
      style:background={shardColor(colorIndex)}
    ></span>{/each}
  {#if mark !== undefined}<span class="mark" style:left="{100 * mark}%"></span>{/if}
</span>

<style>
  .bar {
    position: relative;
    display: inline-flex;
    width: var(--bar-width, 64px);
    height: 10px;
    border-radius: 2px;
    background: var(--surface-hover);
    vertical-align: -1px;
  }

  .mark {
    position: absolute;
    top: -3px;
    bottom: -3px;
    width: 2px;
    margin-left: -1px;
    background: var(--ink);
  }
</style>
