<script lang="ts">
  import { ICONS } from '../../../ui/icons.ts'
  import { breakable } from './fault-actions.ts'
  import type { Box, Disc } from '../../../ui/geometry.ts'
  import { areDrawn, linkLines } from '../../topology/link-lines.ts'
  import { type FaultMark, marksByPort } from './standing-faults.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { sceneIn } from '../../actions/run-action.ts'
  import { FAULT_ICONS } from './fault-icons.ts'
  import Lasso from './Lasso.svelte'
  import LinkLines from './LinkLines.svelte'
  import { pickedPorts } from './picking.ts'

  /*
   * Lies over a picture of a sandbox: its faults, the links of the selected node, and the lasso. It needs only each
   * node's place, so graph, tree and canvas share it. Its parent must be positioned.
   */
  interface Props {
    /** Where the nodes are, by port, seen from the parent's corner. */
    places: ReadonlyMap<number, Box>
    /** The ring of slots. It can be dragged, so no link may lie on it. */
    disc?: Disc | undefined
    beginsLasso?: (event: PointerEvent) => boolean
  }
  const { places, disc, beginsLasso = () => true }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.faults)
  /** In a larger sandbox a node has too many links to draw. The dialog reaches them all. */
  const LINKS_OFFERED_UP_TO = 24
  const MARK_STEP = 19

  const sandbox = $derived(app.shownSandbox)
  const mayBreak = $derived.by(() => {
    const scene = sandbox && sceneIn(app)
    return scene !== undefined && breakable(scene) !== undefined
  })
  const picked = $derived(sandbox === undefined ? [] : pickedPorts(app))
  const offered = $derived.by(() => {
    const [port] = picked
    if (
      !mayBreak ||
      port === undefined ||
      picked.length > 1 ||
      places.size > LINKS_OFFERED_UP_TO ||
      sandbox?.barredFaults.cut !== undefined
    )
      return []
    return (sandbox?.nodes ?? []).filter((node) => node.port !== port).map((node) => [port, node.port] as const)
  })
  const lines = $derived(linkLines(sandbox?.faults.links ?? [], offered, places, disc))
  const marks = $derived.by(() => {
    if (sandbox === undefined) return new Map<number, readonly FaultMark[]>()
    return marksByPort(
      areDrawn(sandbox.faults.links) ? { ...sandbox, faults: { ...sandbox.faults, links: [] } } : sandbox,
    )
  })
  const wanted = $derived(app.drills.duePorts(sandbox?.sandboxId))
</script>

{#if sandbox !== undefined}
  <svg role="group" aria-label={text.label} data-testid="fault-layer">
    {#each wanted as port (port)}
      {const box = $derived(places.get(port))}
      {#if box}<rect
          class="wanted"
          role="img"
          aria-label="{port}{app.messages.app.colon}{text.next}"
          data-testid="wanted-{port}"
          x={box.x - 3}
          y={box.y - 3}
          width={box.width + 6}
          height={box.height + 6}
          rx="11"
        />{/if}
    {/each}
    {#if app.selection.current.kind === 'ports'}
      {#each picked as port (port)}
        {#if places.has(port)}<rect class="picked" data-testid="picked-{port}" {...places.get(port)} rx="8" />{/if}
      {/each}
    {/if}
    {#if lines.length > 0}<LinkLines {lines} boxes={[...places.values()]} {disc} />{/if}
    {#each marks as [port, own] (port)}
      {const box = $derived(places.get(port))}
      {#each box === undefined ? [] : own as mark, index (mark)}
        <g
          class={['mark', { cut: mark === 'cut' }]}
          role="img"
          aria-label="{port}{app.messages.app.colon}{text.has[mark]}"
          data-testid="fault-{mark}-{port}"
          transform="translate({box!.x + box!.width - 12 - index * MARK_STEP} {box!.y + 1})"
        >
          <circle r="8.5" />
          <path transform="scale(0.72) translate(-8 -8)" d={ICONS[FAULT_ICONS[mark]]} />
        </g>
      {/each}
    {/each}
    {#if mayBreak}<Lasso {places} begins={beginsLasso} />{/if}
  </svg>
{/if}

<style>
  svg {
    position: absolute;
    top: 0;
    left: 0;
    width: 1px;
    height: 1px;
    overflow: visible;
    pointer-events: none;
  }

  rect {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2.5;
  }

  .picked {
    stroke: var(--ink);
    fill: color-mix(in srgb, var(--accent) 10%, transparent);
  }

  .wanted {
    stroke-dasharray: 7 4;
    stroke-width: 3;
    animation: beckon 0.7s ease-in-out 6 alternate;
  }

  .mark circle {
    fill: var(--warn);
    stroke: var(--surface-raised);
  }

  .cut circle {
    fill: var(--bad);
  }

  .mark path {
    fill: none;
    stroke: var(--surface-raised);
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 1.8;
  }

  @keyframes beckon {
    to {
      stroke-opacity: 0.25;
    }
  }
</style>
