<script lang="ts">
  import type { Shard, TopologyNode } from '../../../src-main/contract/model.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { opensMenu } from '../../ui/opens-menu.ts'
  import { healthText, serverLook } from './node-health.ts'
  import { formatBytes, formatCount } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { isFormerPrimary } from './shard-groups.ts'
  import { formatSlotShare } from '../../ui/slot-ranges.ts'
  import { labelWidth, shortenLeft } from '../../ui/text-width.ts'
  import type { NodeBox } from './topology-layout.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { openActionMenu } from '../actions/action-menu.ts'
  import { pickNode } from '../sandbox/faults/picking.ts'

  interface Props {
    node: TopologyNode
    box: NodeBox
    shard: Shard | undefined
    /** Whether a trace is selected that does not visit this node. */
    dimmed: boolean
    /** Whether every node has a different port. If not, as with containers that all use the same port, the end of the host name is shown instead. */
    portTells: boolean
  }
  const { node, box, shard, dimmed, portTells }: Props = $props()
  /** The width that the badge, the health mark and the margins take up in a row and in a card. */
  const ROW_ROOM = 66
  const CARD_ROOM = 52
  /** A card's address uses a 13 px font, but text widths are calculated for 12 px. */
  const CARD_SCALE = 12 / 13
  const app = getApp()
  const text = $derived(app.messages.topology)
  const mark = $derived(app.markOf(node))
  const look = $derived(serverLook(node, mark))
  const health = $derived(healthText(node, mark, app.messages))
  const former = $derived(isFormerPrimary(shard, node.nodeId))
  const role = $derived(former ? text.replaced : text.role[node.role])
  const address = $derived(displayAddress(node))
  /** Pods are known by their names, since their IPs change. */
  const name = $derived(node.pod?.name ?? address)
  const shortName = $derived(node.pod?.name ?? node.host)
  const place = $derived([node.pod?.host, node.pod?.zone].filter(Boolean))
  const label = $derived(
    text.nodeLabel(node.pod ? [address, name, ...place].join(' · ') : address, role, shard?.letter ?? '', health),
  )
  const change = $derived(app.topologies.roleChange(node.nodeId))
  const changeText = $derived(
    change === undefined ? undefined : change.role === 'primary' ? text.becamePrimary : text.becameReplica,
  )
  const stateText = $derived(
    former
      ? text.replacedShort
      : look.tone === 'ok' && node.replicationLagBytes !== undefined && node.replicationLagBytes > 0
        ? text.lag(formatBytes(node.replicationLagBytes))
        : health,
  )
  // A problem or a new role is more important than the host. If both do not fit, only the port is shown.
  const aside = $derived(changeText ?? stateText)
  const asideFits = $derived(box.width - ROW_ROOM - labelWidth(`:${node.port}`, 'mono') >= labelWidth(aside))
  const asideWanted = $derived(change !== undefined || node.health !== 'ok' || stateText !== text.health.ok)
  const shownAddress = $derived.by(() => {
    if (box.form === 'chip') return portTells ? `:${node.port}` : shortenLeft(shortName, box.width - 24)
    if (box.form === 'card') return shortenLeft(name, (box.width - CARD_ROOM) * CARD_SCALE)
    const besideAside = box.width - ROW_ROOM - labelWidth(aside)
    if (asideWanted && asideFits && mark === undefined)
      return labelWidth(name, 'mono') <= besideAside
        ? name
        : portTells
          ? `:${node.port}`
          : shortenLeft(shortName, besideAside)
    return shortenLeft(name, box.width - ROW_ROOM)
  })
  const asideShown = $derived(asideFits && box.width - ROW_ROOM - labelWidth(shownAddress, 'mono') >= labelWidth(aside))
  const middle = $derived(box.height / 2)
  const detail = $derived.by(() => {
    if (node.role !== 'primary') return text.role[node.role]
    if (node.health === 'fail' && shard?.primaryId === node.nodeId && shard.slotCount > 0)
      return text.slotsLost(formatCount(shard.slotCount))
    const share = shard === undefined || shard.slotCount === 0 ? text.noSlots : formatSlotShare(shard.slotCount)
    return node.keyCount === undefined || node.health !== 'ok'
      ? share
      : `${share} · ${text.keys(formatCount(node.keyCount))}`
  })
  // The health mark already shows the health, so the word is left out first if there is too little room.
  const cardText = $derived.by(() => {
    if (mark !== undefined) return health
    if (changeText !== undefined) return changeText
    const whole = node.health === 'ok' ? detail : `${health} · ${detail}`
    // By itself, "no slots" would read as the fault.
    const choices = node.health !== 'ok' && detail === text.noSlots ? [whole, health] : [whole]
    if (node.health === 'ok' && node.pod?.host) choices.unshift(`${whole} · ${node.pod.host}`)
    return choices.find((choice) => labelWidth(choice) <= box.width - CARD_ROOM) ?? detail
  })
  /** People who use voice control say what they see, so the accessible name includes it. */
  const shownText = $derived.by(() => {
    if (box.form === 'chip') return shownAddress
    const rowText = mark !== undefined ? health : asideShown ? aside : ''
    return `${shard?.letter ?? '?'} ${shownAddress} ${box.form === 'card' ? cardText : rowText}`.trim()
  })

  function select(event: MouseEvent | KeyboardEvent) {
    event.stopPropagation()
    pickNode(node, event, app)
  }

  function openTerminal() {
    const connection = app.connections.selected
    if (connection !== undefined) app.openTerminal(connection, { host: node.host, port: node.port })
  }

  function pressed(event: KeyboardEvent) {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    select(event)
  }
</script>

<g
  class={[
    'node',
    box.form,
    {
      replica: node.role !== 'primary' || former,
      down: look.tone === 'bad' && !former && mark === undefined,
      refusing: mark === 'refuses-writes',
      former,
      changed: change !== undefined,
      dimmed,
    },
  ]}
  role="button"
  tabindex="0"
  aria-label="{label} ({shownText})"
  aria-pressed={app.selection.isNode(node.nodeId) || app.selection.hasPort(node.port)}
  data-testid="node-{node.port}"
  data-role={node.role}
  data-shard={shard?.letter}
  data-drop-node={shard?.primaryId}
  {@attach opensMenu((at, opener) => openActionMenu({ nodeId: node.nodeId }, at, opener, app))}
  style:--shard={shardColor(shard?.colorIndex)}
  style:transform="translate({box.x}px, {box.y}px)"
  onclick={select}
  ondblclick={openTerminal}
  onkeydown={pressed}
>
  <title>{label}{node.reason === undefined ? '' : ` · ${app.messages.render(node.reason ?? '')}`}</title>
  <rect class="body" width={box.width} height={box.height} rx="8" />
  {#if box.form === 'card'}
    <rect class="badge" x="10" y="9" width="24" height="24" rx="6" />
    <text class="letter" x="22" y="26">{shard?.letter ?? '?'}</text>
    <text class="address" x="44" y="26">{shownAddress}</text>
    <text class="detail {look.tone}" x="44" y="45">{cardText}</text>
    <svg x="15" y="40" data-testid="node-health-{node.port}" data-health={node.health} data-mark={mark}>
      <title>{health}</title><HealthMark {...look} />
    </svg>
  {:else if box.form === 'row'}
    <rect class="badge" x="8" y={middle - 9} width="18" height="18" rx="5" />
    <text class="letter small" x="17" y={middle + 4.5}>{shard?.letter ?? '?'}</text>
    <text class="address small" x="34" y={mark === undefined ? middle + 4.5 : middle - 2}>{shownAddress}</text>
    {#if mark !== undefined}
      <text class="detail {look.tone}" x="34" y={middle + 11}>{health}</text>
    {:else if asideShown}
      <text
        class="trouble {changeText !== undefined ? 'change' : former ? '' : look.tone}"
        x={box.width - 26}
        y={middle + 4.5}
      >
        {aside}
      </text>
    {/if}
    <svg
      x={box.width - 21}
      y={middle - 7}
      data-testid="node-health-{node.port}"
      data-health={node.health}
      data-mark={mark}
    >
      <title>{health}</title><HealthMark {...look} />
    </svg>
  {:else}
    <svg x="5" y={middle - 6} data-testid="node-health-{node.port}" data-health={node.health} data-mark={mark}>
      <title>{health}</title><HealthMark {...look} size={12} />
    </svg>
    <text class="address small" x="20" y={middle + 4.5}>{shownAddress}</text>
  {/if}
</g>

<style>
  .node {
    cursor: pointer;
    outline: none;
    user-select: none;
    transition:
      transform var(--glide) var(--ease),
      opacity var(--smooth);
  }

  .dimmed {
    opacity: 0.45;
  }

  .body {
    fill: var(--surface-raised);
    stroke: var(--line);
    transition:
      stroke var(--quick),
      fill var(--smooth);
  }

  .node:hover .body {
    stroke: var(--shard);
  }

  .node[aria-pressed='true'] .body {
    stroke: var(--shard);
    stroke-width: 2;
  }

  .node:focus-visible .body {
    stroke: var(--focus);
    stroke-width: 2.5;
  }

  .down .body {
    fill: var(--bad-soft);
    stroke: var(--bad);
    stroke-dasharray: 4 3;
  }

  .refusing .body {
    fill: var(--bad-soft);
    stroke: var(--bad);
  }

  /* A replaced primary: the shard works without it, so this is not urgent, but the node is not healthy either. */
  .former .body {
    fill: transparent;
    stroke: var(--line-strong);
    stroke-dasharray: 4 3;
  }

  .former .address {
    fill: var(--ink-faint);
  }

  .changed .body {
    stroke: var(--accent);
    stroke-width: 2;
    animation: flash 1.2s var(--ease) 2;
  }

  .badge {
    fill: var(--shard);
    stroke: var(--shard);
    stroke-width: 1.5;
  }

  .replica .badge {
    fill: transparent;
  }

  text {
    fill: var(--ink);
  }

  .letter {
    fill: var(--shard-ink);
    font-size: 14px;
    font-weight: 700;
    text-anchor: middle;
  }

  .letter.small {
    font-size: 12px;
  }

  .replica .letter {
    fill: var(--shard);
  }

  .address {
    font-family: var(--mono);
    font-size: 13px;
    font-weight: 600;
  }

  .address.small {
    font-size: 12px;
    font-weight: 500;
  }

  .detail {
    fill: var(--ink-soft);
    font-size: 12px;
  }

  .detail.warn {
    fill: var(--warn);
    font-weight: 600;
  }

  .detail.bad {
    fill: var(--bad);
    font-weight: 600;
  }

  .changed .detail,
  .trouble.change {
    fill: var(--accent);
    font-weight: 600;
  }

  .trouble {
    fill: var(--ink-faint);
    font-size: 12px;
    text-anchor: end;
  }

  .trouble.warn {
    fill: var(--warn);
    font-weight: 600;
  }

  .trouble.bad {
    fill: var(--bad);
    font-weight: 600;
  }

  @keyframes flash {
    40% {
      fill: var(--accent-soft);
    }
  }
</style>
