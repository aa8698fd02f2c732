<script lang="ts">
  import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { formatDuration } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { placeOf, replyLabel, replyTone } from './trace-story.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { trace, topology }: { trace: CommandTrace; topology: Topology | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.trace)
</script>

<ol>
  {#each trace.hops as hop, index (index)}
    {const place = $derived(placeOf(hop, topology))}
    <li class={replyTone(hop.reply)}>
      <span class="number">{index + 1}</span>
      <div>
        <p class="node">
          <ShardBadge letter={place.letter} colorIndex={place.colorIndex} hollow={place.isReplica} /><code>
            {displayAddress(hop.node)}
          </code><span class="time">{formatDuration(hop.durationMs)}</span>
        </p>
        <p class="reason">{text.reason[hop.reason]}{hop.asking ? ` · ${text.asking}` : ''}</p>
        <p class="reply"><code>{replyLabel(hop.reply)}</code></p>
      </div>
    </li>
  {/each}
</ol>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 22px 1fr;
    gap: 10px;
    padding-bottom: var(--space-4);
  }

  li:last-child {
    padding-bottom: 0;
  }

  li:not(:last-child)::before {
    content: '';
    position: absolute;
    top: 24px;
    bottom: 0;
    left: 10px;
    width: 2px;
    background: var(--line-strong);
  }

  .number {
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border: 1.5px solid var(--hop);
    border-radius: 50%;
    color: var(--hop);
    font-size: var(--text-small);
    font-weight: 700;
  }

  .ok {
    --hop: var(--ok);
    --hop-soft: var(--ok-soft);
  }

  .redirect {
    --hop: var(--redirect);
    --hop-soft: var(--redirect-soft);
  }

  .ask {
    --hop: var(--ask);
    --hop-soft: var(--ask-soft);
  }

  .bad {
    --hop: var(--bad);
    --hop-soft: var(--bad-soft);
  }

  .node {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 22px;
  }

  .time {
    margin-left: auto;
    color: var(--ink-faint);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .reason {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .reply code {
    display: inline-block;
    margin-top: 3px;
    padding: 1px 7px;
    border-radius: var(--radius-small);
    background: var(--hop-soft);
    color: var(--hop);
    font-weight: 600;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
