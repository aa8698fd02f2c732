<script lang="ts">
  import type { ProxyState } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../ui/FindingCard.svelte'
  import { formatClock, formatCount, formatDuration, formatShare } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import SkewBars from '../lab/SkewBars.svelte'

  const { proxy, connectionId }: { proxy: ProxyState; connectionId: string } = $props()
  const app = getApp()
  const text = $derived(app.messages.proxy.report)
  const { totals, findings, hotSlots, libraries, outages, tableFailure } = $derived(proxy.report)
  const figures = $derived([
    ['commands', formatCount(totals.commands)],
    ['redirects', formatShare((totals.moved + totals.ask) / Math.max(1, totals.commands))],
    ['staleMoved', formatCount(totals.staleMoved)],
    ['loops', formatCount(totals.loops)],
    ['crossSlot', formatCount(totals.crossSlot)],
    ['replicaReads', formatCount(totals.replicaReads)],
    ['errors', formatCount(totals.errors)],
    ['connections', formatCount(totals.connections)],
  ] as const)
  const named = $derived(libraries.map(({ name }) => name).filter((name) => name !== ''))
</script>

<header>
  <h3 class="truncate text-large flex-fill">
    {proxy.isRunning ? text.heading : text.lastHeading}{#if named.length > 0}<span data-testid="proxy-libraries">
        {named.join(', ')}
      </span>{/if}
  </h3>
  <button type="button" class="button quiet" data-testid="proxy-traces" onclick={() => app.layout.showDock('trace')}>
    {text.traces}
  </button>
  {#if proxy.isRunning}<button
      type="button"
      class="button quiet"
      data-testid="proxy-clear"
      onclick={() => void app.proxy.clear(connectionId)}
    >
      {text.clear}
    </button>{/if}
</header>
<dl>
  {#each figures as [name, figure] (name)}<div>
      <dt class="text-note">{text.figures[name]}</dt>
      <dd data-testid="proxy-{name}">{figure}</dd>
    </div>{/each}
</dl>
{#if tableFailure !== undefined}
  <FindingCard tone="warn" code="table">
    <strong>{text.noTable}</strong>
    <p><code>{tableFailure}</code></p>
  </FindingCard>
{/if}
{#each outages as { node, successor, sinceMs, lengthMs, isOver, closedConnections }, at (at)}
  {const length = $derived(lengthMs === 0 ? undefined : formatDuration(lengthMs))}
  <FindingCard tone="note" code="outage">
    <strong>
      {formatClock(sinceMs)} · {successor === undefined
        ? text.unreachable(displayAddress(node), formatDuration(lengthMs), isOver)
        : text.failover(displayAddress(node), displayAddress(successor), length)}
    </strong>
    <p>{closedConnections === 0 ? '' : text.closed(formatCount(closedConnections))}{text.follows}</p>
  </FindingCard>
{/each}
{#each findings as finding (`${finding.code} ${finding.library}`)}
  <FindingCard tone={finding.level === 'problem' ? 'warn' : 'note'} code={finding.code}>
    <strong>
      {finding.library === '' ? '' : `${finding.library} · `}{text.seen(finding)}{app.messages.app.colon}{formatCount(
        finding.count,
      )} ({formatShare(finding.share)})
    </strong>
    <p>{text.advice(finding)}</p>
    {#if finding.example !== undefined}<p>{text.example}<code>{finding.example}</code></p>{/if}
    {#if finding.setting !== undefined}<p>{text.setting(finding.library)}<code>{finding.setting}</code></p>{/if}
  </FindingCard>
{:else}
  {#if totals.commands === 0}
    <FindingCard tone="note" code="none"><strong>{text.waiting}</strong></FindingCard>
  {:else if outages.length === 0 && tableFailure === undefined}
    <FindingCard tone={totals.errors > 0 ? 'note' : 'ok'} code="none">
      <strong>{totals.errors > 0 ? text.seeTrace : text.nothing}</strong>
      <p>{text.notSeen}</p>
    </FindingCard>
  {/if}
{/each}
{#if hotSlots.length > 0}
  <SkewBars
    heading={text.hotSlots}
    total={totals.commands}
    bars={hotSlots
      .slice(0, 5)
      .map(({ slot, key, commands }) => ({ label: key, note: app.messages.lab.skew.slot(slot), count: commands }))}
  />
{/if}

<style>
  header {
    display: flex;
    align-items: center;
    min-width: 0;
  }

  h3 span {
    margin-left: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: var(--space-2) var(--space-3);
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }

  dl div {
    display: flex;
    flex-direction: column-reverse;
    justify-content: flex-end;
  }

  dd {
    font-size: var(--text-large);
    font-weight: 700;
  }

  code {
    color: var(--ink);
    font-size: var(--text-small);
  }
</style>
