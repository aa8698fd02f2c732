<script lang="ts">
  import type { Review } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../components/FindingCard.svelte'
  import { getApp } from '../../state/app.svelte.ts'

  const { name, review }: { name: string; review: Review } = $props()
  const app = getApp()
  const text = $derived(app.messages.fileReview)
  const { nodes, shape, findings } = $derived(review)
  const hasContainers = $derived(nodes.some(({ published }) => published !== undefined))
  /** The same fault with another port at each node is one finding to the reader. */
  const groups = $derived([...Map.groupBy(findings, ({ code }) => code).values()].map((same) => ({ ...same[0]!, names: [...new Set(same.flatMap(({ names }) => names))], details: same.map(({ detail }) => detail) })))
</script>

<h3 data-testid="review-shape">{name}<span>{shape === undefined ? text.nodeCount(nodes.length) : text.shape(shape.primaries, shape.replicas)}</span></h3>
{#each groups as finding (finding.code)}
  <FindingCard tone={finding.level === 'problem' ? 'bad' : 'warn'} code={finding.code}>
    <strong>{text.finding(finding)}</strong>
    {#if finding.names.length > 0}<p>{finding.names.join(', ')}</p>{/if}
    {#if finding.details.length > 1}<p>{text.likewise(finding.details.slice(1).join(', '))}</p>{/if}
  </FindingCard>
{:else}
  <FindingCard tone="ok" code="none"><strong>{text.nothing}</strong></FindingCard>
{/each}
{#if nodes.length > 0}
  <table data-testid="review-nodes">
    <thead><tr><th>{text.columns.node}</th><th>{text.columns.ports}</th><th>{text.columns.announced}</th>{#if hasContainers}<th>{text.columns.published}</th>{/if}</tr></thead>
    <tbody>
      {#each nodes as node, at (at)}
        <tr><th scope="row">{node.name}</th><td>{node.port}, {node.busPort}</td><td>{node.announced}</td>{#if hasContainers}<td>{node.published?.join(', ') || '–'}</td>{/if}</tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  h3 {
    font-size: var(--text-large);
    overflow-wrap: anywhere;
  }

  h3 span {
    margin-left: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-body);
    font-weight: 400;
  }

  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-small);
    text-align: left;
  }

  th,
  td {
    padding: 5px var(--space-2) 5px 0;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }

  thead th {
    color: var(--ink-faint);
  }
</style>
