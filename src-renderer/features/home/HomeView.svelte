<script lang="ts">
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import GroupHeading from '../connect/GroupHeading.svelte'
  import StartProgress from '../sandbox/StartProgress.svelte'
  import { startTour } from '../learn/tour-actions.ts'
  import ConnectionCard from './ConnectionCard.svelte'
  import RestingCard from './RestingCard.svelte'
  import { connectSandbox, startAgain, startSandbox } from '../sandbox/sandbox-actions.ts'

  const app = getApp()
  const text = $derived(app.messages.home)
  const { connections, sandboxes } = app
  const unopened = $derived(
    sandboxes.list.filter(({ origin, connectionId }) => origin !== 'app' && connectionId === undefined),
  )

  // The panels belong to one connection.
  $effect(() => {
    app.layout.isSpread = true
    return () => (app.layout.isSpread = false)
  })
</script>

{#snippet savedCards(profiles: typeof connections.saved)}
  {#each profiles as { profileId, name, seeds, kube, environment } (profileId)}
    {const address = $derived(kube ? `${kube.namespace}/${kube.name}` : displayAddress(seeds[0]!))}
    <RestingCard
      name={name ?? address}
      note={address}
      {environment}
      action={text.open}
      open={() => app.openSaved(profileId)}
    />
  {/each}
{/snippet}

<div class="scroll" data-testid="home">
  <div class="page">
    <header class="flex-row flex-wrap">
      <h2>{text.heading}</h2>
      <button type="button" class="button" data-testid="evidence-open" onclick={() => (app.layout.view = 'evidence')}>
        <Icon name="heal" size={14} />{app.messages.evidence.open}
      </button>
      <button
        type="button"
        class="button"
        data-testid="tour-start"
        disabled={sandboxes.starting}
        onclick={() => void startTour(app)}
      >
        <Icon name="flag" size={14} />{app.messages.tour.start}
      </button>
    </header>
    {#if sandboxes.starting}<StartProgress progress={sandboxes.progress} />{/if}
    {#if connections.list.length > 0}
      <ul class="open stack-4">
        {#each connections.list as connection (connection.connectionId)}<ConnectionCard {connection} />{/each}
      </ul>
    {:else if app.loaded && !sandboxes.starting}
      <div class="none flex-row flex-wrap">
        <p>{text.none}</p>
        <button type="button" class="button primary" onclick={() => void startSandbox(app)}>
          <Icon name="play" size={14} />{app.messages.start.button}
        </button>
        <button type="button" class="button" onclick={() => app.layout.openConnect()}>
          <Icon name="plug" size={14} />{app.messages.rail.connect}
        </button>
      </div>
      {#if sandboxes.failure !== undefined}<Failure failure={sandboxes.failure} testId="start-error" />{/if}
    {/if}
    {#if unopened.length + connections.resting.length > 0}
      <section>
        <h3 class="eyebrow">{text.notOpen}</h3>
        <ul class="resting stack-4">
          {@render savedCards(connections.resting.filter(({ group }) => group === undefined))}
          {#each unopened as { sandboxId, name, origin } (sandboxId)}
            {#if origin === 'kept'}
              <RestingCard
                {name}
                note={text.stoppedSandbox}
                action={app.messages.start.submit}
                open={() => startAgain(app, sandboxId)}
              />
            {:else}
              <RestingCard
                {name}
                note={text.shellSandbox}
                action={text.open}
                open={() => connectSandbox(app, sandboxId)}
              />
            {/if}
          {/each}
        </ul>
        {#each connections.restingGroups as { name, members } (name ?? '')}
          {#if name !== undefined}
            <h4><GroupHeading {name} count={members.length} /></h4>
            {#if !connections.collapsed.includes(name)}
              <ul class="resting stack-4" aria-label={name}>{@render savedCards(members)}</ul>
            {/if}
          {/if}
        {/each}
      </section>
    {/if}
  </div>
</div>

<style>
  .scroll {
    position: relative;
    height: 100%;
    overflow: auto;
  }

  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    max-width: 1500px;
    margin: auto;
    padding: var(--space-4) var(--space-5) var(--space-5);
  }

  h2 {
    flex: 1;
    font-size: var(--text-title);
  }

  .open {
    grid-template-columns: repeat(auto-fill, minmax(min(360px, 100%), 1fr));
  }

  .resting {
    grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
    gap: var(--space-2) var(--space-4);
    margin-top: var(--space-2);
  }

  .none {
    justify-content: center;
    padding: var(--space-6);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-large);
  }

  .none p {
    width: 100%;
    margin-bottom: var(--space-2);
    color: var(--ink-soft);
    text-align: center;
  }
</style>
