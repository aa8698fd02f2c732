<script lang="ts">
  import type { Comparison, SchemeResult } from '../../../../src-main/contract/model.ts'
  import { PARTITION_LIMITS } from '../../../../src-main/contract/partition.ts'
  import { formatCount, formatShare } from '../../../../src-main/shared/format.ts'
  import { arcsByNode, nodeLetter } from './scheme-picture.ts'
  import { shardColor } from '../../../ui/shard-colors.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getSchemes } from './schemes.svelte.ts'

  const { result, comparison }: { result: SchemeResult; comparison: Comparison } = $props()
  const i18n = getLanguage()
  const schemes = getSchemes()
  const text = $derived(i18n.messages.schemes)
  const words = $derived(text.kinds[result.scheme])
  const { before, after, movedCount, missCount, redirectCount, example } = $derived(result)
  const tallest = $derived(Math.max(...after.keyCounts.map(({ count, fairCount }) => Math.max(count, fairCount))))
  const share = (count: number): string => (before === undefined ? '–' : formatShare(count / comparison.keyCount))
  /** A fifth more than must be is chance. */
  const TOLERANCE = 1.2
</script>

<li data-testid="scheme-{result.scheme}">
  <svg class="ring" viewBox="-40 -40 80 80" role="img" aria-label={text.picture}>
    <title>{text.picture}</title>
    {#each arcsByNode(after.stretches, 33) as { nodeId, path } (nodeId)}<path
        d={path}
        stroke={shardColor(nodeId)}
        stroke-width="13"
      />{/each}
    {#each arcsByNode(before?.stretches ?? [], 20) as { nodeId, path } (nodeId)}<path
        d={path}
        stroke={shardColor(nodeId)}
        stroke-width="8"
      />{/each}
  </svg>
  <div class="what">
    <h3>
      {words.name}
      {#if result.scheme === 'virtual-ring'}
        <label>
          <input
            type="range"
            min="1"
            max={PARTITION_LIMITS.virtualNodes}
            data-testid="schemes-virtual"
            bind:value={schemes.virtualNodes}
            oninput={() => void schemes.compare()}
          />{text.points(schemes.virtualNodes)}
        </label>
      {/if}
    </h3>
    <code>{words.formula}</code>
    <span class="truncate">
      {comparison.exampleKey} → {words.position(formatCount(example.position))} → {nodeLetter(example.nodeId)}
    </span>
  </div>
  <div
    class="loads"
    role="img"
    aria-label={after.keyCounts.map(({ nodeId, count }) => `${nodeLetter(nodeId)} ${count}`).join(', ')}
  >
    {#each after.keyCounts as { nodeId, count, fairCount } (nodeId)}
      <span title="{nodeLetter(nodeId)}: {formatCount(count)}">
        <i style:height="{(100 * count) / tallest}%" style:background={shardColor(nodeId)}></i><b
          style:bottom="{(100 * fairCount) / tallest}%"
        ></b>
      </span>
    {/each}
  </div>
  <dl>
    <div>
      <dt>{text.fullest}</dt>
      <dd data-testid="imbalance" class={{ bad: after.imbalance > TOLERANCE }}>×{after.imbalance.toFixed(2)}</dd>
    </div>
    <div>
      <dt>{text.moved}</dt>
      <dd data-testid="moved" class={{ bad: movedCount > TOLERANCE * comparison.leastMovedCount }}>
        {share(movedCount)}
      </dd>
    </div>
    <div>
      <dt>{text.missed}</dt>
      <dd data-testid="missed" class={{ bad: missCount > 0 }}>{share(missCount)}</dd>
      {#if redirectCount > 0}<dd class="more">{formatCount(redirectCount)} MOVED</dd>{/if}
    </div>
  </dl>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 66px minmax(0, 1fr) 84px auto;
    gap: var(--space-3);
    align-items: center;
    padding: 6px var(--space-3);
  }

  li:not(:last-child) {
    border-bottom: 1px solid var(--line);
  }

  .ring {
    display: block;
    fill: none;
  }

  .what {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  h3,
  label {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    align-items: center;
    color: var(--ink);
    font-size: var(--text-body);
  }

  label {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
  }

  input {
    width: 80px;
    accent-color: var(--accent);
  }

  code {
    color: var(--ink);
    font-size: var(--text-small);
  }

  .loads {
    display: flex;
    gap: 2px;
    height: 44px;
  }

  .loads span {
    position: relative;
    display: flex;
    flex: 1;
    align-items: flex-end;
  }

  i {
    width: 100%;
    border-radius: 2px 2px 0 0;
  }

  b {
    position: absolute;
    width: 100%;
    border-top: 1.5px solid var(--ink);
  }

  dl {
    display: grid;
    grid-template-columns: 78px 88px 112px;
    align-items: start;
    text-align: right;
  }

  dt,
  .more {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
    white-space: nowrap;
  }

  dd {
    font-size: var(--text-large);
    font-weight: 700;
  }

  .bad {
    color: var(--warn);
  }
</style>
