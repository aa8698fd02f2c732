<script lang="ts">
  import type { Traffic } from '../../../src-main/contract/gossip.ts'
  import { formatAbout, formatRate } from './gossip-words.ts'
  import { formatCount, formatShare } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import GossipCard from './GossipCard.svelte'
  import TrafficChart from './TrafficChart.svelte'
  import DataTable from '../../ui/DataTable.svelte'

  const { traffic }: { traffic: Traffic } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.traffic)
  const { measured, predicted } = $derived(traffic)
</script>

<GossipCard heading={text.heading} testId="gossip-traffic">
  {#snippet tools()}
    {#if predicted !== undefined}<p class="faint">
        {text.where(formatCount(predicted.nodes), `${formatAbout(predicted.nodeTimeoutMs / 1000)} s`)}
      </p>{/if}
  {/snippet}
  <div class="both">
    <TrafficChart {traffic} />
    {#if predicted !== undefined}
      {const { nodes, nodeTimeoutMs, headerBytes, entryBytes, entries, packetBytes, pingsPerS, bytesPerS } =
        $derived(predicted)}
      <DataTable padding="3px 8px">
        <thead>
          <tr>
            <td></td><th class="number">{text.formula}</th><th class="number">
              {measured === undefined ? text.waiting : text.measured(measured.overS)}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">
              {text.pings}<code>
                {text.pingsRule} <span>= 1 + {nodes - 1} / {formatAbout(nodeTimeoutMs / 2000)}</span>
              </code>
            </th>
            <td class="number">{formatAbout(pingsPerS)}</td>
            <td class="number">{measured === undefined ? '' : formatAbout(measured.pingsPerS)}</td>
          </tr>
          <tr>
            <th scope="row">
              {text.packet}<code>
                {text.packetRule(headerBytes, entryBytes)} <span>= {headerBytes} + {entryBytes} × {entries}</span>
              </code>
            </th>
            <td class="number">{formatCount(packetBytes)}</td>
            <td class="number">{measured === undefined ? '' : formatCount(Math.round(measured.packetBytes))}</td>
          </tr>
          <tr>
            <th scope="row">
              {text.bytes}<code data-testid="gossip-formula">
                {text.bytesRule} <span>= {nodes} × {formatAbout(pingsPerS)} × 2 × {packetBytes}</span>
              </code>
            </th>
            <td class="number"><strong data-testid="gossip-predicted">{formatRate(bytesPerS)}</strong></td>
            <td class="number">
              {#if measured !== undefined}<strong data-testid="gossip-measured">
                  {formatRate(measured.bytesPerS)}
                </strong><br /><span class="faint">{text.share(formatShare(measured.bytesPerS / bytesPerS))}</span>{/if}
            </td>
          </tr>
        </tbody>
      </DataTable>
    {/if}
  </div>
  {#if predicted !== undefined}<p class="text-note">{text.lesson(formatRate(predicted.leastBytesPerS))}</p>{/if}
</GossipCard>

<style>
  .both {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    align-items: start;
    gap: var(--space-2) var(--space-4);
  }

  @container gossip (width < 900px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  code {
    display: block;
    color: var(--ink-soft);
    font-size: 11px;
    font-weight: 400;
  }

  code span {
    white-space: nowrap;
  }
</style>
