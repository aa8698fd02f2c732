<script lang="ts">
  import type { Topology, TopologyNode } from '../../../src-main/contract/model.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { opensMenu } from '../../ui/opens-menu.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import Term from '../../ui/Term.svelte'
  import { linkText } from '../../ui/link-words.ts'
  import { nodeFits } from './node-filter.ts'
  import { healthText, serverLook } from './node-health.ts'
  import { formatBytes, formatCount } from '../../../src-main/shared/format.ts'
  import { visibleRows } from '../../ui/row-window.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { groupByShard, isFormerPrimary } from './shard-groups.ts'
  import { formatSlotShare, formatSlotRanges } from '../../ui/slot-ranges.ts'
  import { marksByPort } from '../sandbox/faults/standing-faults.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import ActionButton from '../actions/ActionButton.svelte'
  import { openActionMenu } from '../actions/action-menu.ts'
  import FaultMarks from '../sandbox/faults/FaultMarks.svelte'
  import { pickNode } from '../sandbox/faults/picking.ts'
  import NodeSearchBar from './NodeSearchBar.svelte'

  const { topology }: { topology: Topology } = $props()
  const app = getApp()
  const text = $derived(app.messages.topology)
  const ROW_HEIGHT = 34
  /** With at least this many rows, the search is shown. */
  const SEARCH_FROM = 12
  let scrollTop = $state(0)
  let viewHeight = $state(0)
  const all = $derived(
    groupByShard(topology).flatMap((group) => {
      const nodes = group.primary === undefined ? group.replicas : [group.primary, ...group.replicas]
      return nodes.map((node, index) => ({
        node,
        shard: group.shard,
        leads: node.role === 'primary' && !isFormerPrimary(group.shard, node.nodeId),
        firstOfShard: index === 0,
      }))
    }),
  )

  const marks = $derived(app.shownSandbox && marksByPort(app.shownSandbox))
  const wanted = $derived(app.drills.duePorts(app.shownSandbox?.sandboxId))
  const isCluster = $derived(topology.kind === 'cluster')
  const columnCount = $derived(isCluster ? 11 : 10)
  const rows = $derived(
    app.nodeSearch.isOn
      ? all.filter(({ node, shard }) => nodeFits(node, shard, app.nodeSearch, app.markOf(node)))
      : all,
  )
  // A cluster may have a thousand nodes, so only the visible rows are in the document.
  const seen = $derived(visibleRows(rows.length, ROW_HEIGHT, scrollTop, viewHeight))

  /** Whom a replica copies, which may be another replica. */
  function sourceOf({ primaryId }: TopologyNode): string {
    const source = topology.nodes.find(({ nodeId }) => nodeId === primaryId)
    return source === undefined ? '' : displayAddress(source)
  }

  function lag(node: TopologyNode): string {
    if (node.role !== 'replica') return ''
    const link = linkText(node, app.messages)
    if (link !== undefined) return link
    if (node.replicationLagBytes === undefined) return app.messages.app.unknown
    return node.replicationLagBytes === 0 && node.trouble === undefined
      ? text.inSync
      : formatBytes(node.replicationLagBytes)
  }
</script>

{#if all.length >= SEARCH_FROM}<NodeSearchBar shown={rows.length} all={all.length} />{/if}
<div class="scroll" bind:clientHeight={viewHeight} onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}>
  <table aria-rowcount={rows.length + 1}>
    <thead>
      <tr>
        <th><Term term="shard" text={text.columns.shard} /></th>
        <th>{text.columns.node}</th>
        <th>{text.columns.role}</th>
        {#if !isCluster}<th>{app.messages.inspector.replicaOf}</th>{/if}
        <th>{text.columns.health}</th>
        {#if isCluster}<th><Term term="slot" text={text.columns.slots} /></th><th class="number">
            {text.columns.share}
          </th>{/if}
        <th class="number">{text.columns.keys}</th>
        {#if !isCluster}<th class="number" title={app.messages.replication.offsetHint}>
            {app.messages.replication.details.offset}
          </th>{/if}
        <th><Term term="lag" text={text.columns.lag} /></th>
        {#if isCluster}<th class="number"><Term term="epoch" text={text.columns.epoch} /></th>{/if}
        <th>{text.columns.version}</th>
        <th><span class="visually-hidden">{app.messages.actions.button}</span></th>
      </tr>
    </thead>
    <tbody>
      {#if seen.first > 0}<tr class="gap" aria-hidden="true" style:height="{seen.first * ROW_HEIGHT}px">
          <td colspan={columnCount}></td>
        </tr>{/if}
      {#each rows.slice(seen.first, seen.end) as { node, shard, leads, firstOfShard }, index (node.nodeId)}
        {const ranges = $derived(shard && leads ? formatSlotRanges(shard.slotRanges, 3) : undefined)}
        {const mark = $derived(app.markOf(node))}
        {const isSelected = $derived(app.selection.isNode(node.nodeId) || app.selection.hasPort(node.port))}
        <!-- The keyboard uses the row's button, whose click bubbles here. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
        <tr
          aria-rowindex={seen.first + index + 2}
          class={{ first: firstOfShard, selected: isSelected, wanted: wanted.includes(node.port) }}
          data-testid="node-{node.port}"
          data-role={node.role}
          onclick={(event) => pickNode(node, event, app)}
          {@attach opensMenu((at, opener) =>
            openActionMenu({ nodeId: node.nodeId }, at, opener.querySelector('th button') ?? opener, app),
          )}
        >
          <td><ShardBadge letter={shard?.letter} colorIndex={shard?.colorIndex} hollow={!leads} /></td>
          <th scope="row">
            <button type="button" class="mono" aria-pressed={isSelected}>{displayAddress(node)}</button>
          </th>
          <td>{node.role === 'primary' && !leads ? text.replaced : text.role[node.role]}</td>
          {#if !isCluster}<td class="mono">{sourceOf(node)}</td>{/if}
          <td>
            <span
              class="health"
              data-testid="node-health-{node.port}"
              data-health={node.health}
              data-mark={mark}
              title={app.messages.render(node.reason ?? '')}
            >
              <HealthMark
                {...serverLook(node, mark)}
              />{#if isCluster && (node.health === 'pfail' || node.health === 'fail')}<Term
                  term={node.health}
                  text={text.health[node.health]}
                />{:else}{healthText(node, mark, app.messages)}{/if}<FaultMarks
                port={node.port}
                marks={marks?.get(node.port)}
              />
            </span>
          </td>
          {#if isCluster}<td class="mono ranges">
              {ranges === undefined ? '' : ranges.text || text.noSlots}{ranges !== undefined && ranges.hiddenCount > 0
                ? ` ${app.messages.inspector.more(ranges.hiddenCount)}`
                : ''}
            </td>
            <td class="number">{leads && shard ? formatSlotShare(shard.slotCount) : ''}</td>{/if}
          <td class="number">{node.keyCount === undefined ? app.messages.app.unknown : formatCount(node.keyCount)}</td>
          {#if !isCluster}<td class="number">
              {node.replication === undefined ? app.messages.app.unknown : formatCount(node.replication.offset)}
            </td>{/if}
          <td>{lag(node)}</td>
          {#if isCluster}<td class="number">{node.configEpoch}</td>{/if}
          <td>
            {node.version === undefined ? app.messages.app.unknown : `${node.server ?? ''} ${node.version}`.trim()}
          </td>
          <td class="actions">
            <ActionButton subject={{ nodeId: node.nodeId }} name={displayAddress(node)} isSmall />
          </td>
        </tr>
      {/each}
      {#if seen.end < rows.length}<tr
          class="gap"
          aria-hidden="true"
          style:height="{(rows.length - seen.end) * ROW_HEIGHT}px"
        >
          <td colspan={columnCount}></td>
        </tr>{/if}
    </tbody>
  </table>
  {#if rows.length === 0}<p>{app.messages.insight.noNodeFits}</p>{/if}
</div>

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    margin: 0 var(--space-4) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
    overflow: auto;
    container-type: inline-size;
  }

  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 0;
    white-space: nowrap;
  }

  th,
  td {
    height: 34px;
    padding: 0 var(--space-3);
    font-weight: 400;
    text-align: left;
    vertical-align: middle;
  }

  /* Makes all columns fit into a small window without a scroll bar. */
  @container (width < 840px) {
    th,
    td {
      padding-inline: 6px;
    }
  }

  /* The words of the doctor's marks would push the actions out of sight. */
  @container (width < 940px) {
    table:has([data-mark]) :is(th, td) {
      padding-inline: 4px;
    }
  }

  thead th {
    position: sticky;
    top: 0;
    z-index: 1;
    height: 32px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-sunken);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
  }

  tbody tr {
    cursor: pointer;
  }

  tbody tr:hover {
    background: var(--surface-sunken);
  }

  tbody .first:not(:first-child) > * {
    border-top: 1px solid var(--line);
  }

  tbody .selected,
  tbody .selected:hover {
    background: var(--accent-soft);
  }

  .wanted {
    outline: 2px dashed var(--accent);
    outline-offset: -2px;
  }

  th button {
    padding: 2px 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  .first button {
    font-weight: 600;
  }

  p {
    padding: var(--space-4);
    color: var(--ink-soft);
  }

  tbody .actions {
    padding: 0 4px 0 0;
    text-align: right;
  }

  .gap {
    pointer-events: none;
  }

  .health {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    vertical-align: middle;
  }

  .ranges {
    max-width: 240px;
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .number {
    text-align: right;
  }
</style>
