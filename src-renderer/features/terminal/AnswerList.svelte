<script lang="ts">
  import type { Answers } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import AnswerCell from './AnswerCell.svelte'
  import AnswerNode from './AnswerNode.svelte'
  import DataTable from '../../ui/DataTable.svelte'

  const { answers, connectionId }: { answers: Answers; connectionId: string } = $props()
  const text = $derived(getApp().messages.answers)
</script>

<DataTable sticky padding="4px 12px">
  <thead><tr><th scope="col">{text.node}</th><th scope="col">{text.answer}</th></tr></thead>
  <tbody>
    {#each answers.nodes as node, at (node.nodeId)}
      <tr>
        <th scope="row"><AnswerNode {node} {connectionId} /></th>
        <td><AnswerCell value={answers.rows[0]?.cells[at] ?? null} odd={answers.rows[0]?.odd[at] ?? false} /></td>
      </tr>
    {/each}
  </tbody>
</DataTable>

<style>
  th,
  td {
    vertical-align: top;
  }

  th:first-child {
    width: 1%;
  }
</style>
