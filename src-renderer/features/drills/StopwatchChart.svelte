<script lang="ts">
  import type { StopwatchReading } from '../../../src-main/contract/model.ts'
  import { formatCount, formatMs } from '../../../src-main/shared/format.ts'
  import { MARKS, verdictOf } from './runs.ts'
  import { formatTick, percentAt, ticksIn } from '../metrics/time-chart.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Figures from './Metrics.svelte'

  /** The stages of one failover on a time line: a dot for what was measured, on a bar for what the rules allow. */
  const { reading }: { reading: StopwatchReading } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.stopwatch)
  const range = $derived({
    fromMs: 0,
    toMs: 1.04 * Math.max(...MARKS.flatMap((mark) => [reading.predictedMs[mark].mostMs, reading.marksMs[mark] ?? 0])),
  })
  const ticks = $derived(ticksIn(range, 6))
  const at = (timeMs: number): string => `${percentAt(timeMs, range)}%`
</script>

<Figures
  figures={[
    {
      id: 'without-service',
      name: text.withoutService,
      value: reading.withoutServiceMs === undefined ? undefined : formatMs(reading.withoutServiceMs),
    },
    { id: 'node-timeout', name: i18n.messages.drills.run.nodeTimeout, value: formatMs(reading.nodeTimeoutMs) },
    { id: 'successor', name: text.successor, value: `${reading.lostPort} → ${reading.successorPort ?? '?'}` },
    { id: 'votes', name: text.votes, value: text.votesOf(reading.votes, reading.votesNeeded) },
  ]}
/>
<table data-testid="stopwatch">
  <thead class="text-note">
    <tr>
      <th scope="col">{text.stage}</th>
      <td class="track" aria-hidden="true">
        {#each ticks as tickMs (tickMs)}<span class="tick" style:left={at(tickMs)}>{formatTick(tickMs)}</span>{/each}
      </td>
      <th scope="col" class="number"><i class="dot"></i>{text.measured}</th>
      <th scope="col" class="number"><i class="span"></i>{text.predicted}</th>
    </tr>
  </thead>
  <tbody>
    {#each MARKS as mark (mark)}
      {const { leastMs, mostMs } = $derived(reading.predictedMs[mark])}
      {const atMs = $derived(reading.marksMs[mark])}
      {const verdict = $derived(verdictOf(reading, mark))}
      <tr class={{ off: verdict === 'early' || verdict === 'late' }} data-testid="mark-{mark}" data-ms={atMs}>
        <th scope="row"><strong>{text.marks[mark]}</strong><small class="text-note">{text.hints[mark]}</small></th>
        <td class="track" aria-hidden="true">
          {#each ticks as tickMs (tickMs)}<i class="rule" style:left={at(tickMs)}></i>{/each}
          <i class="span" style:left={at(leastMs)} style:width={at(mostMs - leastMs)}></i>
          {#if atMs !== undefined}<i class="dot" style:left={at(atMs)}></i>{/if}
        </td>
        <td class="number">
          <strong>
            {atMs === undefined ? '–' : formatMs(atMs)}
          </strong>{#if verdict === 'early' || verdict === 'late'}<small class="text-note">
              {text.verdicts[verdict]}
            </small>{/if}
        </td>
        <td class="number soft text-note">{formatCount(Math.round(leastMs))}–{formatMs(mostMs)}</td>
      </tr>
    {/each}
  </tbody>
</table>
<p class="note">{text.resolution(formatMs(reading.resolutionMs))}</p>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }

  th,
  td {
    padding: 2px var(--space-3) 2px 0;
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }

  small {
    display: block;
    line-height: 1.2;
  }

  .number {
    padding: 0 0 0 var(--space-4);
    text-align: right;
  }

  .track {
    position: relative;
    width: 100%;
  }

  .track > * {
    position: absolute;
    top: 50%;
    transform: translate(-50%, -50%);
  }

  i {
    display: inline-block;
  }

  th i {
    margin-right: 6px;
    vertical-align: -1px;
  }

  .rule {
    width: 1px;
    height: 100%;
    background: var(--line);
  }

  .span {
    width: 20px;
    min-width: 3px;
    height: 11px;
    border: 1px solid var(--accent);
    border-radius: 3px;
    background: var(--accent-soft);
  }

  .track .span {
    height: 16px;
    transform: translateY(-50%);
  }

  .dot {
    width: 11px;
    height: 11px;
    border-radius: 50%;
    background: var(--ink);
  }

  .off .dot {
    background: var(--warn);
  }

  .off .number:not(.soft) * {
    color: var(--warn);
  }
</style>
