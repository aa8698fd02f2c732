<script lang="ts">
  import type { SentinelGroup } from '../../../../src-main/contract/model.ts'
  import HealthMark from '../../../ui/HealthMark.svelte'
  import { opensMenu } from '../../../ui/opens-menu.ts'
  import { formatSeconds } from '../../../../src-main/shared/format.ts'
  import { majorityOf, opinionLook } from './sentinel-look.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openActionMenu } from '../../actions/action-menu.ts'
  import { pickedPorts, pickNode } from '../../sandbox/faults/picking.ts'

  /** The sentinels of one primary, with what each believes of it. */
  const { group }: { group: SentinelGroup } = $props()
  const app = getApp()
  const text = $derived(app.messages.sentinels)
  const isOneHost = $derived(new Set(group.sentinels.map(({ host }) => host)).size <= 1)

  /** A sandbox's sentinel can be selected, to give it a fault. */
  function choose(port: number, event: MouseEvent) {
    if (app.shownSandbox === undefined) app.layout.chooseTopologyMode('views')
    else pickNode({ port }, event, app)
  }
</script>

<div>
  <button type="button" class="all" data-testid="watched-by" onclick={() => app.layout.chooseTopologyMode('views')}>
    {app.messages.replication.watchedBy(group.name)}
  </button>
  {#each group.sentinels as sentinel (displayAddress(sentinel))}
    {const look = $derived(opinionLook(sentinel.opinion))}
    {const { port } = $derived(sentinel)}
    <button
      type="button"
      class="sentinel {look.tone}"
      title={look.word === 'silent' ? text.noAnswer : text.opinion[look.word]}
      aria-pressed={app.shownSandbox === undefined ? undefined : app.selection.hasPort(port)}
      data-testid="watcher-{port}"
      data-port={port}
      onclick={(event) => choose(port, event)}
      {@attach opensMenu((at, opener) =>
        openActionMenu({ ports: app.selection.hasPort(port) ? pickedPorts(app) : [port] }, at, opener, app),
      )}
    >
      <HealthMark tone={look.tone} shape={look.shape} size={12} /><span class="mono">
        {isOneHost ? `:${sentinel.port}` : displayAddress(sentinel)}
      </span>
      {#if look.word !== 'fine'}{look.word === 'silent' ? text.noAnswer : text.opinion[look.word]}{/if}
    </button>
  {/each}
  <span
    class="faint"
    title={group.isPartlyKnown
      ? text.partlyKnown
      : text.rule(
          group.quorum,
          majorityOf(group.sentinels.length),
          group.sentinels.length,
          formatSeconds(group.downAfterMs / 1000),
        )}
  >
    {group.isPartlyKnown
      ? app.messages.replication.quorumUnknown
      : app.messages.replication.quorum(group.quorum, group.sentinels.length)}
  </span>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 10px;
    align-items: center;
    padding: 4px 0;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  button {
    text-align: left;
    cursor: pointer;
  }

  .all {
    padding: 0;
    border: 0;
    background: none;
  }

  .all:hover {
    text-decoration: underline;
  }

  .sentinel {
    display: inline-flex;
    gap: 5px;
    align-items: center;
    padding: 2px 8px;
    border: 1px solid var(--line);
    border-radius: 11px;
    background: var(--surface-raised);
    color: var(--ink);
  }

  .sentinel:hover {
    border-color: var(--line-strong);
  }

  .warn {
    border-color: var(--warn);
    background: var(--warn-soft);
  }

  .bad {
    border-color: var(--bad);
    background: var(--bad-soft);
  }

  .faint {
    color: var(--ink-faint);
  }
</style>
