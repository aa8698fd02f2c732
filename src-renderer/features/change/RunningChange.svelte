<script lang="ts">
  import type { ChangeInfo } from '../../../src-main/contract/trib.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import JobProgress from '../../ui/JobProgress.svelte'
  import { canSlow, nextPace, shareDone } from './change-progress.ts'
  import { shardsByNode } from '../topology/shard-groups.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  const { change, isHere }: { change: ChangeInfo; isHere: boolean } = $props()
  const app = getApp()
  const text = $derived(app.messages.changes.strip)
  const connection = $derived(app.connections.list.find(({ connectionId }) => connectionId === change.connectionId))
  const topology = $derived(app.topologies.of(change.connectionId))
  const shards = $derived(topology === undefined ? undefined : shardsByNode(topology))
  const title = $derived(app.messages.changes.titles[change.operationKind] ?? change.operationKind)
  const LANES_SHOWN = 2
  const lanes = $derived(change.lanes.slice(0, LANES_SHOWN))
  const percent = $derived(change.following === undefined ? Math.floor(shareDone(change) * 100) : 100)
  const jobs = $derived(app.messages.jobs)
  /** A backup has no journal, so it can only be stopped for good. */
  const canGoOn = $derived(change.operationKind !== 'backup')
  const moving = $derived(change.moving)

  async function tell(action: Promise<Awaited<ReturnType<typeof app.changes.stop>>>) {
    const result = await action
    if (!result.ok) app.notices.fail(result)
  }

  function pace(direction: 'slower' | 'faster') {
    void tell(app.changes.slow(change.changeId, nextPace(change, direction)))
  }

  function switchOver() {
    const { changeId } = change
    app.layout.confirm({
      title: jobs.import.switchTitle,
      lead: jobs.import.switchLead,
      action: jobs.import.switchOver,
      run: () => void tell(app.changes.switchOver(changeId)),
    })
  }

  async function showDetails() {
    if (!isHere) await app.showConnection(change.connectionId)
    app.changes.shownId = change.operationId ?? change.changeId
    app.layout.showDock('changes')
  }
</script>

<div class="change" data-testid="change-running" data-status={change.status}>
  <strong>
    {title}{#if change.kind === 'rollback'}<span class="soft"> · {text.goingBack}</span>{/if}
  </strong>
  {#if !isHere}<span class="soft truncate">{text.at(connection?.name ?? '')}</span>{/if}
  {#each lanes as { sourceId, targetId } (`${sourceId} ${targetId}`)}
    {const [source, target] = $derived([shards?.get(sourceId), shards?.get(targetId)])}
    <span class="lane">
      <ShardBadge letter={source?.letter ?? '+'} colorIndex={source?.colorIndex} /><Icon
        name="arrow"
        size={12}
      /><ShardBadge letter={target?.letter ?? '+'} colorIndex={target?.colorIndex} />
    </span>
  {/each}
  {#if change.lanes.length > LANES_SHOWN}<span class="soft">+{change.lanes.length - LANES_SHOWN}</span>{/if}
  {#if change.request !== undefined}<span class="request" role="status" data-testid="change-request">
      <Icon name="alert" size={14} />{app.messages.render(change.request)}
    </span>{/if}
  <JobProgress label={title} share={percent / 100} grows />
  <span class="figures" data-testid="change-figures">
    {#if change.status === 'stopping'}<span>{text.stopping}</span>
    {:else if change.following !== undefined}
      <span>
        {jobs.import.following(change.following.keyCount, change.following.changesPerSecond, change.following.behindMs)}
      </span>
    {:else}
      {#if moving !== undefined}<span>
          {moving.slotCount === 0 ? `${percent}%` : text.slots(moving.slotsDone, moving.slotCount)}
        </span>
      {:else if change.stepCount > 0}<span>{text.steps(change.stepsDone, change.stepCount)}</span>{/if}
      {#if moving !== undefined && moving.keyCount > 0}<span>
          {text.keys(
            moving.keysDone,
            moving.keysPerSecond,
          )}{#if change.mostKeysPerSecond !== undefined}&nbsp;({text.most(change.mostKeysPerSecond)}){/if}
        </span>{/if}
      {#if moving?.leftMs !== undefined}<span>{text.left(moving.leftMs)}</span>{/if}
      {#if change.clients !== undefined}<span
          title={text.clientsHint(change.clients.worstAt)}
          data-testid="change-clients"
        >
          {text.clients(change.clients.usualMs, change.clients.worstMs)}
        </span>{/if}
    {/if}
  </span>
  <span class="actions">
    {#if canSlow(change)}
      <button type="button" class="button quiet" data-testid="change-slower" onclick={() => pace('slower')}>
        {text.slower}
      </button>
      <button
        type="button"
        class="button quiet"
        data-testid="change-faster"
        disabled={change.mostKeysPerSecond === undefined}
        onclick={() => pace('faster')}
      >
        {text.faster}
      </button>
    {/if}
    {#if change.status === 'running'}
      {#if change.following !== undefined && change.awaitsSwitchOver}<button
          type="button"
          class="button primary"
          data-testid="change-switch-over"
          onclick={switchOver}
        >
          {jobs.import.switchOver}
        </button>{/if}
      <button
        type="button"
        class="button"
        data-testid="change-pause"
        onclick={() => void tell(app.changes.stop(change.changeId))}
      >
        {canGoOn ? text.pause : app.messages.app.cancel}
      </button>
      {#if canGoOn && change.kind !== 'rollback' && connection?.readOnly === false}<button
          type="button"
          class="button"
          data-testid="change-turn-back"
          onclick={() => void tell(app.changes.turnBack(change.changeId))}
        >
          {change.keysStay ? text.giveUp : text.takeBack}
        </button>{/if}
    {/if}
    <button type="button" class="button quiet" data-testid="change-details" onclick={() => void showDetails()}>
      {text.details}
    </button>
  </span>
</div>

<style>
  .change {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px var(--space-3);
    padding: 6px var(--space-4);
  }

  .lane {
    display: inline-flex;
    align-items: center;
    gap: 3px;
  }

  .request {
    display: flex;
    flex: 1 0 100%;
    order: 1;
    align-items: center;
    gap: 6px;
    color: var(--warn);
    font-weight: 600;
  }

  .soft,
  .figures {
    color: var(--ink-soft);
  }

  .figures {
    display: flex;
    flex: 1 0 100%;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    order: 1;
    font-size: var(--text-small);
  }

  .actions {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
