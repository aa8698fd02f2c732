<script lang="ts">
  interface Props {
    label: string
    /** From 0 to 1; undefined while it is not known how much there is to do. */
    share: number | undefined
    /** Without it, the bar is as wide as its parent. */
    widthPx?: number
    /** In a row, it takes the room that the others leave. */
    grows?: boolean
  }

  const { label, share, widthPx, grows }: Props = $props()
  const width = $derived(widthPx === undefined ? undefined : `${widthPx}px`)
</script>

{#if share === undefined}
  <progress aria-label={label} class={{ grows }} style:width></progress>
{:else}
  <progress aria-label={label} class={{ grows }} style:width value={share}></progress>
{/if}

<style>
  progress {
    width: 100%;
    height: 8px;
    overflow: hidden;
    border: 0;
    border-radius: 4px;
    background: var(--surface-hover);
    appearance: none;
  }

  .grows {
    flex: 1 1 80px;
    min-width: 80px;
  }

  progress:indeterminate {
    animation: pulse 1s infinite alternate;
  }

  progress::-webkit-progress-bar {
    background: transparent;
  }

  progress::-webkit-progress-value {
    background: var(--accent);
    transition: width var(--smooth);
  }

  @keyframes pulse {
    to {
      background: var(--accent);
    }
  }
</style>
