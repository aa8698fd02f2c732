<script lang="ts">
  import { untrack } from 'svelte'
  import type { SentinelGroup, Topology } from '../../../../src-main/contract/model.ts'
  import WithTerms from '../../../ui/WithTerms.svelte'
  import { latestFailover } from './failover-story.ts'
  import { formatSeconds } from '../../../../src-main/shared/format.ts'
  import { majorityOf } from './sentinel-look.ts'
  import { displayAddress } from '../../../../src-main/shared/address.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getTimeLine } from '../time-line.svelte.ts'
  import FailoverSteps from './FailoverSteps.svelte'
  import SentinelTable from './SentinelTable.svelte'

  const {
    topology,
    groups,
    connectionId,
  }: { topology: Topology; groups: readonly SentinelGroup[]; connectionId: string } = $props()
  const i18n = getLanguage()
  const timeLine = getTimeLine()
  const text = $derived(i18n.messages.sentinels)
  /** What had happened until the moment that is shown. */
  const entries = $derived.by(() => {
    const shownId = timeLine.shownEntry(connectionId)?.id
    return timeLine.of(connectionId).entries.filter(({ id }) => shownId === undefined || id <= shownId)
  })

  $effect(() => {
    const asked = connectionId
    untrack(() => void timeLine.load(asked))
  })

  function primaryOf({ primaryId }: SentinelGroup): string {
    const node = topology.nodes.find(({ nodeId }) => nodeId === primaryId)
    return node === undefined ? i18n.messages.app.unknown : displayAddress(node)
  }

  /** Why a failover could not happen now. */
  function troubleOf({ sentinels, quorum }: SentinelGroup): string | undefined {
    const answering = sentinels.filter(({ opinion }) => opinion !== undefined).length
    if (answering < majorityOf(sentinels.length)) return text.noQuorum(answering, majorityOf(sentinels.length))
    return answering < quorum ? text.shortOfQuorum(quorum, answering) : undefined
  }
</script>

<div class="scroll" aria-label={text.label} role="region" data-testid="sentinel-view">
  {#each groups as group (group.name)}
    {const trouble = $derived(group.isPartlyKnown ? undefined : troubleOf(group))}
    <section>
      <h3 class="text-large text-strong">{text.group(group.name, primaryOf(group))}</h3>
      <p>
        <WithTerms
          text={group.isPartlyKnown
            ? text.partlyKnown
            : text.rule(
                group.quorum,
                majorityOf(group.sentinels.length),
                group.sentinels.length,
                formatSeconds(group.downAfterMs / 1000),
              )}
        />
      </p>
      {#if trouble !== undefined}<p class="trouble" role="status" data-testid="no-quorum">{trouble}</p>{/if}
      <SentinelTable {group} {topology} />
      <FailoverSteps story={latestFailover(entries, group.name)} />
    </section>
  {/each}
</div>

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    padding: 0 var(--space-4) var(--space-3);
    overflow: auto;
  }

  section {
    display: grid;
    gap: var(--space-3);
    padding-bottom: var(--space-5);
  }

  p {
    max-width: 110ch;
    margin-top: calc(-1 * var(--space-2));
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .trouble {
    margin-top: 0;
    padding: 6px var(--space-3);
    border-radius: var(--radius);
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
