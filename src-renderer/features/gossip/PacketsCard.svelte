<script lang="ts">
  import type { GossipSnapshot, PacketRow, PacketType } from '../../../src-main/contract/gossip.ts'
  import { formatMoment, PACKET_NAMES, PACKET_TONES } from './gossip-words.ts'
  import { formatBytes } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { BusInspection } from './bus-inspection.svelte.ts'
  import GossipCard from './GossipCard.svelte'
  import KindChips from './KindChips.svelte'
  import PacketFields from './PacketFields.svelte'
  import { roving } from './roving.ts'

  const { inspection, picture }: { inspection: BusInspection; picture: GossipSnapshot } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.packets)
  const types = $derived(
    (Object.keys(PACKET_NAMES) as PacketType[]).flatMap((kind) => {
      const total = picture.totals.find(({ type }) => type === kind)
      return total === undefined
        ? []
        : [
            {
              kind,
              name: PACKET_NAMES[kind],
              count: total.packets,
              tone: PACKET_TONES[kind],
              hint: `${formatBytes(total.sizeBytes)} · ${text.types[kind]}`,
            },
          ]
    }),
  )
  const chips = $derived([
    { kind: 'all' as const, name: text.all, count: types.reduce((sum, { count }) => sum + count, 0) },
    ...types,
  ])
  const chosenId = $derived(inspection.packet?.packetId)
  const tabStopId = $derived(
    (inspection.packets.find(({ packetId }) => packetId === chosenId) ?? inspection.packets[0])?.packetId,
  )
  let details: HTMLElement

  $effect(() => {
    const shown = inspection
    return () => (shown.isHeld = false)
  })

  /** A click leaves the focus in the list, too, but should not hold it once the pointer has left. */
  const hasKeyboard = (list: HTMLElement): boolean => list.querySelector(':focus-visible') !== null

  function releaseIfLeft({ currentTarget, relatedTarget }: FocusEvent & { currentTarget: HTMLElement }) {
    const shown = inspection
    // The focus also leaves when its row is removed, and no state may change while the page is drawn.
    if (!currentTarget.contains(relatedTarget as Node | null)) queueMicrotask(() => shown.hold(false))
  }

  // A packet may have been chosen among the news above.
  $effect(() => {
    if (inspection.packet !== undefined && !details.parentElement!.contains(document.activeElement)) details.focus()
  })

  function gistOf({ gossip, about, epoch }: PacketRow): string {
    if (gossip !== undefined) return text.gossip(gossip.entries, gossip.doubts)
    if (about !== undefined) return text.about(about)
    return epoch === undefined ? '' : text.epoch(epoch)
  }
</script>

<GossipCard heading={text.heading} testId="gossip-packets">
  {#snippet tools()}
    <KindChips
      label={text.type}
      {chips}
      selected={inspection.packetType}
      testId="gossip-type"
      onselect={(type) => inspection.showPackets(type)}
    />
  {/snippet}
  <div class="both">
    <div class="side">
      <ul
        aria-label={text.list}
        {@attach roving}
        onpointermove={() => inspection.hold(true)}
        onpointerleave={({ currentTarget }) => inspection.hold(hasKeyboard(currentTarget))}
        onfocusin={() => inspection.hold(true)}
        onfocusout={releaseIfLeft}
      >
        {#each inspection.packets as packet (packet.packetId)}
          {const { packetId, atMs, type, from, to, gossip } = $derived(packet)}
          <li>
            <button
              type="button"
              data-testid="gossip-packet-row"
              tabindex={packetId === tabStopId ? 0 : -1}
              aria-pressed={packetId === chosenId}
              onclick={() => inspection.choosePacket(packetId)}
            >
              <span class="moment">{formatMoment(atMs)}</span>
              <strong style:color="var(--{PACKET_TONES[type]})">{PACKET_NAMES[type]}</strong>
              <span>{from ?? '?'} → {to}</span>
              <span class={['gist truncate', { doubts: Boolean(gossip?.doubts) }]}>{gistOf(packet)}</span>
            </button>
          </li>
        {:else}
          <li class="faint empty">{text.none}</li>
        {/each}
      </ul>
      <p class="faint">{inspection.isHeld ? text.held : text.moving}</p>
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="details" role="group" tabindex="0" aria-label={text.fieldsLabel} bind:this={details}>
      {#if inspection.packet}<PacketFields packet={inspection.packet} />{:else}<p class="faint empty">
          {inspection.packet === null ? text.gone : text.choose}
        </p>{/if}
    </div>
  </div>
</GossipCard>

<style>
  .both {
    display: grid;
    grid-template: 360px / minmax(300px, 2fr) minmax(0, 3fr);
    gap: var(--space-4);
  }

  .side {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
  }

  ul {
    flex: 1;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow-y: auto;
    overflow-anchor: none;
  }

  button {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
    height: 24px;
    padding: 0 var(--space-2);
    border: 0;
    background: none;
    font-size: var(--text-small);
    white-space: nowrap;
    outline-offset: -2px;
    cursor: pointer;
  }

  button:hover {
    background: var(--surface-sunken);
  }

  button[aria-pressed='true'] {
    background: var(--accent-soft);
  }

  .moment {
    flex: none;
    min-width: 54px;
    color: var(--ink-soft);
    text-align: right;
  }

  strong {
    flex: none;
    min-width: 38px;
    font-size: 11px;
    font-weight: 600;
    text-align: left;
  }

  .gist {
    flex: 1;
    color: var(--ink-soft);
    text-align: right;
  }

  .doubts {
    color: var(--warn);
  }

  .details {
    position: relative;
    overflow-y: auto;
  }

  .empty {
    padding: var(--space-6) var(--space-3);
    text-align: center;
  }
</style>
