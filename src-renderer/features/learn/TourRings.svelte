<script lang="ts">
  /** Frames around the controls that a step speaks of. They lie over the page and let all clicks through. */
  const { testIds }: { testIds: readonly string[] } = $props()
  const FOLLOW_EVERY_MS = 150
  let boxes = $state.raw<readonly { readonly testId: string; readonly box: DOMRect }[]>([])

  // Controls appear late and move with the panels, and no event tells of all that.
  $effect(() => {
    const wanted = testIds
    const follow = () => {
      boxes = wanted.flatMap((testId) => {
        const box = [...document.querySelectorAll(`[data-testid=${testId}]`)]
          .map((element) => element.getBoundingClientRect())
          .find(({ width }) => width > 0)
        return box === undefined ? [] : [{ testId, box }]
      })
    }
    follow()
    const timer = setInterval(follow, FOLLOW_EVERY_MS)
    return () => clearInterval(timer)
  })
</script>

{#each boxes as { testId, box } (testId)}
  <div
    data-testid="tour-ring"
    data-around={testId}
    style:left="{box.left}px"
    style:top="{box.top}px"
    style:width="{box.width}px"
    style:height="{box.height}px"
  ></div>
{/each}

<style>
  div {
    position: fixed;
    z-index: 6;
    border: 2px solid var(--accent);
    border-radius: var(--radius);
    box-shadow: 0 0 0 3px color-mix(in srgb, var(--accent) 25%, transparent);
    pointer-events: none;
    animation: arrive var(--glide) var(--ease);
  }

  @keyframes arrive {
    from {
      box-shadow: 0 0 0 14px color-mix(in srgb, var(--accent) 35%, transparent);
    }
  }
</style>
