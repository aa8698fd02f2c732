<script lang="ts">
  import type { ConnectionInfo, Topology } from '../../../../src-main/contract/model.ts'
  import Icon from '../../../ui/Icon.svelte'
  import { trialWords } from '../../learn/trial-words.ts'
  import { sceneIn } from '../../learn/trial-scene.ts'
  import { trialsFor } from '../../learn/trials.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openTrial } from '../../learn/trial-start.ts'

  /** What can be tried with the replicas and sentinels of a sandbox. The steps put settings back to a sandbox's, not to what they were. */
  const { topology, connection }: { topology: Topology; connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.trials)
  const isAllowed = $derived(!connection.readOnly)
  const current = $derived(app.trials.of(connection.connectionId))
  const offered = $derived(trialsFor(sceneIn(topology, connection)))
</script>

{#if offered.length > 0 || current !== undefined}
  <section class="stack-1" data-testid="trials">
    <h3 class="eyebrow">{text.heading}</h3>
    <p class="text-note">{isAllowed ? text.lead : text.notHere}</p>
    {#if isAllowed}
      <ul>
        {#each current !== undefined && !offered.some((id) => id === current.id) ? [current.id, ...offered] : offered as id (id)}
          <li>
            <button type="button" data-testid="trial-{id}" onclick={() => void openTrial(id, app)}>
              <Icon name="play" size={12} /><span>{trialWords(id, app.messages).title}</span>
              {#if current?.id === id}<small class="text-note">
                  {text.progress(app.trials.doneCount, current.steps.length)}
                </small>{/if}
            </button>
          </li>
        {/each}
      </ul>
    {/if}
  </section>
{/if}

<style>
  button {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 10px;
    align-items: center;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 5px 8px;
    border: 0;
    border-radius: var(--radius);
    background: none;
    text-align: left;
    cursor: pointer;
  }

  button:hover {
    background: var(--surface-hover);
  }
</style>
