<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { beliefText } from './belief-words.ts'
  import { healthLook } from './node-health.ts'
  import { shardOf } from './shard-groups.ts'
  import type { MatrixCell } from './view-matrix.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  interface Props {
    cell: MatrixCell
    nodeId: string
    /** Whether the column belongs only to the node of this row, so that the cell shows what a node says about itself. */
    own: boolean
    topology: Topology
    nameOf: (nodeId: string) => string
  }
  const { cell, nodeId, own, topology, nameOf }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.views)
  const belief = $derived(cell.belief)
  const first = $derived(cell.differs[0])
  // The shard follows from the primary that the viewer believes in. A node that missed a failover still shows the old one.
  const shard = $derived(belief === undefined ? undefined : shardOf(topology, belief.primaryId ?? nodeId))
  const title = $derived(
    (['health', 'role', 'primary', 'slots', 'epoch', 'link', 'address'] as const)
      .filter((aspect) => belief === undefined || aspect !== 'primary' || belief.role === 'replica')
      .map(
        (aspect) =>
          `${text.aspects[aspect]}${i18n.messages.app.colon}${beliefText(aspect, belief, i18n.messages, nameOf)}`,
      )
      .join('\n'),
  )
</script>

<td
  class={{ differs: first !== undefined, own }}
  title={belief === undefined ? text.unknownNode : title}
  data-testid="matrix-cell"
  data-differs={cell.differs.join(' ')}
>
  <span>
    {#if belief === undefined}
      <HealthMark tone="muted" shape="question" />{text.unknownNode}
    {:else}
      <HealthMark {...healthLook(belief.health)} />
      {#if first !== undefined}
        <b>{cell.differs.map((aspect) => beliefText(aspect, belief, i18n.messages, nameOf)).join(', ')}</b>
      {:else if own}
        <i>{text.self}</i>
      {:else if belief.health !== 'ok'}
        {i18n.messages.topology.health[belief.health]}
      {:else}
        {#if shard}<ShardBadge
            letter={shard.letter}
            colorIndex={shard.colorIndex}
            hollow={belief.role !== 'primary'}
          />{/if}{beliefText('role', belief, i18n.messages, nameOf)}
      {/if}
      {#if belief.linkState === 'disconnected' && !cell.differs.includes('link')}<span class="cut">
          {text.says.link.disconnected}
        </span>{/if}
    {/if}
  </span>
</td>

<style>
  td {
    min-width: 92px;
    height: 34px;
    padding: 3px var(--space-2);
    border-left: 1px solid var(--line);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  td > span {
    display: flex;
    gap: 6px;
    align-items: center;
  }

  .differs {
    background: var(--warn-soft);
    box-shadow: inset 0 0 0 1.5px var(--warn);
    color: var(--warn);
  }

  .own {
    background: var(--surface-sunken);
  }

  .own.differs {
    background: var(--warn-soft);
  }

  i {
    font-style: normal;
  }

  .cut {
    color: var(--bad);
  }
</style>
