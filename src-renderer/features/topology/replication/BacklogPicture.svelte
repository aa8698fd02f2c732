<script lang="ts">
  import type { Shard, TopologyNode } from '../../../../src-main/contract/model.ts'
  import { backlogRing, type RingReplica } from './backlog-ring.ts'
  import { formatBytes } from '../../../../src-main/shared/format.ts'
  import { shardColor } from '../../../ui/shard-colors.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  interface Props {
    primary: TopologyNode | undefined
    /** Those that copy the primary itself. */
    replicas: readonly RingReplica[]
    shard: Shard | undefined
  }
  const { primary, replicas, shard }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.replication)
  const SIZE = { width: 172, height: 172 }
  const CENTRE = { x: 84, y: 88 }
  const RADIUS = { inner: 46, outer: 57 }
  const ring = $derived(backlogRing(primary, replicas, CENTRE, RADIUS))

  function nameOf(nodeId: string): string {
    const node = replicas.find((replica) => replica.node.nodeId === nodeId)?.node
    return node === undefined ? '' : displayAddress(node)
  }
</script>

<figure style:--shard={shardColor(shard?.colorIndex)} data-testid="backlog" title={text.backlogHint}>
  {#if ring !== undefined && primary !== undefined}
    <svg
      width={SIZE.width}
      height={SIZE.height}
      role="img"
      aria-label={`${text.backlogOf(displayAddress(primary))}${i18n.messages.app.colon}${text.details.held(formatBytes(ring.heldBytes), formatBytes(ring.sizeBytes))}`}
    >
      <circle class="track" cx={CENTRE.x} cy={CENTRE.y} r={(RADIUS.inner + RADIUS.outer) / 2} />
      {#if ring.heldBytes > 0}<path class="held" d={ring.heldPath} />{/if}
      <path class="now" d="M{CENTRE.x} {CENTRE.y - RADIUS.outer - 2} V{CENTRE.y - RADIUS.inner + 4}" />
      <text class="title" x={CENTRE.x} y={CENTRE.y - 12}>{text.backlog}</text>
      <text class="size" x={CENTRE.x} y={CENTRE.y + 7}>{formatBytes(ring.sizeBytes)}</text>
      <text class="title" x={CENTRE.x} y={CENTRE.y + 23}>{text.holds(formatBytes(ring.heldBytes))}</text>
      {#each ring.marks as { nodeId, at, place } (nodeId)}{#if place !== undefined}<line
            x1={place.x}
            y1={place.y}
            x2={at.x}
            y2={at.y}
          />{/if}{/each}
      {#each ring.marks as mark (mark.nodeId)}
        <g
          class={['mark', { beyond: mark.isBeyond }]}
          style:transform="translate({mark.at.x}px, {mark.at.y}px)"
          data-testid="backlog-mark"
          data-beyond={mark.isBeyond}
        >
          <title>
            {text.markLabel(mark.number, nameOf(mark.nodeId), formatBytes(mark.missedBytes))}{mark.isBeyond
              ? ` (${text.beyond})`
              : ''}
          </title>
          <circle r="9" />
          <text y="4">{mark.number}</text>
        </g>
      {/each}
    </svg>
  {:else}
    <p>{primary?.replication === undefined ? text.unknownBacklog : text.noBacklog}</p>
  {/if}
</figure>

<style>
  figure {
    flex: none;
    width: 172px;
  }

  svg {
    display: block;
    overflow: visible;
  }

  .track {
    fill: none;
    stroke: var(--line);
    stroke-width: 12;
  }

  .held {
    fill: color-mix(in srgb, var(--shard) 55%, var(--surface-raised));
  }

  .now {
    stroke: var(--ink);
    stroke-width: 2;
  }

  text {
    fill: var(--ink-soft);
    font-size: 12px;
    text-anchor: middle;
  }

  .size {
    fill: var(--ink);
    font-size: 15px;
    font-weight: 600;
  }

  line {
    stroke: var(--shard);
    stroke-width: 1.5;
  }

  .mark {
    transition: transform var(--glide) var(--ease);
  }

  .mark circle {
    fill: var(--surface-raised);
    stroke: var(--shard);
    stroke-width: 1.5;
  }

  .mark text {
    fill: var(--shard);
    font-weight: 700;
  }

  .beyond circle {
    fill: var(--bad-soft);
    stroke: var(--bad);
    stroke-dasharray: 3 2;
  }

  .beyond text {
    fill: var(--bad);
  }

  p {
    padding: var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;
  }
</style>
