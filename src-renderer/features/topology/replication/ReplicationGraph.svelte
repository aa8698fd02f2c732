<script lang="ts">
  import type { Topology } from '../../../../src-main/contract/model.ts'
  import { opensMenu } from '../../../ui/opens-menu.ts'
  import WithTerms from '../../../ui/WithTerms.svelte'
  import type { Box, Point } from '../../../ui/geometry.ts'
  import { replicationTree } from './replication-tree.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { groupByShard, type ShardGroup } from '../shard-groups.ts'
  import { shardColor } from '../../../ui/shard-colors.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openActionMenu } from '../../actions/action-menu.ts'
  import FaultLayer from '../../sandbox/faults/FaultLayer.svelte'
  import { TraceShow } from '../trace-show.svelte.ts'
  import BacklogPicture from './BacklogPicture.svelte'
  import ServerCard from './ServerCard.svelte'
  import WatchedBy from './WatchedBy.svelte'

  /** Servers without cluster mode: who copies whom, how far each of them is, and who watches. */
  const { topology, connectionId }: { topology: Topology; connectionId: string } = $props()
  const app = getApp()
  const text = $derived(app.messages.replication)
  /** What the backlog and the margins take up beside the tree. */
  const ASIDE = 172 + 16
  const MARGINS = 2 * 16 + 2 * 13
  /** In a narrower view, the backlog stands below the tree. */
  const ROOMY_FROM = 640
  let width = $state(0)
  const rows = $derived(
    groupByShard(topology).map((group) => ({
      group,
      tree: replicationTree(group, width - MARGINS - (group.replicas.length === 0 || width < ROOMY_FROM ? 0 : ASIDE)),
      watch: watchOf(group),
    })),
  )

  const portTells = $derived(new Set(topology.nodes.map(({ port }) => port)).size === topology.nodes.length)

  const show = new TraceShow()
  $effect(() => {
    const { latest } = app.traces
    if (latest?.connectionId === connectionId) show.play(latest.trace)
  })
  $effect(() => () => show.stop())
  /** The servers that the latest command went to, for a moment, or those of the selected trace. */
  const asked = $derived.by(() => {
    const { current } = app.selection
    const trace =
      show.trace ??
      (current.kind === 'trace'
        ? app.traces.of(connectionId).traces.find(({ id }) => id === current.traceId)
        : undefined)
    return new Set(trace?.hops.map(({ node }) => displayAddress(node)))
  })

  let canvas: HTMLElement
  let places = $state.raw<ReadonlyMap<number, Box>>(new Map())
  $effect(() => {
    void [rows, app.messages]
    measure()
  })

  /** The browser lays out the cards and the sentinels, so their places are known only afterwards. */
  function measure() {
    if (app.shownSandbox === undefined) return
    const { left, top } = canvas.getBoundingClientRect()
    places = new Map(
      [...canvas.querySelectorAll<HTMLElement>('[data-port]')].map((element) => {
        const { x, y, width, height } = element.getBoundingClientRect()
        return [
          Number(element.dataset['port']),
          { x: x - left + canvas.scrollLeft, y: y - top + canvas.scrollTop, width, height },
        ]
      }),
    )
  }

  function openLinkMenu(replicaId: string, at: Point, opener: Element) {
    const replica = topology.nodes.find(({ nodeId }) => nodeId === replicaId)
    const source = topology.nodes.find(({ nodeId }) => nodeId === replica?.primaryId)
    if (replica !== undefined && source !== undefined)
      openActionMenu({ link: [source.port, replica.port] }, at, opener, app)
  }

  function watchOf({ shard }: ShardGroup) {
    return topology.sentinelGroups?.find(
      ({ primaryId }) => shard !== undefined && [shard.primaryId, ...shard.replicaIds].includes(primaryId),
    )
  }
</script>

<div
  class="canvas"
  bind:this={canvas}
  bind:clientWidth={width}
  ontransitionend={measure}
  onscrollcapture={measure}
  data-testid="replication-graph"
>
  {#each rows as { group, tree, watch } (group.shard?.letter ?? '')}
    {const { shard, primary } = $derived(group)}
    <section aria-label={text.tree(shard?.letter ?? '')} style:--shard={shardColor(shard?.colorIndex)}>
      {#if watch !== undefined}<WatchedBy group={watch} />{/if}
      <div class={['row', { narrow: width < ROOMY_FROM }]}>
        {#if group.replicas.length > 0}
          <BacklogPicture
            {primary}
            {shard}
            replicas={tree.cards.filter(
              ({ node }) => node.primaryId !== undefined && node.primaryId === primary?.nodeId,
            )}
          />
        {/if}
        <div class="tree" style:width="{tree.width}px" style:height="{tree.height}px">
          <svg width={tree.width} height={tree.height} aria-hidden="true">
            <defs>
              <marker
                id="arrow-{shard?.letter ?? ''}"
                viewBox="0 0 8 8"
                refX="6"
                refY="4"
                markerWidth="6"
                markerHeight="6"
                orient="auto"
              >
                <path d="M0 0L8 4L0 8z" />
              </marker>
            </defs>
            {#each tree.edges as { replicaId, path } (replicaId)}
              {const state = $derived(
                tree.cards.find(({ node }) => node.nodeId === replicaId)?.node.replication?.link?.state ?? 'connect',
              )}
              <path class="edge {state}" d={path} marker-end="url(#arrow-{shard?.letter ?? ''})" />
              {#if app.shownSandbox !== undefined}<path
                  class="reach"
                  d={path}
                  data-testid="tree-edge"
                  {@attach opensMenu((at, opener) => openLinkMenu(replicaId, at, opener))}
                />{/if}
            {/each}
          </svg>
          {#each tree.cards as card (card.node.nodeId)}<ServerCard
              {card}
              {shard}
              {portTells}
              isAsked={asked.has(displayAddress(card.node))}
            />{/each}
        </div>
      </div>
      {#if group.replicas.length > 0 && primary?.replication?.backlog !== undefined}<p>
          <WithTerms text={text.backlogHint} />
        </p>{/if}
    </section>
  {/each}
  <FaultLayer {places} />
</div>

<style>
  .canvas {
    position: relative;
    display: grid;
    flex: 1;
    gap: var(--space-3);
    align-content: start;
    min-height: 0;
    padding: var(--space-1) var(--space-4) var(--space-3);
    overflow: auto;
  }

  section {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3) var(--space-3);
    border: 1px solid color-mix(in srgb, var(--shard) 32%, var(--line));
    border-radius: var(--radius-large);
    background: color-mix(in srgb, var(--shard) 5%, var(--surface-sunken));
  }

  .row {
    display: flex;
    gap: var(--space-4);
    align-items: center;
    min-width: 0;
    overflow-x: auto;
  }

  .narrow {
    flex-direction: column-reverse;
    align-items: start;
  }

  .tree {
    position: relative;
    flex: none;
  }

  .edge {
    fill: none;
    stroke: var(--shard);
    stroke-width: 1.75;
  }

  .reach {
    fill: none;
    stroke: transparent;
    stroke-width: 14;
    cursor: context-menu;
  }

  .connect,
  .connecting {
    stroke: var(--bad);
    stroke-dasharray: 3 5;
  }

  .sync {
    stroke-dasharray: 8 4;
    animation: flow 0.9s linear infinite;
  }

  marker path {
    fill: var(--shard);
  }

  p {
    max-width: 110ch;
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;
  }

  @keyframes flow {
    to {
      stroke-dashoffset: -12;
    }
  }

  @media (prefers-reduced-motion: reduce) {
    .sync {
      animation: none;
    }
  }
</style>
