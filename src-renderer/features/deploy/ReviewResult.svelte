<script lang="ts">
  import type { Review } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../ui/FindingCard.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { name, review }: { name: string; review: Review } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.fileReview)
  const { nodes, shape, findings, others } = $derived(review)
  const hasContainers = $derived(nodes.some(({ published }) => published !== undefined))
  const hasSlots = $derived(nodes.some(({ slots }) => slots !== undefined))
  const hasRoles = $derived(nodes.some(({ role }) => role !== 'cluster'))
  /** The same fault with another port at each node is one finding to the reader. Each line that a server refuses is one of its own. */
  const groups = $derived(
    [...Map.groupBy(findings, ({ code, detail }) => (code === 'refused-setting' ? detail : code)).values()].map(
      (same) => ({
        ...same[0]!,
        names: [...new Set(same.flatMap(({ names }) => names))],
        details: same.map(({ detail }) => detail),
      }),
    ),
  )
  const TONES = { problem: 'bad', warning: 'warn', unjudged: 'note' } as const
</script>

<h3 class="text-large wrap-anywhere" data-testid="review-shape">
  {name}<span>
    {shape === undefined ? text.nodeCount(nodes.length) : text.shape(shape.primaries, shape.replicas, shape.sentinels)}
  </span>
</h3>
{#if review.caution !== undefined}<p class="text-note wrap-anywhere" data-testid="review-caution">
    {text.caution(review.caution)}
  </p>{/if}
{#each groups as finding, at (at)}
  {#if finding.level === 'unjudged' && groups[at - 1]?.level !== 'unjudged'}<h4
      class="text-body"
      data-testid="review-not-judged"
    >
      {text.notJudged}
    </h4>{/if}
  <FindingCard tone={TONES[finding.level]} code={finding.code}>
    <strong>{text.finding(finding)}</strong>
    {#if finding.names.length > 0}<p>{finding.names.join(', ')}</p>{/if}
    {#if finding.details.length > 1}<p>{text.likewise(finding.details.slice(1))}</p>{/if}
  </FindingCard>
{:else}
  <FindingCard tone="ok" code="none"><strong>{text.nothing}</strong></FindingCard>
{/each}
{#if nodes.length > 0}
  <DataTable padding="5px 8px 5px 0" data-testid="review-nodes">
    <thead>
      <tr>
        <th>{text.columns.node}</th>
        {#if hasRoles}<th>{text.columns.role}</th>{/if}
        <th>{text.columns.ports}</th>
        <th>{text.columns.announced}</th>
        {#if hasContainers}<th>{text.columns.published}</th>{/if}
        {#if hasSlots}<th>{text.columns.slots}</th>{/if}
      </tr>
    </thead>
    <tbody>
      {#each nodes as node, at (at)}
        <tr>
          <th scope="row">{node.name}</th>
          {#if hasRoles}<td>{text.roles[node.role]}</td>{/if}
          <td>{node.port || '?'}{node.busPort === 0 ? '' : `, ${node.busPort}`}</td>
          <td>{node.announced}</td>
          {#if hasContainers}<td>{node.published?.map((port) => port || '?').join(', ') || '–'}</td>{/if}
          {#if hasSlots}<td>{node.slots || '–'}</td>{/if}
        </tr>
      {/each}
    </tbody>
  </DataTable>
{/if}
{#if others.length > 0}<p class="text-note wrap-anywhere">{text.others(others.join(', '))}</p>{/if}

<style>
  h3 span {
    margin-left: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-body);
    font-weight: 400;
  }

  th,
  td {
    overflow-wrap: anywhere;
  }
</style>
