<script lang="ts">
  import type { PlaybackState, Speed } from '../../../src-main/contract/gossip.ts'
  import Icon from '../../ui/Icon.svelte'
  import { formatAbout } from './gossip-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getGossip } from './gossip.svelte.ts'

  const { state }: { state: PlaybackState | undefined } = $props()
  const SPEEDS: readonly Speed[] = [0.01, 0.1, 1, 5, 20, 'max']
  const STEPS = ['packet', 'tick', 'news'] as const
  /** A machine that manages this much of the chosen speed keeps up. */
  const KEEPS_UP = 0.8
  const gossip = getGossip()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.playback)
  const isPaused = $derived(state?.motion === 'paused')
  const isOver = $derived(state?.phase === 'over')
  const reached = $derived(
    state?.reachedSpeed !== undefined && (state.speed === 'max' || state.reachedSpeed < KEEPS_UP * state.speed)
      ? state.reachedSpeed
      : undefined,
  )
</script>

<div
  role="group"
  aria-label={text.label}
  data-testid="gossip-playback"
  data-motion={state?.motion}
  data-phase={state?.phase}
>
  <button
    type="button"
    class="button primary"
    data-testid="gossip-pause"
    disabled={isOver}
    onclick={() => gossip.steer({ do: isPaused ? 'resume' : 'pause' })}
  >
    {#if isPaused}<Icon name="play" size={14} />{text.resume}{:else}<i></i>{text.pause}{/if}
  </button>
  <span>{text.step}</span>
  {#each STEPS as to (to)}
    <button
      type="button"
      class="button"
      data-testid="gossip-step-{to}"
      title={text.stepHints[to]}
      disabled={isOver}
      onclick={() => gossip.steer({ do: 'step', to })}
    >
      {text.steps[to]}
    </button>
  {/each}
  <select
    class="input"
    aria-label={text.speed}
    title={text.speed}
    data-testid="gossip-speed"
    bind:value={() => gossip.speed, (speed) => gossip.steer({ do: 'speed', speed })}
  >
    {#each SPEEDS as speed (speed)}<option value={speed}>{speed === 'max' ? text.fastest : `${speed}×`}</option>{/each}
  </select>
  {#if reached !== undefined}<span>{text.reached(formatAbout(reached))}</span>{/if}
</div>

<style>
  div {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }

  .button {
    padding: 0 9px;
  }

  .primary {
    min-width: 76px;
  }

  /* The two bars of a pause. */
  i {
    width: 8px;
    height: 10px;
    border-inline: 2px solid;
  }

  span {
    margin: 0 2px 0 var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  select {
    width: auto;
    min-height: 30px;
    margin-left: var(--space-2);
    padding-block: 0;
  }
</style>
