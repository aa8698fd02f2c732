<script lang="ts">
  import type { NodeViewsSnapshot, Topology } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import HealthMark from '../../ui/HealthMark.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { formatDuration } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { isFormerPrimary, shardsByNode } from './shard-groups.ts'
  import { SINGLE_COLUMNS_TO, viewMatrix } from './view-matrix.ts'
  import { getSelection } from '../../app/selection.svelte.ts'
  import type { Messages } from '../../i18n/en.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Disputes from './Disputes.svelte'
  import MatrixCell from './MatrixCell.svelte'

  interface Props {
    topology: Topology
    picture: NodeViewsSnapshot | undefined
    /** For views that were not asked for just now. A node without one then gets no column. */
    wording?: Partial<Messages['views']>
  }
  const { topology, picture, wording }: Props = $props()
  const i18n = getLanguage()
  const selection = getSelection()
  const text = $derived({ ...i18n.messages.views, ...wording })
  let onlyDisputed = $state(false)

  const nodes = $derived(new Map(topology.nodes.map((node) => [node.nodeId, node])))
  const shards = $derived(shardsByNode(topology))
  const oneHost = $derived(new Set(topology.nodes.map((node) => node.host)).size <= 1)
  const matrix = $derived(
    picture === undefined
      ? undefined
      : viewMatrix(
          picture,
          topology.nodes.map((node) => node.nodeId),
        ),
  )
  const rows = $derived(matrix?.rows.filter((row) => !onlyDisputed || row.disputed.length > 0) ?? [])
  const heard = $derived(picture?.groups.reduce((sum, { viewerIds }) => sum + viewerIds.length, 0) ?? 0)
  const single = $derived((picture?.nodeCount ?? 0) <= SINGLE_COLUMNS_TO)
  const silentColumns = $derived(single && wording === undefined ? (picture?.silent ?? []) : [])

  function isHollow(nodeId: string): boolean {
    return nodes.get(nodeId)?.role !== 'primary' || isFormerPrimary(shards.get(nodeId), nodeId)
  }

  /** On a single machine, the port is enough to tell nodes apart. */
  function nameOf(nodeId: string): string {
    const node = nodes.get(nodeId)
    if (node === undefined) return nodeId.replace(/^([0-9a-f]{8})[0-9a-f]{32}$/, '$1')
    return oneHost ? `:${node.port}` : displayAddress(node)
  }
</script>

<div class="scroll" data-testid="views">
  {#if picture === undefined || matrix === undefined || heard === 0}
    <EmptyState icon="topology" title={text.empty} hint={text.emptyHint} />
  {:else}
    <div class="summary">
      <p class={['verdict text-strong', { 'text-warn': picture.disputedCount > 0 }]} data-testid="views-verdict">
        {#if picture.disputedCount === 0}<HealthMark tone="ok" shape="check" />{text.allAgree(heard)}
        {:else}<HealthMark tone="warn" shape="bang" />{text.differ(picture.disputedCount)}{/if}
      </p>
      <label class="text-soft"><input type="checkbox" bind:checked={onlyDisputed} />{text.onlyDisputed}</label>
    </div>
    <p class="lead"><WithTerms text={picture.disputedCount === 0 ? text.lead : text.differHint} /></p>
    {#if rows.length > 0}
      <div class="frame">
        <table>
          <thead>
            <tr>
              <th scope="col">{text.about} ↓ · {text.saidBy} →</th>
              {#each matrix.columns as column (column.viewerIds[0])}
                {const shard = $derived(shards.get(column.viewerIds[0] ?? ''))}
                <th
                  scope="col"
                  title="{column.viewerIds.slice(0, 40).map(nameOf).join(' ')}&#10;{text.age(
                    formatDuration(Math.max(0, picture.takenAtMs - column.oldestAtMs)),
                  )}"
                >
                  {#if column.viewerIds.length === 1}
                    <button type="button" onclick={() => selection.node(column.viewerIds[0] ?? '')}>
                      <ShardBadge
                        letter={shard?.letter}
                        colorIndex={shard?.colorIndex}
                        hollow={isHollow(column.viewerIds[0] ?? '')}
                      /><code>{nameOf(column.viewerIds[0] ?? '')}</code>
                    </button>
                  {:else}<b>{i18n.messages.rail.nodes(column.viewerIds.length)}</b>{/if}
                </th>
              {/each}
              {#each silentColumns as { nodeId, reason } (nodeId)}
                {const shard = $derived(shards.get(nodeId))}
                <th scope="col" title={i18n.messages.render(reason ?? '')}>
                  <span class="who">
                    <ShardBadge letter={shard?.letter} colorIndex={shard?.colorIndex} hollow={isHollow(nodeId)} /><code>
                      {nameOf(nodeId)}
                    </code>
                  </span>
                </th>
              {/each}
            </tr>
          </thead>
          <tbody>
            {#each rows as row (row.nodeId)}
              {const shard = $derived(shards.get(row.nodeId))}
              <tr data-testid="matrix-row">
                <th scope="row">
                  <button type="button" onclick={() => selection.node(row.nodeId)}>
                    <ShardBadge
                      letter={shard?.letter}
                      colorIndex={shard?.colorIndex}
                      hollow={isHollow(row.nodeId)}
                    /><code>{nameOf(row.nodeId)}</code>
                  </button>
                </th>
                {#each row.cells as cell, index (matrix.columns[index]?.viewerIds[0])}
                  {const viewers = $derived(matrix.columns[index]?.viewerIds ?? [])}
                  <MatrixCell
                    {cell}
                    nodeId={row.nodeId}
                    own={viewers.length === 1 && viewers[0] === row.nodeId}
                    {topology}
                    {nameOf}
                  />
                {/each}
                {#each silentColumns as { nodeId, reason } (nodeId)}<td
                    class="silent"
                    title={i18n.messages.render(reason ?? '')}
                  >
                    {text.noAnswer}
                  </td>{/each}
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
    {/if}
    <Disputes {matrix} {nameOf} />
    <ul class="notes">
      <li><WithTerms text={i18n.messages.topology.howNodesAgree} /></li>
      {#if picture.silent.length > 0}<li>{text.silent(picture.silent.length)}</li>{/if}
      {#if picture.hiddenGroupCount > 0}<li>{text.hidden(picture.hiddenGroupCount)}</li>{/if}
      {#if picture.subjects.length < picture.nodeCount}<li>
          {text.agreedHidden(picture.nodeCount - picture.subjects.length)}
        </li>{/if}
    </ul>
  {/if}
</div>

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    padding: 0 var(--space-4) var(--space-3);
    overflow: auto;
  }

  .summary {
    display: flex;
    gap: var(--space-4);
    align-items: center;
    justify-content: space-between;
  }

  label,
  .verdict,
  th button,
  .who {
    display: inline-flex;
    gap: 6px;
    align-items: center;
  }

  .lead {
    max-width: 96ch;
    padding: 4px 0 var(--space-3);
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .frame {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
    overflow: auto;
  }

  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 0;
    white-space: nowrap;
  }

  th {
    height: 34px;
    padding: 0 var(--space-2);
    border-left: 1px solid var(--line);
    font-size: var(--text-small);
    font-weight: 500;
    text-align: left;
  }

  th:first-child {
    position: sticky;
    left: 0;
    z-index: 1;
    border-left: 0;
    background: var(--surface-raised);
    color: var(--ink-soft);
  }

  thead th,
  thead th:first-child {
    background: var(--surface-sunken);
  }

  tbody tr > :global(*) {
    border-top: 1px solid var(--line);
  }

  th button {
    padding: 2px 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  .silent {
    padding: 0 var(--space-2);
    border-left: 1px solid var(--line);
    background: var(--surface-sunken);
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .notes {
    display: grid;
    gap: 2px;
    padding-top: var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
