<script lang="ts">
  import type { ChannelKind, Subscription } from '../../../../src-main/contract/listening.ts'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import Icon from '../../../ui/Icon.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import Term from '../../../ui/Term.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NameLink from '../../keys/sizes/NameLink.svelte'
  import { getListening } from './listening.svelte.ts'

  const { connection, subscriptions }: { connection: ConnectionInfo; subscriptions: readonly Subscription[] } = $props()
  const KINDS = ['channel', 'pattern', 'shard'] as const
  const i18n = getLanguage()
  const listening = getListening()
  const text = $derived(i18n.messages.listening.pubsub)
  const { connectionId } = $derived(connection)
  const isCluster = $derived(connection.kind === 'cluster')
  let kind = $state<ChannelKind>('channel')
  let name = $state('')

  async function subscribe(event: SubmitEvent) {
    event.preventDefault()
    const sent = name
    const answer = await listening.ask('pubsub.subscribe', { connectionId, kind, name })
    if (answer !== undefined && name === sent) name = ''
  }
</script>

<form class="part" onsubmit={subscribe}>
  <h3>{text.subscriptions}</h3>
  <div class="segmented self-start" role="group" aria-label={text.kind}>
    {#each KINDS as each (each)}<button
        type="button"
        data-testid="subscribe-{each}"
        aria-pressed={kind === each}
        onclick={() => (kind = each)}
      >
        {text.kinds[each]}
      </button>{/each}
  </div>
  <div class="across">
    <input
      class="input"
      data-testid="subscribe-name"
      aria-label={text.kinds[kind]}
      placeholder={kind === 'pattern' ? 'news.*' : 'news'}
      maxlength="1024"
      spellcheck="false"
      autocomplete="off"
      bind:value={name}
    />
    <button type="submit" class="button primary" data-testid="subscribe" disabled={name === ''}>
      {text.subscribe}
    </button>
  </div>
  {#if isCluster}<p class="hint">
      {#if kind === 'shard'}<Term term="shard-channel" text={text.kinds.shard} />{i18n.messages.app.colon}{/if}{text
        .kindHints[kind]}
    </p>{/if}
  <ul class="part">
    {#each subscriptions as each (`${each.kind} ${each.name}`)}
      <li data-testid="subscription" data-state={each.state}>
        <div class="across">
          <div class="name"><NameLink name={each.name} /></div>
          <span class="hint">{text.messageCount(formatCount(each.messageCount))}</span>
          <button
            type="button"
            class="icon-button"
            data-testid="unsubscribe"
            aria-label={text.unsubscribe(each.name)}
            onclick={() => listening.ask('pubsub.unsubscribe', { connectionId, kind: each.kind, name: each.name })}
          >
            <Icon name="close" />
          </button>
        </div>
        <div class="across facts">
          <span class="hint">{text.kinds[each.kind]}{each.slot === undefined ? '' : ` · ${text.slot(each.slot)}`}</span>
          {#if each.node !== undefined}<NodeTag node={each.node} />{/if}
        </div>
        {#if each.state !== 'listening'}<p class="hint warn">
            {text[each.state]}
            {i18n.messages.render(each.reason ?? '')}
          </p>{/if}
        {#if isCluster && each.name.startsWith('__key')}<p class="hint warn">{text.ownEvents}</p>{/if}
      </li>
    {/each}
  </ul>
</form>

<style>
  li {
    padding: 0 2px 6px var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .name {
    flex: 1;
    min-width: 0;
  }

  .facts {
    flex-wrap: wrap;
    row-gap: 0;
  }
</style>
