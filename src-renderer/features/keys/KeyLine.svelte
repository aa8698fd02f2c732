<script lang="ts">
  import type { FolderRow, KeyFacts, KeyRow } from '../../../src-main/contract/keys.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { formatBytes, formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { formatTimeLeft } from './values/member-form.ts'

  const { row, facts }: { row: KeyRow | FolderRow; facts: KeyFacts | undefined } = $props()
  /** Deeper rows would leave no room for the name. */
  const MAX_INDENTS = 6
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys)
  const isGone = $derived(facts?.type === 'none')
  const timeLeft = $derived(facts?.ttlMs === undefined || facts.ttlMs < 0 ? undefined : formatTimeLeft(facts.ttlMs))
</script>

<span class="indent" style:width="{14 * Math.min(row.depth, MAX_INDENTS)}px"></span>
{#if row.kind === 'folder'}
  <span class={['twist', { open: row.isOpen }]}><Icon name="chevron" size={14} /></span>
  <span class="name truncate"><bdi data-testid="key-label">{row.label}</bdi></span>
  <span class="fact" data-testid="folder-count">{formatCount(row.keyCount)}</span>
{:else}
  <span title={row.owner && text.place(row.slot, formatAddress(row.owner))}>
    <ShardBadge letter={row.owner?.shard} colorIndex={row.owner?.colorIndex} />
  </span>
  <span class={['name truncate', { gone: isGone }]} title={row.name?.slice(0, 1000) ?? text.tooLong}>
    <bdi data-testid="key-label">{row.label}</bdi>
  </span>
  {#if timeLeft !== undefined}<span class="fact expires" title={text.expiresIn(timeLeft)}>
      <Icon name="hourglass" size={11} />{timeLeft}
    </span>{/if}
  <span class="fact type truncate" data-testid="key-type" title={facts?.failure && i18n.messages.render(facts.failure)}>
    {isGone ? text.gone : (facts?.type ?? (facts === undefined ? '' : '?'))}
  </span>
  <span class="fact size">{facts?.sizeBytes === undefined ? '' : formatBytes(facts.sizeBytes)}</span>
{/if}

<style>
  bdi {
    white-space-collapse: preserve;
  }

  span {
    flex: none;
  }

  .indent {
    margin-right: -6px;
  }

  .twist {
    display: grid;
    place-items: center;
    width: 20px;
    color: var(--ink-faint);
    rotate: -90deg;
  }

  .twist.open {
    rotate: none;
  }

  .name {
    flex: 1;
    font-family: var(--mono);
    font-size: var(--text-small);
  }

  .gone {
    color: var(--ink-faint);
    text-decoration: line-through;
  }

  .fact {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  .expires {
    display: flex;
    align-items: center;
    gap: 2px;
  }

  .type {
    min-width: 44px;
    max-width: 72px;
  }

  .size {
    min-width: 50px;
    text-align: right;
  }
</style>
