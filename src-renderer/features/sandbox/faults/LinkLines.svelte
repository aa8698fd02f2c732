<script lang="ts">
  import { ICONS } from '../../../ui/icons.ts'
  import { below, opensMenu } from '../../../ui/opens-menu.ts'
  import type { Box, Disc, Point } from '../../../ui/geometry.ts'
  import { keyOf, type LinkLine } from '../../topology/link-lines.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openActionMenu } from '../../actions/action-menu.ts'
  import { FAULT_ICONS } from './fault-icons.ts'

  interface Props {
    lines: readonly LinkLine[]
    /** Lines pass behind these, and behind the disc. */
    boxes: readonly Box[]
    disc: Disc | undefined
  }
  const { lines, boxes, disc }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.faults)
  const id = $props.id()
  const FAR = 100_000
  const round = $derived(
    disc === undefined
      ? ''
      : `M${disc.centre.x - disc.radius} ${disc.centre.y}a1 1 0 0 0 ${2 * disc.radius} 0a1 1 0 0 0 ${-2 * disc.radius} 0z`,
  )
  const open = $derived(
    `M${-FAR} ${-FAR}H${FAR}V${FAR}H${-FAR}z${boxes.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}h${-width}z`).join('')}${round}`,
  )

  function labelOf({ from, to, trouble, isOneWay }: LinkLine): string {
    return `${text.link(from, to)}${trouble === undefined ? '' : `${app.messages.app.colon}${text.marks[trouble]}`}${isOneWay ? ` (${from} → ${to})` : ''}`
  }

  function openMenu({ from, to }: LinkLine, at: Point, opener: Element) {
    openActionMenu({ link: [from, to] }, at, opener, app)
  }

  function pressed(event: KeyboardEvent & { currentTarget: Element }, line: LinkLine) {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    openMenu(line, below(event.currentTarget), event.currentTarget)
  }
</script>

<defs>
  <clipPath id="{id}-open"><path d={open} clip-rule="evenodd" /></clipPath>
  <marker
    id="{id}-arrow"
    viewBox="0 0 8 8"
    refX="8"
    refY="4"
    markerWidth="11"
    markerHeight="11"
    markerUnits="userSpaceOnUse"
    orient="auto"
  >
    <path d="M0 0L8 4L0 8z" />
  </marker>
</defs>
<g clip-path="url(#{id}-open)" aria-hidden="true">
  {#each lines as line (keyOf(line.from, line.to))}
    <!-- The keyboard reaches a link by its button. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <g
      class="link {line.trouble ?? 'sound'}"
      onclick={({ clientX: x, clientY: y, currentTarget }) => openMenu(line, { x, y }, currentTarget)}
      {@attach opensMenu((at, opener) => openMenu(line, at, opener))}
    >
      <path class="reach" d={line.path} />
      <path class="line" d={line.path} marker-end={line.isOneWay ? `url(#${id}-arrow)` : undefined} />
    </g>
  {/each}
</g>
{#each lines as line (keyOf(line.from, line.to))}
  <g
    class="handle {line.trouble ?? 'sound'}"
    role="button"
    tabindex="0"
    aria-haspopup="menu"
    aria-label={labelOf(line)}
    data-testid="link-{keyOf(line.from, line.to)}"
    data-trouble={line.trouble}
    data-one-way={line.isOneWay}
    transform="translate({line.handle.x} {line.handle.y})"
    onclick={({ currentTarget }) => openMenu(line, below(currentTarget), currentTarget)}
    onkeydown={(event) => pressed(event, line)}
    {@attach opensMenu((at, opener) => openMenu(line, at, opener))}
  >
    <title>{labelOf(line)}</title>
    <circle r="9" />
    <path
      transform="scale(0.75) translate(-8 -8)"
      d={ICONS[line.trouble === undefined ? 'more' : FAULT_ICONS[line.trouble]]}
    />
  </g>
{/each}

<style>
  .sound {
    color: var(--ink-faint);
  }

  .cut {
    color: var(--bad);
  }

  .slow,
  .lossy {
    color: var(--warn);
  }

  path {
    fill: none;
    stroke: currentcolor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 1.5;
  }

  marker path {
    fill: context-stroke;
    stroke: none;
  }

  .reach {
    stroke: transparent;
    stroke-width: 10;
    cursor: pointer;
    pointer-events: stroke;
  }

  .sound .line {
    stroke-opacity: 0.5;
    stroke-width: 1;
  }

  .cut .line {
    stroke-dasharray: 6 5;
  }

  .lossy .line {
    stroke-dasharray: 1 5;
    stroke-width: 2;
  }

  .link:hover .line {
    stroke-opacity: 1;
    stroke-width: 2.5;
  }

  .handle {
    outline: none;
    cursor: pointer;
    pointer-events: all;
  }

  circle {
    fill: var(--surface-raised);
    stroke: currentcolor;
  }

  .handle:hover circle {
    stroke-width: 2;
  }

  .handle:focus-visible circle {
    stroke: var(--focus);
    stroke-width: 3;
  }
</style>
