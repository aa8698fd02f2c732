<script lang="ts">
  import GroupHeading from '../../features/connect/GroupHeading.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { getApp } from '../app-state.svelte.ts'
  import ConnectionItem from './ConnectionItem.svelte'
  import RailPlaces from './RailPlaces.svelte'
  import RailTools from './RailTools.svelte'
  import SavedItem from './SavedItem.svelte'
  import SandboxItem from './SandboxItem.svelte'
  import { startSandbox } from '../../features/sandbox/sandbox-actions.ts'

  const app = getApp()
  const text = $derived(app.messages.rail)
  const sandboxes = $derived(
    app.sandboxes.list.filter((sandbox) => sandbox.status !== 'stopped' || sandbox.origin === 'kept'),
  )
  const connections = $derived(app.connections.list.filter((connection) => connection.sandboxId === undefined))
</script>

<nav aria-label={text.label}>
  <div class="brand">
    <svg width="22" height="22" viewBox="0 0 32 32" aria-hidden="true">
      <path class="a" d="M17.6 4.6a11.5 11.5 0 0 1 8.4 16.5" /><path class="b" d="M24.3 24a11.5 11.5 0 0 1-16.6 0" />
      <path class="c" d="M6 21.1A11.5 11.5 0 0 1 14.4 4.6" /><circle cx="16" cy="16" r="3.6" />
    </svg>
    <h1 class="text-large">Slotscope</h1>
  </div>

  <RailPlaces />
  <div class="scroll">
    <section>
      <h2 class="eyebrow">{text.sandboxes}</h2>
      <ul>
        {#each sandboxes as sandbox (sandbox.sandboxId)}
          <SandboxItem {sandbox} />
        {:else}
          <li class="none">{text.noSandboxes}</li>
        {/each}
      </ul>
    </section>
    <section>
      <h2 class="eyebrow">{text.connections}</h2>
      <ul>
        {#each connections as connection (connection.connectionId)}
          <ConnectionItem {connection} />
        {:else}
          <li class="none">{text.noConnections}</li>
        {/each}
      </ul>
    </section>
    <section>
      <div class="heading">
        <h2 class="eyebrow">{app.messages.saved.heading}</h2>
        <button
          type="button"
          class="icon-button"
          data-testid="exchange"
          aria-label={app.messages.saved.exchange}
          title={app.messages.saved.exchange}
          onclick={() => (app.layout.dialog = 'exchange')}
        >
          <Icon name="exchange" size={14} />
        </button>
      </div>
      {#each app.connections.restingGroups as { name, members } (name ?? '')}
        {#if name !== undefined}<h3><GroupHeading {name} count={members.length} /></h3>{/if}
        {#if name === undefined || !app.connections.collapsed.includes(name)}
          <ul aria-label={name}>
            {#each members as profile (profile.profileId)}
              <SavedItem {profile} />
            {/each}
          </ul>
        {/if}
      {:else}
        <p class="none">
          {app.connections.saved.length === 0 ? app.messages.saved.nothing : app.messages.saved.allOpen}
        </p>
      {/each}
    </section>
  </div>

  <div class="actions">
    <div class="pair">
      <button
        type="button"
        class="button"
        data-testid="rail-start-sandbox"
        disabled={app.sandboxes.starting}
        onclick={() => void startSandbox(app)}
      >
        <Icon name="play" size={14} />{text.start}
      </button>
      <button
        type="button"
        class="button more"
        aria-label={text.startOptions}
        title={text.startOptions}
        onclick={() => (app.layout.dialog = 'start')}
      >
        <Icon name="options" />
      </button>
    </div>
    <button type="button" class="button" data-testid="connect" onclick={() => app.layout.openConnect()}>
      <Icon name="plug" size={14} />{text.connect}
    </button>
    <RailTools />
  </div>
</nav>

<style>
  nav {
    display: flex;
    flex: none;
    flex-direction: column;
    width: var(--rail-width);
    background: var(--surface);
  }

  .brand {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    height: 44px;
    padding: 0 var(--space-4);
    border-bottom: 1px solid var(--line);
    font-size: var(--text-large);
    letter-spacing: -0.01em;
  }

  svg path {
    fill: none;
    stroke-width: 5.5;
  }

  .a {
    stroke: var(--shard-0);
  }

  .b {
    stroke: var(--shard-1);
  }

  .c {
    stroke: var(--shard-2);
  }

  circle {
    fill: var(--accent);
  }

  .scroll {
    flex: 1;
    min-height: 0;
    padding: var(--space-2) var(--space-2) var(--space-3);
    overflow: auto;
  }

  section + section {
    margin-top: var(--space-4);
  }

  h2 {
    padding: var(--space-1) var(--space-2);
  }

  .heading {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }

  .none {
    padding: var(--space-1) var(--space-2);
    color: var(--ink-faint);
  }

  .actions {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-3) var(--space-2);
    border-top: 1px solid var(--line);
  }

  .pair {
    display: grid;
    grid-template-columns: 1fr auto;
  }

  .pair .button:first-child {
    border-radius: var(--radius) 0 0 var(--radius);
  }

  .more {
    margin-left: -1px;
    padding: 0 7px;
    border-radius: 0 var(--radius) var(--radius) 0;
    color: var(--ink-soft);
  }
</style>
