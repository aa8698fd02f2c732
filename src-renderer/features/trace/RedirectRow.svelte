<script lang="ts">
  import type { ClientRedirect, Topology } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { formatClock } from '../../../src-main/shared/format.ts'
  import { placeAt, replyLabel, replyTone } from './trace-story.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { redirect, topology }: { redirect: ClientRedirect; topology: Topology | undefined } = $props()
  const i18n = getLanguage()
  const at = $derived(placeAt(redirect.node, topology))
  const to = $derived(
    redirect.reply.kind === 'moved' || redirect.reply.kind === 'ask' ? placeAt(redirect.reply.to, topology) : undefined,
  )
</script>

<li data-testid="client-redirect">
  <time class="text-faint text-small">{formatClock(redirect.atMs)}</time>
  <span class="who truncate" title={`${redirect.client.name} ${redirect.client.address} ${redirect.client.library}`}>
    {redirect.client.name === '' ? i18n.messages.traceView.unnamed : redirect.client.name}
    <small class="text-faint text-small">{redirect.client.address}</small>
  </span>
  <code class="truncate" title={redirect.command}>{redirect.command}</code>
  <span class="way {replyTone(redirect.reply)}">
    <ShardBadge letter={at.letter} colorIndex={at.colorIndex} hollow={at.isReplica} />
    <b class="mono">{replyLabel(redirect.reply)}</b>
    {#if to}<Icon name="arrow" size={12} /><ShardBadge
        letter={to.letter}
        colorIndex={to.colorIndex}
        hollow={to.isReplica}
      /><span class="mono">{to.address.port}</span>{/if}
  </span>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(90px, 1fr) minmax(80px, 1fr) auto;
    gap: var(--space-3);
    align-items: center;
    min-height: 30px;
    padding: 2px var(--space-3);
    border-bottom: 1px solid color-mix(in srgb, var(--line) 55%, transparent);
    font-size: var(--text-small);
  }

  /* Next to the list of applications, four columns do not fit, so use two lines. */
  @container (width < 560px) {
    li {
      grid-template-columns: auto minmax(0, 1fr) auto;
      row-gap: 0;
      padding-block: 4px;
    }

    code {
      grid-row: 2;
      grid-column: 2 / -1;
    }
  }

  .who {
    font-weight: 600;
  }

  .who small {
    font-weight: 400;
  }

  .way {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    white-space: nowrap;
  }

  b {
    padding: 1px 6px;
    border-radius: var(--radius-small);
    background: var(--soft);
    color: var(--tone);
  }

  .redirect {
    --soft: var(--redirect-soft);
    --tone: var(--redirect);
  }

  .ask {
    --soft: var(--ask-soft);
    --tone: var(--ask);
  }

  .bad {
    --soft: var(--bad-soft);
    --tone: var(--bad);
  }
</style>
