<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import GroupTable from './GroupTable.svelte'
  import SurveyFrame from './SurveyFrame.svelte'
  import { getSizes } from './sizes.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const ALL = -1
  const i18n = getLanguage()
  const sizes = getSizes()
  const text = $derived(i18n.messages.sizes)
  let chosen = $state(ALL)
  const shownAt = $derived(chosen < (sizes.report?.shards.length ?? 0) ? chosen : ALL)
</script>

<SurveyFrame {connection} hasMenu>
  {#snippet children(report)}
    {const counted = $derived(shownAt === ALL ? [...report.shards.keys()] : [shownAt])}
    {#if report.shards.length > 1}
      <label class="flex-row">
        <span class="field-label">{text.whose}</span>
        <select class="input" data-testid="sizes-whose" bind:value={() => shownAt, (at) => (chosen = at)}>
          <option value={ALL}>{text.allNodes}</option>
          {#each report.shards as { node }, at (at)}<option value={at}>
              {node.shard} · {node.host}:{node.port}
            </option>{/each}
        </select>
      </label>
    {/if}
    <div class="cards">
      <GroupTable connectionId={connection.connectionId} {report} table="types" {counted} />
      <GroupTable connectionId={connection.connectionId} {report} table="prefixes" {counted} />
    </div>
  {/snippet}
</SurveyFrame>

<style>
  select {
    width: auto;
  }

  .cards {
    --table-height: 60vh;
    --bar-width: 150px;

    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 540px), 1fr));
    align-items: start;
    gap: var(--space-3);
  }
</style>
