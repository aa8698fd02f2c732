<script lang="ts">
  import type { PacketDetails } from '../../../src-main/contract/gossip.ts'
  import { formatMoment, PACKET_NAMES, PACKET_TONES } from './gossip-words.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import DataTable from '../../ui/DataTable.svelte'

  const { packet }: { packet: PacketDetails } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.packets)
  const parts = $derived(
    (
      [
        ['header', packet.parts.headerBytes],
        ['slots', packet.parts.slotsBytes],
        ['body', packet.parts.bodyBytes],
      ] as const
    ).filter(([, size]) => size > 0),
  )
</script>

<div class="packet" data-testid="gossip-packet">
  <h3 class="text-body text-strong">
    <span style:color="var(--{PACKET_TONES[packet.type]})">{PACKET_NAMES[packet.type]}</span>
    {packet.from ?? '?'} → {packet.to}
    {#if packet.about !== undefined}· {text.about(packet.about)}{/if}
    <span class="faint">{formatMoment(packet.atMs)} · {formatCount(packet.sizeBytes)} B</span>
  </h3>
  <p>{text.types[packet.type]}</p>
  {#if packet.isCut}<p class="problem">{text.cut}</p>{/if}
  {#if packet.rejection !== undefined}<p class="problem">{text.rejected} <code>{packet.rejection}</code></p>{/if}
  {#if packet.fields.length > 0}
    <div class="parts" aria-hidden="true">
      {#each parts as [part, size] (part)}<i class={part} style:flex={size}></i>{/each}
    </div>
    <p class="legend">
      {#each parts as [part, size] (part)}<span>
          <i class={part}></i>{text.parts[part]}
          {formatCount(size)} B
        </span>{/each}
    </p>
  {/if}
  {#if packet.lines.length > 0}
    {const columns = $derived(text.lineColumns)}
    <h4 class="text-body text-strong">{text.lines}</h4>
    <DataTable padding="3px 8px" data-testid="gossip-lines">
      <thead>
        <tr>
          <th>{columns.node}</th><th class="meaning">{columns.address}</th><th>{columns.flags}</th><th class="number">
            {columns.ping}
          </th><th class="number">{columns.pong}</th>
        </tr>
      </thead>
      <tbody>
        {#each packet.lines as { node, nodeId, address, flags, isDoubted, pingAgeS, pongAgeS }, index (index)}
          <tr class={{ doubted: isDoubted }}>
            <th scope="row" class="mono" title="{nodeId} {address}">{node}</th>
            <td class="mono meaning">{address}</td>
            <td class="mono">{flags}</td>
            <td class="number">{pingAgeS === undefined ? '–' : `${pingAgeS} s`}</td>
            <td class="number">{pongAgeS === undefined ? '–' : text.ago(pongAgeS)}</td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
  {/if}
  {#if packet.fields.length > 0}
    <h4 class="text-body text-strong">{text.header}</h4>
    <DataTable padding="3px 8px">
      <thead>
        <tr>
          <th class="number">{text.columns.at}</th><th>{text.columns.field}</th><th>{text.columns.value}</th><th
            class="meaning"
          >
            {text.columns.meaning}
          </th>
        </tr>
      </thead>
      <tbody>
        {#each packet.fields as { name, atByte, value, node }, index (index)}
          <tr data-field={name} title={text.fields[name]}>
            <td class="number faint">{atByte ?? ''}</td>
            <th scope="row" class="mono">{name}</th>
            <td class="mono value">
              {#if node !== undefined}<strong>{node}</strong>&nbsp;{/if}<span class={{ id: node !== undefined }}>
                {value === '' ? '–' : value}
              </span>
            </td>
            <td class="faint meaning">{text.fields[name]}</td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
  {/if}
</div>

<style>
  .packet {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    container: packet / inline-size;
  }

  h3 .faint {
    margin-left: var(--space-2);
    font-weight: 400;
  }

  h4 {
    margin-top: var(--space-2);
  }

  p:not(.problem) {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .parts {
    display: flex;
    gap: 2px;
    height: 8px;
  }

  i {
    min-width: 2px;
    border-radius: 2px;
  }

  .header {
    background: var(--ink-soft);
  }

  .slots {
    background: var(--line-strong);
  }

  .body {
    background: var(--accent);
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
  }

  .legend i {
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-right: 5px;
  }

  .value {
    overflow-wrap: anywhere;
  }

  .id {
    color: var(--ink-faint);
    font-size: 11px;
  }

  td.faint.meaning {
    width: 38%;
  }

  .doubted {
    background: var(--warn-soft);
  }

  @container packet (width < 440px) {
    .meaning {
      display: none;
    }
  }
</style>
