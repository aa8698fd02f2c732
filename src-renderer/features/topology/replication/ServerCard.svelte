<script lang="ts">
  import type { Shard } from '../../../../src-main/contract/model.ts'
  import HealthMark from '../../../ui/HealthMark.svelte'
  import { opensMenu } from '../../../ui/opens-menu.ts'
  import { linkText, nextText } from '../../../ui/link-words.ts'
  import { healthText, serverLook } from '../node-health.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import type { TreeCard } from './replication-tree.ts'
  import { shardColor } from '../../../ui/shard-colors.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { labelWidth, shortenLeft } from '../../../ui/text-width.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openActionMenu } from '../../actions/action-menu.ts'
  import { pickNode } from '../../sandbox/faults/picking.ts'

  interface Props {
    card: TreeCard
    shard: Shard | undefined
    /** Whether the command that is shown went here. */
    isAsked: boolean
    /** Whether the port is enough to tell the servers apart. */
    portTells: boolean
  }
  const { card, shard, isAsked, portTells }: Props = $props()
  const ROOMY_WIDTH = 170
  const app = getApp()
  const text = $derived(app.messages.topology)
  const node = $derived(card.node)
  const isPrimary = $derived(node.role === 'primary')
  /** The badge, the health mark and the margins. */
  const BESIDE_NAME = 74
  const name = $derived.by(() => {
    const room = card.width - BESIDE_NAME
    if (labelWidth(displayAddress(node), 'mono') <= room) return displayAddress(node)
    return portTells ? `:${node.port}` : shortenLeft(node.host, room)
  })
  const mark = $derived(app.markOf(node))
  const look = $derived(serverLook(node, mark))
  const change = $derived(app.topologies.roleChange(node.nodeId))
  const role = $derived(
    change === undefined ? text.role[node.role] : change.role === 'primary' ? text.becamePrimary : text.becameReplica,
  )
  const isApart = $derived(node.replication?.link !== undefined && node.replication.link.state !== 'connected')
  // The state of a broken link says more than its mark.
  const state = $derived(
    node.health === 'ok' && (mark === undefined || isApart)
      ? linkText(node, app.messages)
      : healthText(node, mark, app.messages),
  )
  const facts = $derived.by(() => {
    const next = nextText(node, app.messages)
    if (next !== undefined) return next
    const offset =
      node.replication === undefined ? undefined : app.messages.replication.offset(formatCount(node.replication.offset))
    // In a narrow card, half a number would be worse than none.
    if (card.width < ROOMY_WIDTH) return offset ?? ''
    return [offset, node.keyCount === undefined ? undefined : text.keys(formatCount(node.keyCount))]
      .filter((part) => part !== undefined)
      .join(' · ')
  })

  function openTerminal() {
    const connection = app.connections.selected
    if (connection !== undefined) app.openTerminal(connection, { host: node.host, port: node.port })
  }
</script>

<button
  type="button"
  class={{ primary: isPrimary, down: look.tone === 'bad', changed: change !== undefined, asked: isAsked }}
  aria-pressed={app.selection.isNode(node.nodeId) || app.selection.hasPort(node.port)}
  title={node.reason === undefined ? app.messages.replication.offsetHint : app.messages.render(node.reason ?? '')}
  data-testid="node-{node.port}"
  data-port={node.port}
  data-role={node.role}
  data-shard={shard?.letter}
  style:--shard={shardColor(shard?.colorIndex)}
  style:transform="translate({card.x}px, {card.y}px)"
  style:width="{card.width}px"
  style:height="{card.height}px"
  onclick={(event) => pickNode(node, event, app)}
  ondblclick={openTerminal}
  {@attach opensMenu((at, opener) => openActionMenu({ nodeId: node.nodeId }, at, opener, app))}
>
  <span class="badge">{isPrimary ? (shard?.letter ?? '?') : card.number}</span>
  <strong class="mono truncate">{name}</strong>
  <span class="health" data-testid="node-health-{node.port}" data-health={node.health} data-mark={mark}>
    <HealthMark {...look} />
  </span>
  <span class={['line truncate', { warn: isApart || look.tone === 'warn', bad: look.tone === 'bad' }]}>
    {[...(isApart || mark !== undefined ? [] : [role]), ...(state === undefined ? [] : [state])].join(' · ')}
  </span>
  <span class="line faint truncate">{facts}</span>
</button>

<style>
  button {
    position: absolute;
    top: 0;
    left: 0;
    display: grid;
    grid-template-columns: 22px minmax(0, 1fr) auto;
    gap: 1px 8px;
    align-content: center;
    align-items: center;
    padding: 0 10px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface-raised);
    text-align: left;
    cursor: pointer;
    transition:
      transform var(--glide) var(--ease),
      border-color var(--quick);
  }

  button:hover,
  button[aria-pressed='true'] {
    border-color: var(--shard);
  }

  button[aria-pressed='true'] {
    box-shadow: inset 0 0 0 1px var(--shard);
  }

  .down {
    border-style: dashed;
    border-color: var(--bad);
    background: var(--bad-soft);
  }

  .asked {
    background: var(--accent-soft);
  }

  .changed {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }

  .badge {
    display: grid;
    place-items: center;
    height: 20px;
    border: 1.5px solid var(--shard);
    border-radius: 10px;
    color: var(--shard);
    font-size: var(--text-small);
    font-weight: 700;
    line-height: 1;
  }

  .primary .badge {
    border-radius: 5px;
    background: var(--shard);
    color: var(--shard-ink);
  }

  strong {
    font-weight: 600;
  }

  .health {
    display: grid;
  }

  .line {
    grid-column: 1 / -1;
    color: var(--ink-soft);
    font-size: var(--text-small);
    line-height: 16px;
  }

  .faint {
    color: var(--ink-faint);
  }

  .warn {
    color: var(--warn);
    font-weight: 600;
  }

  .bad {
    color: var(--bad);
    font-weight: 600;
  }
</style>
