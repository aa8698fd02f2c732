<script lang="ts">
  import type { ConnectionInfo, Shard, Topology } from '../../../../src-main/contract/model.ts'
  import Failure from '../../../ui/Failure.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import ShardBadge from '../../../ui/ShardBadge.svelte'
  import { actionText } from '../../actions/action-words.ts'
  import { clusterActions } from '../../actions/actions.ts'
  import { formatDuration } from '../../../../src-main/shared/format.ts'
  import { displayAddress, type NodeAddress } from '../../../../src-main/shared/address.ts'
  import { isDown } from '../shard-groups.ts'
  import { accessOptions, cliCommand, shellWord } from '../../../ui/shell-command.ts'
  import { formatSlotShare, slotRangesText } from '../../../ui/slot-ranges.ts'
  import { uncoveredRanges } from '../../../../src-main/shared/slots.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { shapeOf } from '../../change/health-checks.svelte.ts'
  import { ACTION_ICONS } from '../../actions/action-icons.ts'
  import { runAction, sceneIn } from '../../actions/run-action.ts'
  import LiveFindings from '../../doctor/LiveFindings.svelte'
  import CheckReport from './CheckReport.svelte'
  import EmptyNodesNote from './EmptyNodesNote.svelte'
  import FactList, { type Fact } from './FactList.svelte'
  import LessonOffer from './LessonOffer.svelte'
  import ShellCommand from './ShellCommand.svelte'
  import TrialList from './TrialList.svelte'
  import { whyNotText } from '../../actions/barred-actions.ts'
  import ServiceNote from '../ServiceNote.svelte'
  import { whyBarred } from '../../../../src-main/shared/service/service-limits.ts'

  const { topology, connection }: { topology: Topology; connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.inspector)
  /** The table view shows all shards. */
  const SHARDS_SHOWN = 40
  const checks = app.checks
  const checking = $derived(checks.isRunning(connection.connectionId))
  const checked = $derived(checks.of(connection.connectionId))

  const isCluster = $derived(topology.kind === 'cluster')
  const uncovered = $derived(
    slotRangesText(
      uncoveredRanges(topology.shards.filter((shard) => !isDown(shard, topology)).flatMap((shard) => shard.slotRanges)),
      4,
      text.more,
    ),
  )
  const sandbox = $derived(app.sandboxes.ofConnection(connection.connectionId))
  // The start time does not matter while the cluster is down.
  const readyMs = $derived(topology.state !== 'ok' ? undefined : sandbox?.readyMs)
  const former = $derived(new Set(topology.shards.flatMap(({ formerPrimaryIds = [] }) => formerPrimaryIds)))
  const sentinelFacts = $derived(
    (topology.sentinelGroups ?? []).map(({ name, quorum, sentinels, isPartlyKnown }, _, groups) => {
      const { mode } = app.messages.sentinels
      return {
        name: groups.length === 1 ? mode : `${mode}: ${name}`,
        value: isPartlyKnown
          ? app.messages.replication.quorumUnknown
          : app.messages.replication.quorum(quorum, sentinels.length),
        valueTerm: 'quorum' as const,
      }
    }),
  )
  const follows = $derived(app.connections.addressOf(connection.connectionId).keyspace.group)
  const facts = $derived<Fact[]>([
    { name: text.state, value: app.messages.topology.states[topology.state], bad: topology.state === 'fail' },
    { name: text.address, value: displayAddress(connection), mono: true },
    {
      name: text.primaries,
      value: String(topology.nodes.filter((node) => node.role === 'primary' && !former.has(node.nodeId)).length),
    },
    {
      name: text.replicas,
      term: 'replica',
      value: String(topology.nodes.filter((node) => node.role === 'replica').length),
    },
    ...sentinelFacts,
    ...(connection.username === undefined ? [] : [{ name: app.messages.connect.username, value: connection.username }]),
    ...(isCluster ? [{ name: text.currentEpoch, value: topology.currentEpoch, term: 'epoch' as const }] : []),
    ...(uncovered === '' || !isCluster ? [] : [{ name: text.uncovered, value: uncovered, mono: true, bad: true }]),
  ])

  // Checking has a button of its own, which says what goes on.
  const actions = $derived.by(() => {
    const scene = sceneIn(app)
    return scene === undefined ? [] : clusterActions(scene).filter(({ name }) => name !== 'check')
  })

  const whyFixed = $derived(whyBarred(topology.service, 'layout'))
  const whyNoCheck = $derived(whyBarred(topology.service, 'look'))

  function primaryOf({ primaryId }: Shard): string {
    const primary = topology.nodes.find(({ nodeId }) => nodeId === primaryId)
    return primary === undefined ? app.messages.app.unknown : displayAddress(primary)
  }

  function check() {
    void checks.run(connection.connectionId, topology)
  }

  function commandFrom(address: NodeAddress | undefined): string {
    if (!isCluster) return cliCommand(address, connection, { routes: false, follows })
    const seed = address === undefined ? '' : ` ${shellWord(displayAddress(address))}`
    return `slotscope trib check${seed}${accessOptions(connection, { asksPassword: true })}`
  }
</script>

<div class="stack-4">
  {#if readyMs !== undefined}
    <p class="ready" data-testid="ready-time">
      <Icon name="done" />{app.messages.start.readyIn(formatDuration(Math.round(readyMs)))}
    </p>
  {/if}
  {#if topology.service !== undefined}<ServiceNote service={topology.service} />{/if}
  {#if app.layout.view !== 'health'}<LiveFindings {connection} />{/if}
  {#if sandbox?.mode === 'empty'}<EmptyNodesNote {sandbox} />{/if}
  <FactList {facts} />
  <ul class="shards">
    {#each topology.shards.slice(0, SHARDS_SHOWN) as shard (shard.letter)}
      <li>
        <button type="button" onclick={() => app.selection.shard(shard.letter)}>
          <ShardBadge letter={shard.letter} colorIndex={shard.colorIndex} />
          {#if isCluster}
            <span class="mono wrap-anywhere">
              {slotRangesText(shard.slotRanges, 2, text.more) || app.messages.topology.noSlots}
            </span>
            {#if isDown(shard, topology)}<span class="share lost">{text.uncovered}</span>{:else}<span class="share">
                {formatSlotShare(shard.slotCount)}
              </span>{/if}
          {:else}
            <span class="mono truncate">{primaryOf(shard)}</span>
          {/if}
        </button>
      </li>
    {/each}
    {#if topology.shards.length > SHARDS_SHOWN}<li>
        <button type="button" onclick={() => app.layout.chooseTopologyMode('table')}>
          {text.more(topology.shards.length - SHARDS_SHOWN)}
        </button>
      </li>{/if}
  </ul>
  {#if whyFixed !== undefined && actions.length > 0}
    <p class="text-note" data-testid="layout-fixed">{app.messages.render(whyFixed)}</p>
  {/if}
  {#if actions.length > 0 || isCluster}
    <div class="actions" role="group" aria-label={app.messages.actions.button}>
      {#each actions as action, index (index)}
        <button
          type="button"
          class={['button', { whole: 'subject' in action && action.subject !== undefined }]}
          data-testid="action-{action.name}"
          disabled={'whyNot' in action}
          title={whyNotText(action, app.messages)}
          onclick={() => runAction(action, app)}
        >
          <Icon name={ACTION_ICONS[action.name]} size={14} />{actionText(action, app.messages)}
        </button>
      {/each}
      {#if isCluster}<button
          type="button"
          class="button whole"
          data-testid="trib-check"
          disabled={checking || whyNoCheck !== undefined}
          title={whyNoCheck && app.messages.render(whyNoCheck)}
          onclick={check}
        >
          <Icon name="done" size={14} />{checking
            ? text.checking
            : checked === undefined
              ? text.runCheck
              : app.messages.advice.checkAgain}
        </button>{/if}
    </div>
  {/if}
  {#if checked?.result.ok === false}
    <Failure failure={checked.result} />
  {:else if checked?.result.ok}
    <CheckReport report={checked.result.value} atMs={checked.atMs} outdated={checked.shape !== shapeOf(topology)} />
  {/if}
  {#if !isCluster && sandbox !== undefined && connection.environment !== 'production'}<TrialList
      topology={app.topology ?? topology}
      {connection}
    />{/if}
  <ShellCommand
    {connection}
    command={commandFrom(connection)}
    short={commandFrom(connection.sentinel !== undefined && follows === undefined ? connection : undefined)}
  />
  {#if isCluster && sandbox !== undefined && app.layout.view !== 'lessons'}<LessonOffer />{/if}
</div>

<style>
  .ready {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    justify-self: start;
    padding: 3px 10px;
    border-radius: 12px;
    background: var(--ok-soft);
    color: var(--ok);
    font-weight: 600;
  }

  .actions {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
    gap: var(--space-2);
  }

  .actions .button {
    padding: 0 6px;
  }

  /* The longest words, in a row of their own. */
  .actions .whole {
    grid-column: 1 / -1;
    white-space: normal;
    overflow-wrap: anywhere;
  }

  .shards button {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 10px;
    align-items: center;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 5px 8px;
    border: 0;
    border-radius: var(--radius);
    background: none;
    text-align: left;
    cursor: pointer;
  }

  .shards button:hover {
    background: var(--surface-hover);
  }

  .share {
    color: var(--ink-soft);
  }

  .lost {
    color: var(--bad);
    font-weight: 600;
  }
</style>
