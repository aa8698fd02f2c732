<script lang="ts">
  import type { Glance } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, Topology } from '../../../src-main/contract/model.ts'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { factsOf, type NodeCount } from './connection-facts.ts'
  import { formatBytes, formatCount } from '../../../src-main/shared/format.ts'
  import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const {
    kind,
    topology,
    glance,
  }: { kind: ConnectionInfo['kind']; topology: Topology | undefined; glance: Glance | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.home)
  const facts = $derived(topology && factsOf(topology))
  const counted = (count: number | undefined) => (count === undefined ? undefined : formatCount(Math.round(count)))
  const ofNodes = (nodes: NodeCount | undefined) => ({
    value: nodes && (nodes.well < nodes.all ? `${nodes.well} / ${nodes.all}` : String(nodes.all)),
    isBad: nodes !== undefined && nodes.well < nodes.all,
  })
  const figures = $derived([
    ...(kind === 'cluster'
      ? [
          {
            id: 'slots' as const,
            value: counted(topology?.slotsServed),
            isBad: topology !== undefined && topology.slotsServed < SLOT_COUNT,
          },
        ]
      : []),
    { id: 'primaries' as const, ...ofNodes(facts?.primaries) },
    { id: 'replicas' as const, ...ofNodes(facts?.replicas) },
    {
      id: 'keys' as const,
      value:
        facts?.keyCount === undefined
          ? undefined
          : `${facts.areAllKeysCounted ? '' : '≥ '}${formatCount(facts.keyCount)}`,
    },
    { id: 'memory' as const, value: glance?.usedBytes === undefined ? undefined : formatBytes(glance.usedBytes) },
    { id: 'clients' as const, value: counted(glance?.clientCount) },
  ])
  /** From zero up, in a box of 100 by 30. */
  const trail = $derived.by(() => {
    const values = glance?.opsTrail ?? []
    const most = Math.max(1, ...values)
    return values.length < 2
      ? undefined
      : values
          .map(
            (value, index) =>
              `${((100 * index) / (values.length - 1)).toFixed(1)},${(29 - (28 * value) / most).toFixed(1)}`,
          )
          .join(' ')
  })
</script>

<dl>
  {#each figures as figure (figure.id)}
    <div>
      <dt class="text-faint text-small"><WithTerms text={text.figures[figure.id]} /></dt>
      <dd
        data-testid="home-{figure.id}"
        class={{ unknown: figure.value === undefined, bad: 'isBad' in figure && figure.isBad }}
      >
        {figure.value ?? i18n.messages.app.unknown}
      </dd>
    </div>
  {/each}
  <div class="operations">
    <dt class="text-faint text-small">{text.figures.operations}</dt>
    <dd class={{ unknown: glance?.opsPerS === undefined }}>
      <span data-testid="home-operations">{counted(glance?.opsPerS) ?? i18n.messages.app.unknown}</span>
      {#if trail !== undefined}
        <svg viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true" data-testid="home-trail">
          <polygon points="0,30 {trail} 100,30" /><polyline points={trail} />
        </svg>
      {/if}
    </dd>
  </div>
</dl>
{#if glance !== undefined && glance.answeredCount < glance.nodeCount}<p
    class="text-faint text-small"
    data-testid="home-partial"
  >
    {text.partial(glance.answeredCount, glance.nodeCount)}
  </p>{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--space-3);
  }

  dd {
    font-size: var(--text-large);
    font-weight: 600;
    white-space: nowrap;
  }

  .unknown {
    color: var(--ink-faint);
    font-weight: 400;
  }

  .bad {
    color: var(--bad);
  }

  .operations {
    position: relative;
    grid-column: 1 / -1;
  }

  svg {
    position: absolute;
    right: 0;
    bottom: 4px;
    width: calc((200% - var(--space-3)) / 3);
    height: 30px;
    overflow: visible;
  }

  polygon {
    fill: var(--accent-soft);
  }

  polyline {
    fill: none;
    stroke: var(--accent);
    stroke-linejoin: round;
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
</style>
