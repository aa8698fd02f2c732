<script lang="ts">
  import type { ShardProgress, WalkProgress } from '../../../src-main/contract/model.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import NodeTag from '../../ui/NodeTag.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { formatCount, formatShare } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { progress }: { progress: WalkProgress } = $props()
  const MAX_SHARDS = 12
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys.walk)
  const { shards } = $derived(progress)
  const troubled = $derived(shards.filter(({ state }) => state === 'waiting' || state === 'failed'))
  const busyShare = $derived(Math.max(0, ...shards.map(({ load }) => load.busyShare)))
  const commandsPerS = $derived(shards.reduce((sum, { load }) => sum + load.commandsPerS, 0))
  const isRunning = $derived(shards.some(({ state }) => state === 'scanning') && commandsPerS > 0)
  const most = $derived(`${Math.round(100 * progress.mostBusyShare)}%`)

  function wordsOf({ node, state, foundCount, keyCount }: ShardProgress): string {
    return `${formatAddress(node)} · ${text.states[state]} · ${text.found(formatCount(foundCount), keyCount === undefined ? '?' : formatCount(keyCount))}`
  }
</script>

<div class="walk" data-testid="walk">
  <div class="line">
    <ul aria-label={text.label}>
      {#each shards.slice(0, MAX_SHARDS) as shard, at (at)}
        <li title={wordsOf(shard)} data-testid="walk-shard" data-state={shard.state}>
          <ShardBadge letter={shard.node.shard} colorIndex={shard.node.colorIndex} />
          <span class="count">
            {formatCount(shard.foundCount)}
            <span
              class="bar"
              role="progressbar"
              aria-label={wordsOf(shard)}
              aria-valuenow={Math.floor(100 * shard.doneShare)}
              style:--shard={shardColor(shard.node.colorIndex)}
              style:--done="{100 * shard.doneShare}%"
            ></span>
          </span>
        </li>
      {/each}
      {#if shards.length > MAX_SHARDS}<li>{text.more(shards.length - MAX_SHARDS)}</li>{/if}
    </ul>
    <span class="load" data-testid="walk-load" data-share={isRunning ? busyShare : 0}>
      {isRunning ? text.load(formatShare(busyShare), most, formatCount(commandsPerS)) : text.idle(most)}
    </span>
  </div>
  <div class="troubles" role="status" data-testid="walk-troubles">
    {#each troubled.slice(0, MAX_SHARDS) as { node, state, failure }, at (at)}
      <p class={state}>
        <NodeTag {node} />
        {state === 'waiting' ? text.waiting : text.failed}
        <span class="why">{i18n.messages.render(failure ?? '')}</span>
      </p>
    {/each}
    {#if troubled.length > MAX_SHARDS}<p>{text.more(troubled.length - MAX_SHARDS)}</p>{/if}
    {#if progress.haveSlotsMoved}<p>{text.moved}</p>{/if}
    {#if progress.forbiddenCount > 0}<p>{text.forbidden(formatCount(progress.forbiddenCount))}</p>{/if}
    {#if progress.unservedSlotCount > 0}<p class="failed">
        {text.unserved(formatCount(progress.unservedSlotCount))}
      </p>{/if}
  </div>
</div>

<style>
  .walk {
    flex: 1;
    min-width: 0;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  .line,
  ul,
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }

  .line,
  ul {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-1) var(--space-3);
  }

  ul {
    justify-content: start;
    margin: 0;
    padding: 0;
    list-style: none;
  }

  .count {
    display: grid;
    min-width: 48px;
    line-height: 1.3;
  }

  .bar {
    height: 3px;
    border-radius: 2px;
    background: linear-gradient(to right, var(--shard) var(--done), var(--line) var(--done));
  }

  p {
    margin-top: var(--space-1);
    color: var(--warn);
    overflow-wrap: anywhere;
  }

  .failed {
    color: var(--bad);
  }

  .why {
    color: var(--ink-soft);
  }
</style>
