<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import { slotMoves, moveEdges } from './slot-moves.ts'
  import { shardsByNode } from './shard-groups.ts'
  import { hopLegs } from '../trace/hop-path.ts'
  import { shareUnchanged } from '../../ui/structural-sharing.ts'
  import { layoutTopology } from './ring-or-grid.ts'
  import type { NodeBox } from './topology-layout.ts'
  import { getSelection } from '../../app/selection.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import FaultLayer from '../sandbox/faults/FaultLayer.svelte'
  import { getTraces } from '../trace/traces.svelte.ts'
  import HopPath from './HopPath.svelte'
  import MarkedNodes from './MarkedNodes.svelte'
  import MoveEdges from './MoveEdges.svelte'
  import NodeMark from './NodeMark.svelte'
  import ShardPlate from './ShardPlate.svelte'
  import { TraceShow } from './trace-show.svelte.ts'
  import SlotRingPicture from './SlotRingPicture.svelte'
  import SlotStrip from './SlotStrip.svelte'

  const { topology, connectionId }: { topology: Topology; connectionId: string } = $props()
  const i18n = getLanguage()
  const traces = getTraces()
  const selection = getSelection()
  const text = $derived(i18n.messages.topology)

  let width = $state(0)
  let height = $state(0)
  const layout = $derived(layoutTopology(topology, Math.max(width, 240), Math.max(height, 120)))
  let drawn: readonly NodeBox[] = []
  // Sorted by id, so that a failover moves the marks instead of swapping their contents.
  const boxes = $derived.by(() => {
    const sorted = layout.nodes.toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1))
    drawn = shareUnchanged(drawn, sorted, (box) => box.nodeId)
    return drawn
  })
  const nodes = $derived(new Map(topology.nodes.map((node) => [node.nodeId, node])))
  const shards = $derived(shardsByNode(topology))
  const portTells = $derived(new Set(topology.nodes.map(({ port }) => port)).size === topology.nodes.length)
  const edges = $derived(moveEdges(slotMoves(topology), layout))
  const places = $derived(
    new Map(boxes.map(({ nodeId, x, y, width, height }) => [nodes.get(nodeId)?.port ?? 0, { x, y, width, height }])),
  )

  const show = new TraceShow()
  $effect(() => {
    const { latest } = traces
    if (latest?.connectionId === connectionId) show.play(latest.trace)
  })
  $effect(() => () => show.stop())
  const selectedTrace = $derived.by(() => {
    const { current } = selection
    return current.kind === 'trace'
      ? traces.of(connectionId).traces.find((trace) => trace.id === current.traceId)
      : undefined
  })
  // Selecting a trace stops the animation of another one. A command that runs later is animated again.
  $effect(() => {
    if (selectedTrace !== undefined) show.stop()
  })
  const live = $derived(show.trace !== undefined)
  const shownTrace = $derived(show.trace ?? selectedTrace)
  const legs = $derived(shownTrace === undefined ? [] : hopLegs(shownTrace, topology, layout))
  const visited = $derived(new Set(legs.map((leg) => leg.nodeId)))

  /** `bind:clientWidth` would measure at once, and so build the graph in the task that builds all around it. */
  function measureInFrame(canvas: HTMLElement) {
    const observer = new ResizeObserver(() => ([width, height] = [canvas.clientWidth, canvas.clientHeight]))
    observer.observe(canvas, { box: 'border-box' })
    return () => observer.disconnect()
  }
</script>

{#if boxes.some(({ form }) => form === 'chip')}<MarkedNodes {topology} />{/if}
<div class="canvas" {@attach measureInFrame}>
  {#if width > 0}
    <!-- A click on the background only clears the selection. All nodes and shards can be reached with the keyboard. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
    <svg
      width={layout.width}
      height={layout.height}
      role="group"
      aria-label={text.label}
      onclick={() => selection.clear()}
    >
      {#if layout.ring}
        <SlotRingPicture ring={layout.ring} {topology} />
      {:else if topology.kind === 'cluster'}
        <SlotStrip {topology} width={layout.width} />
      {/if}
      {#each layout.shards as box (box.letter ?? '')}
        <ShardPlate {box} />
      {/each}
      {#each boxes as box (box.nodeId)}
        {const node = $derived(nodes.get(box.nodeId))}
        {#if node}
          <NodeMark
            {node}
            {box}
            {portTells}
            shard={shards.get(box.nodeId)}
            dimmed={!live && selectedTrace !== undefined && !visited.has(box.nodeId)}
          />
        {/if}
      {/each}
      <MoveEdges {edges} quiet={legs.length > 0} />
      {#key shownTrace}
        <HopPath {legs} {live} client={layout.client} />
      {/key}
    </svg>
    <FaultLayer {places} disc={layout.ring && { centre: layout.ring.centre, radius: layout.ring.outerRadius }} />
  {/if}
</div>

<style>
  .canvas {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
  }

  svg {
    display: block;
  }
</style>
