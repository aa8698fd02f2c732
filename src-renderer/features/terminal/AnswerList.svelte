<script lang="ts">
  import type { Answers } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import AnswerCell from './AnswerCell.svelte'
  import AnswerNode from './AnswerNode.svelte'

  const { answers, connectionId }: { answers: Answers; connectionId: string } = $props()
  const text = $derived(getApp().messages.answers)
</script>

<table>
  <thead><tr><th scope="col">{text.node}</th><th scope="col">{text.answer}</th></tr></thead>
  <tbody>
    {#each answers.nodes as node, at (node.nodeId)}
      <tr>
        <th scope="row"><AnswerNode {node} {connectionId} /></th>
        <td><AnswerCell value={answers.rows[0]?.cells[at] ?? null} odd={answers.rows[0]?.odd[at] ?? false} /></td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-small);
  }

  th,
  td {
    padding: 4px var(--space-3);
    border-bottom: 1px solid var(--line);
    font-weight: 400;
    text-align: left;
    vertical-align: top;
  }

  thead th {
    position: sticky;
    top: 0;
    background: var(--surface-sunken);
    color: var(--ink-soft);
    font-weight: 500;
  }

  th:first-child {
    width: 1%;
  }
</style>
