<script lang="ts">
  import type { SentinelGroup, Topology } from '../../../../src-main/contract/model.ts'
  import HealthMark from '../../../ui/HealthMark.svelte'
  import Term from '../../../ui/Term.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { opinionLook } from './sentinel-look.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'

  /** What each sentinel believes of the primary, side by side. */
  const { group, topology }: { group: SentinelGroup; topology: Topology } = $props()
  const app = getApp()
  const text = $derived(app.messages.sentinels)
  const primary = $derived(topology.nodes.find(({ nodeId }) => nodeId === group.primaryId))

  function openTerminal({ host, port }: { readonly host: string; readonly port: number }) {
    const connection = app.connections.selected
    if (connection !== undefined) app.openTerminal(connection, { host, port })
  }

  function nameOf(sentinelId: string): string {
    const found = group.sentinels.find((sentinel) => sentinel.sentinelId === sentinelId)
    return found === undefined ? sentinelId.slice(0, 8) : displayAddress(found)
  }
</script>

<div class="frame">
  <DataTable large sticky nowrap padding="0 12px" data-testid="sentinels">
    <thead>
      <tr>
        <th>{text.columns.sentinel}</th>
        <th>{text.columns.primary}</th>
        <th>{text.columns.opinion}</th>
        <th>{text.columns.others}</th>
        <th class="number" title={text.epochHint}><Term term="epoch" text={text.columns.epoch} /></th>
      </tr>
    </thead>
    <tbody>
      {#each group.sentinels as sentinel (displayAddress(sentinel))}
        {const { opinion } = $derived(sentinel)}
        {const look = $derived(opinionLook(opinion))}
        <tr data-testid="sentinel-{sentinel.port}" data-opinion={look.word}>
          <th scope="row">
            <button type="button" class="mono" title={text.openTerminal} onclick={() => openTerminal(sentinel)}>
              {displayAddress(sentinel)}
            </button>
          </th>
          {#if opinion === undefined}
            <td colspan="4" class="silent" title={app.messages.render(sentinel.reason ?? '')}>
              <span class="state"><HealthMark tone={look.tone} shape={look.shape} />{text.noAnswer}</span>
            </td>
          {:else}
            <td class={['mono', { differs: primary !== undefined && opinion.primary !== displayAddress(primary) }]}>
              {opinion.primary}
            </td>
            <td>
              <span class="state {look.tone}">
                <HealthMark tone={look.tone} shape={look.shape} />{look.word === 'silent'
                  ? ''
                  : text.opinion[look.word]}
              </span>
              {#if opinion.agreeingIds.length > 0 && opinion.isSuspected}<small
                  title={opinion.agreeingIds.map(nameOf).join('\n')}
                >
                  {text.agreeing(opinion.agreeingIds.length)}
                </small>{/if}
            </td>
            <td>{text.others(opinion.othersKnown)}</td>
            <td class="number">{opinion.configEpoch}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </DataTable>
</div>

<style>
  .frame {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
    overflow: auto;
  }

  th,
  td {
    height: 34px;
  }

  thead th {
    height: 30px;
  }

  button {
    padding: 2px 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  .state {
    display: inline-flex;
    gap: 6px;
    align-items: center;
    vertical-align: middle;
  }

  .warn {
    color: var(--warn);
    font-weight: 600;
  }

  .bad {
    color: var(--bad);
    font-weight: 600;
  }

  .differs {
    color: var(--warn);
    font-weight: 600;
  }

  .silent,
  small {
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  small {
    margin-left: 6px;
  }
</style>
