<script lang="ts">
  import type { GossipSnapshot, PlannedFault, PlaybackPlan } from '../../../src-main/contract/gossip.ts'
  import { saveTextFile } from '../../ui/save-text-file.ts'
  import JobProgress from '../../ui/JobProgress.svelte'
  import { formatAbout } from './gossip-words.ts'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getGossip } from './gossip.svelte.ts'

  const { plan, picture }: { plan: PlaybackPlan; picture: GossipSnapshot | undefined } = $props()
  const MAX_NAMED = 3
  const MAX_FAULTS = 30
  const gossip = getGossip()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.playback)
  const playback = $derived(picture?.playback)
  const phase = $derived(playback?.phase ?? 'forming')

  function wordsOf({ kind, nodes, forMs }: PlannedFault): string {
    const more = nodes.length > MAX_NAMED ? [text.more(formatCount(nodes.length - MAX_NAMED))] : []
    const who = [...nodes.slice(0, MAX_NAMED), ...more].join(' ')
    return [text.kinds[kind], who, forMs === undefined ? '' : text.lasts(formatDuration(forMs))]
      .filter((part) => part !== '')
      .join(' · ')
  }
</script>

<section class="stack-1" aria-label={text.faults} data-testid="gossip-plan">
  <div class="line">
    <strong>
      {text.summary(
        formatCount(plan.nodes),
        formatCount(plan.primaries),
        `${formatAbout(plan.nodeTimeoutMs / 1000)} s`,
        plan.seed,
      )}
    </strong>
    <label class="text-note">
      <span data-testid="gossip-phase">{text.phases[phase]}</span>{#if phase !== 'over'}<JobProgress
          label={text.phases[phase]}
          share={playback?.progress ?? 0}
          widthPx={72}
        />{/if}
    </label>
    <div class="tools">
      <button
        type="button"
        class="button quiet"
        data-testid="gossip-again"
        onclick={() =>
          gossip.play({ from: 'scenario', text: plan.scenario }, playback?.motion === 'paused' && phase !== 'over')}
      >
        {text.again}
      </button>
      <button
        type="button"
        class="button quiet"
        data-testid="gossip-save"
        onclick={() => saveTextFile(`scenario-${plan.nodes}-nodes-seed-${plan.seed}.json`, plan.scenario)}
      >
        {text.save}
      </button>
      <button type="button" class="button quiet" data-testid="gossip-close" onclick={() => gossip.stop()}>
        {text.close}
      </button>
    </div>
  </div>
  {#if plan.about !== ''}<p class="about text-note">{plan.about}</p>{/if}
  {#if playback?.problem !== undefined}<p class="problem" role="alert">
      {text.ended(i18n.messages.render(playback.problem))}
    </p>{/if}
  <ol>
    {#each plan.faults.slice(0, MAX_FAULTS) as fault, index (index)}
      {const atMs = $derived(fault.atMs + (playback?.formedMs ?? 0))}
      {const hasBegun = $derived(playback?.formedMs !== undefined && picture!.nowMs >= atMs)}
      {const isIdle = $derived(playback?.idleFaults.includes(index) === true)}
      <li class={{ begun: hasBegun && !isIdle }}>
        <span class="mono">{(atMs / 1000).toFixed(1)} s</span>
        {wordsOf(fault)}{#if isIdle}&nbsp;({text.idle}){:else if hasBegun}<span class="visually-hidden">
            {text.done}
          </span>{/if}
      </li>
    {/each}
    {#if plan.faults.length > MAX_FAULTS}<li>{text.more(formatCount(plan.faults.length - MAX_FAULTS))}</li>{/if}
  </ol>
</section>

<style>
  .line,
  label,
  ol {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
  }

  strong {
    margin-right: var(--space-2);
    font-weight: 600;
  }

  .about {
    max-height: 4.5em;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  .tools {
    display: flex;
    margin-left: auto;
  }

  .tools .button {
    padding: 0 var(--space-2);
  }

  ol {
    gap: var(--space-1);
  }

  li {
    padding: 1px var(--space-2);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-small);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .begun {
    border: 1px solid transparent;
    background: var(--warn-soft);
    color: var(--ink);
  }
</style>
