<script lang="ts">
  import type { Verified } from '../../../src-main/contract/trib.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { verified }: { verified: Verified } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.verified)
</script>

<section
  class={{ unsure: !verified.isComplete }}
  aria-label={text.title(verified.isComplete)}
  data-testid="change-verified"
>
  <div>
    <h4 class="text-body text-strong">{text.title(verified.isComplete)}</h4>
    <ul>
      <li>{text.counts(verified.keysBefore, verified.keysAfter, verified.slotCount)}</li>
      {#if verified.sampleCount > 0}<li>{text.sample(verified.sampleCount, verified.types.join(', '))}</li>{/if}
      {#if verified.arrived}
        {const { keyCount, sampleCount, absentCount } = $derived(verified.arrived)}
        <li>{text.arrived(keyCount, sampleCount)} {absentCount === 0 ? '' : text.absent(absentCount)}</li>
      {/if}
      {#each verified.divergedReplicas as name (name)}<li>{text.diverged(name)}</li>{/each}
      {#if verified.libraryCount}<li>{text.libraries(verified.libraryCount)}</li>{/if}
      {#if verified.fewerCount > 0 || verified.meanwhile?.evicted}
        <li>
          {verified.fewerCount > 0 ? text.gone(verified.fewerCount) : ''}
          {verified.meanwhile === undefined
            ? text.noCounters
            : text.counters(
                verified.meanwhile.expired,
                verified.meanwhile.evicted,
                verified.meanwhile.deletingCommands,
              )}
        </li>
      {/if}
      {#if verified.writtenOffCount > 0}<li>{text.writtenOff(verified.writtenOffCount)}</li>{/if}
    </ul>
  </div>
  <table>
    <thead>
      <tr><th scope="col">{text.node}</th><th scope="col">{text.before}</th><th scope="col">{text.after}</th></tr>
    </thead>
    <tbody>
      {#each verified.nodes as node, index (index)}<tr>
          <td>{node.address}</td><td>{formatCount(node.keysBefore)}</td><td>{formatCount(node.keysAfter)}</td>
        </tr>{/each}
    </tbody>
  </table>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-2) var(--space-3);
    border-left: 3px solid var(--ok);
    background: var(--ok-soft);
  }

  .unsure {
    border-color: var(--warn);
    background: var(--warn-soft);
  }

  div {
    flex: 1 1 240px;
  }

  table {
    border-collapse: collapse;
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  th,
  td {
    padding: 0;
    text-align: left;
  }

  th:not(:first-child),
  td:not(:first-child) {
    padding-left: var(--space-3);
    text-align: right;
  }
</style>
