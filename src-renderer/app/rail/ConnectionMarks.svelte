<script lang="ts">
  import { getConnections } from '../../features/connect/connections.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import { getNotices } from '../../ui/notices-state.svelte.ts'
  import WriteDialog from './WriteDialog.svelte'

  const i18n = getLanguage()
  const connections = getConnections()
  const notices = getNotices()
  const text = $derived(i18n.messages.guard)
  const connection = $derived(connections.selected)
  const color = $derived(
    connection === undefined
      ? 'transparent'
      : connection.color === undefined
        ? `var(--environment-${connection.environment})`
        : `var(--shard-${connection.color})`,
  )
  let asking = $state(false)

  async function bind(connectionId: string, readOnly: boolean) {
    const result = await connections.update({ connectionId, readOnly })
    if (!result.ok) notices.fail(result)
  }
</script>

{#if connection !== undefined}
  <div class="strip" style:background={color}></div>
  <div class="marks" role="group" aria-label={text.label} style:--mark={color}>
    {#if connection.environment !== 'none'}<span class="environment" data-testid="environment-badge">
        <i></i>{i18n.messages.rail.environments[connection.environment]}
      </span>{/if}
    {#if connection.via.tls}<span class="via">{text.tls}</span>{/if}
    {#if connection.via.tunnel !== undefined}
      <span class="via" title={text.via(connection.via.tunnel)}>
        <span class="long truncate">{text.via(connection.via.tunnel)}</span><span class="short">
          {connection.profile.kube
            ? 'K8s'
            : (connection.profile.tunnel ?? connection.profile.sshHost)
              ? 'SSH'
              : i18n.messages.connect.part.proxy}
        </span>
      </span>
    {/if}
    {#if connection.via.mappedCount > 0}
      <span class="via" title={text.mapped(connection.via.mappedCount)}>
        <span class="long truncate">{text.mapped(connection.via.mappedCount)}</span><span class="short">
          <Icon name="exchange" size={12} />{connection.via.mappedCount}
        </span>
      </span>
    {/if}
    <button
      type="button"
      class={['icon-button', { bound: connection.readOnly }]}
      data-testid="read-only-switch"
      aria-pressed={connection.readOnly}
      aria-label={connection.readOnly ? text.readOnly : text.writable}
      title={connection.readOnly ? text.turnOff : text.turnOn}
      onclick={() => (connection.readOnly ? (asking = true) : void bind(connection.connectionId, true))}
    >
      <Icon name={connection.readOnly ? 'lock' : 'unlock'} size={14} /><span class="word">
        {connection.readOnly ? text.readOnly : text.writable}
      </span>
    </button>
  </div>
  {#if asking}
    <WriteDialog
      {connection}
      onclose={() => (asking = false)}
      onallow={() => {
        asking = false
        void bind(connection.connectionId, false)
      }}
    />
  {/if}
{/if}

<style>
  .strip {
    position: fixed;
    inset: 0 0 auto;
    z-index: 5;
    height: 3px;
    pointer-events: none;
  }

  .marks {
    display: flex;
    flex: 1 0 auto;
    align-items: center;
    justify-content: flex-end;
    gap: var(--space-2);
    padding: 0 var(--space-1) 0 var(--space-2);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .environment {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 6px;
    font-weight: 600;
  }

  i {
    width: 9px;
    height: 9px;
    border-radius: 2px;
    background: var(--mark);
  }

  .via {
    color: var(--ink-soft);
  }

  .bound {
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 600;
  }

  .long {
    display: block;
    max-width: 150px;
  }

  .short {
    display: none;
    align-items: center;
    gap: 2px;
  }

  /* The less important marks get shorter and then go. The environment and read-only mode stay in sight. */
  @container top (width < 1060px) {
    .long {
      display: none;
    }

    .short {
      display: flex;
    }
  }

  @container top (width < 860px) {
    .via ~ .icon-button:not(.bound) .word {
      display: none;
    }
  }

  @container top (width < 760px) {
    .via,
    .word {
      display: none;
    }
  }
</style>
