<script lang="ts">
  import { formatDuration } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { CLIENT, HEAD, labelChars, LANE_HALF, laneGap, laneX, ROW, rowTop } from './sequence-layout.ts'
  import { clipText, shortenLeft } from '../../ui/text-width.ts'
  import type { Sequence, SequenceRow } from './trace-sequence.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { sequence, shown, command, room }: { sequence: Sequence; shown: number; command: string; room: number } =
    $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.traceView)

  const gap = $derived(laneGap(sequence.lanes.length, room))
  const width = $derived(laneX(sequence.lanes.length - 1, gap) + LANE_HALF + 8)
  const height = $derived(rowTop(sequence.rows.length) + 12)
  const rows = $derived(
    sequence.rows
      .slice(0, shown)
      .map((row, index) => ({ row, y: rowTop(index) + ROW / 2 + 6, isLast: index === shown - 1 })),
  )

  function wordsOf(row: Exclude<SequenceRow, { kind: 'table' }>): string {
    const chars = labelChars(row.lane, gap)
    if (row.kind === 'request') return clipText(command, chars)
    if (row.kind === 'asking') return row.text
    return `${clipText(row.text, chars - 9)}  ${formatDuration(row.hop.durationMs)}`
  }

  function tableWords(row: Extract<SequenceRow, { kind: 'table' }>): string {
    if (row.change === undefined) return row.isRead ? text.tableRead : text.tableSame
    return text.tableNow(
      row.change.slot,
      `${row.change.after.letter ?? ''} ${displayAddress(row.change.after.address)}`.trim(),
    )
  }
</script>

<svg {width} {height} viewBox="0 0 {width} {height}" aria-hidden="true">
  <line class="life" x1={CLIENT} y1={HEAD} x2={CLIENT} y2={height} />
  <rect class="head" x={CLIENT - 50} y="8" width="100" height="28" rx="6" />
  <text class="name" x={CLIENT} y="26">{text.client}</text>
  {#each sequence.lanes as lane, index (displayAddress(lane.address))}
    <g style:--shard={shardColor(lane.colorIndex)}>
      <line class="life" x1={laneX(index, gap)} y1={HEAD} x2={laneX(index, gap)} y2={height} />
      <rect class="head node" x={laneX(index, gap) - LANE_HALF} y="8" width={2 * LANE_HALF} height="28" rx="6" />
      <rect class="badge" x={laneX(index, gap) - LANE_HALF + 6} y="12" width="20" height="20" rx="5" />
      <text class="letter" x={laneX(index, gap) - LANE_HALF + 16} y="26">{lane.letter ?? '?'}</text>
      <text class="name address" x={laneX(index, gap) + 12} y="26">
        {shortenLeft(displayAddress(lane.address), 2 * LANE_HALF - 36)}
      </text>
    </g>
  {/each}
  {#each rows as { row, y, isLast }, index (index)}
    {#if row.kind === 'table'}
      <g class={['row table', { changed: row.change !== undefined, last: isLast }]}>
        <rect x={CLIENT - 50} y={y - 15} width="320" height="22" rx="5" />
        <text x={CLIENT - 40} y={y + 1}>{tableWords(row)}</text>
      </g>
    {:else}
      {const far = $derived(laneX(row.lane, gap))}
      <g class={['row', row.kind, row.kind === 'reply' ? row.tone : '', { last: isLast }]}>
        {#if row.kind === 'reply'}
          <line x1={far} y1={y} x2={CLIENT + 8} y2={y} />
          <path d="M{CLIENT + 10} {y - 4}l-8 4l8 4" />
        {:else}
          <line x1={CLIENT} y1={y} x2={far - 8} y2={y} />
          <path d="M{far - 10} {y - 4}l8 4l-8 4" />
        {/if}
        <text x={CLIENT + 16} y={y - 6}>{wordsOf(row)}</text>
      </g>
    {/if}
  {/each}
</svg>

<style>
  svg {
    display: block;
  }

  text {
    fill: var(--ink);
    font: 600 var(--text-small) / 1 var(--mono);
    /* Keeps the text readable where a lane passes behind it. */
    paint-order: stroke;
    stroke: var(--surface);
    stroke-width: 4px;
    white-space: pre;
  }

  .life {
    stroke: var(--line-strong);
    stroke-dasharray: 3 4;
  }

  .head {
    fill: var(--surface-raised);
    stroke: var(--line-strong);
  }

  .node {
    stroke: var(--shard);
  }

  .badge {
    fill: var(--shard);
  }

  .name,
  .letter {
    stroke: none;
    text-anchor: middle;
  }

  .name {
    font-family: var(--sans);
  }

  .address {
    font-family: var(--mono);
  }

  .letter {
    fill: var(--shard-ink);
    font-family: var(--sans);
    font-weight: 700;
  }

  .row {
    --tone: var(--ink-soft);
  }

  .row line {
    stroke: var(--tone);
    stroke-width: 1.5;
  }

  .row path {
    fill: none;
    stroke: var(--tone);
    stroke-linejoin: round;
    stroke-width: 1.5;
  }

  .reply line {
    stroke-dasharray: 5 3;
  }

  .reply text,
  .asking text {
    fill: var(--tone);
  }

  .last line,
  .last path {
    stroke-width: 2.5;
  }

  .ok {
    --tone: var(--ok);
  }

  .redirect {
    --tone: var(--redirect);
  }

  .ask,
  .asking {
    --tone: var(--ask);
  }

  .bad {
    --tone: var(--bad);
  }

  .table rect {
    fill: var(--surface-hover);
  }

  .table text {
    stroke: none;
    font-family: var(--sans);
    font-weight: 500;
  }

  .table.changed rect {
    fill: var(--redirect-soft);
  }

  .table.changed text {
    fill: var(--redirect);
  }

  @media (prefers-reduced-motion: no-preference) {
    .row.last {
      animation: come 240ms ease-out;
    }
  }

  @keyframes come {
    from {
      opacity: 0;
      transform: translateX(-10px);
    }
  }
</style>
