<script lang="ts">
  import { untrack } from 'svelte'
  import type { ActiveChannels, Subscription } from '../../../../src-main/contract/listening.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NameLink from '../../keys/sizes/NameLink.svelte'
  import { getListening } from './listening.svelte.ts'

  const { connectionId, subscriptions }: { connectionId: string; subscriptions: readonly Subscription[] } = $props()
  const MAX_NODES = 8
  const i18n = getLanguage()
  const listening = getListening()
  const text = $derived(i18n.messages.listening.pubsub)
  /** When our own subscriptions change or move, so does the list. */
  const own = $derived(subscriptions.map(({ name, state, node }) => `${name} ${state} ${node?.nodeId}`).join())
  let pattern = $state('')
  let active = $state.raw<ActiveChannels | undefined>(undefined)
  let isLooking = $state(false)
  let isOutdated = false

  $effect(() => {
    void own
    void untrack(look)
  })

  /** One look at a time, since each asks all nodes. */
  async function look() {
    isOutdated = isLooking
    if (isLooking) return
    isLooking = true
    active = await listening.ask('pubsub.channels', { connectionId, pattern })
    isLooking = false
    if (isOutdated) await look()
  }

  function submit(event: SubmitEvent) {
    event.preventDefault()
    void look()
  }
</script>

{#snippet perNode(counts: ActiveChannels['patterns'])}
  <div class="counts">
    {#each counts.slice(0, MAX_NODES) as { node, count }, at (at)}<span class="across">
        <NodeTag {node} /><strong>{formatCount(count)}</strong>
      </span>{/each}
    {#if counts.length > MAX_NODES}<span class="hint">
        {i18n.messages.sizes.moreNodes(counts.length - MAX_NODES)}
      </span>{/if}
  </div>
{/snippet}

<form class="part" data-testid="channels" aria-busy={isLooking} onsubmit={submit}>
  <h3>{text.channels}</h3>
  <div class="across">
    <input
      class="input"
      aria-label={text.channelPattern}
      placeholder="*"
      maxlength="1024"
      spellcheck="false"
      autocomplete="off"
      bind:value={pattern}
    />
    <button type="submit" class="button" data-testid="channels-look">{text.look}{isLooking ? '…' : ''}</button>
  </div>
  {#if active !== undefined}
    {#each active.failures.slice(0, MAX_NODES) as { node, reason }, at (at)}<p class="hint warn">
        <NodeTag {node} />
        {i18n.messages.render(reason)}
      </p>{/each}
    {#if active.failures.length > MAX_NODES}<p class="hint warn">
        {i18n.messages.sizes.moreNodes(active.failures.length - MAX_NODES)}
      </p>{/if}
    {#if active.channels.length === 0}<p class="hint">{text.noChannels}</p>{/if}
    {#if active.isCut}<p class="hint warn">{text.moreChannels}</p>{/if}
    <ul>
      {#each active.channels as { name, isCut, kind, slot, subscribers }, at (at)}
        <li data-testid="channel">
          <div class="across">
            <div class="name">
              <NameLink
                {name}
                {isCut}
                label={text.subscribeTo(name)}
                onclick={() => listening.ask('pubsub.subscribe', { connectionId, kind, name })}
              />
            </div>
            {#if kind === 'shard'}<span class="hint">
                {text.kinds.shard}{slot === undefined ? '' : ` · ${text.slot(slot)}`}
              </span>{/if}
          </div>
          {@render perNode(subscribers)}
        </li>
      {/each}
      {#if active.patterns.length > 0}<li>
          <p class="hint">{text.patterns}</p>
          {@render perNode(active.patterns)}
        </li>{/if}
    </ul>
  {/if}
</form>

<style>
  li {
    padding: 2px 0 6px;
    border-top: 1px solid var(--line);
  }

  .name {
    flex: 1;
    min-width: 0;
  }

  .counts {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--space-4);
    font-size: var(--text-small);
  }
</style>
