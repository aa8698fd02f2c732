<script lang="ts">
  import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
  import { explainStep } from './explain-step.ts'
  import { placeName } from './explain.ts'
  import { rowTop } from './sequence-layout.ts'
  import { sequenceOf } from './trace-sequence.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import SequenceLanes from './SequenceLanes.svelte'

  const {
    trace,
    topology,
    stepwise = false,
  }: { trace: CommandTrace; topology: Topology | undefined; stepwise?: boolean } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.traceView)
  const sequence = $derived(sequenceOf(trace, topology))
  const count = $derived(sequence.rows.length)
  const STEP_MS = 1_100
  const ROOM_BELOW = 16

  let wanted = $state<number | 'all'>('all')
  let playing = $state(false)
  let width = $state(0)
  let picture = $state<HTMLElement>()
  const shown = $derived(wanted === 'all' ? count : Math.min(wanted, count))
  const current = $derived(sequence.rows[shown - 1])

  // Starts again for each trace: with the first step if `stepwise` is set, otherwise with all steps.
  $effect(() => {
    void trace.id
    wanted = stepwise ? 1 : 'all'
    playing = false
  })

  $effect(() => {
    if (!playing) return
    const timer = setInterval(() => {
      if (shown >= count) playing = false
      else wanted = shown + 1
    }, STEP_MS)
    return () => clearInterval(timer)
  })

  // Keeps the current step visible. If all steps are shown, starts at the top.
  $effect(() => {
    if (picture !== undefined)
      picture.scrollTop = wanted === 'all' ? 0 : rowTop(shown) - picture.clientHeight + ROOM_BELOW
  })

  function play() {
    if (shown >= count) wanted = 1
    playing = !playing
  }

  function go(step: number) {
    playing = false
    wanted = Math.min(Math.max(step, 1), count)
  }

  function steer(event: KeyboardEvent) {
    if (event.key === 'ArrowRight') go(shown + 1)
    else if (event.key === 'ArrowLeft') go(shown - 1)
    else return
    event.preventDefault()
  }
</script>

<section data-testid="sequence">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="picture"
    role="group"
    tabindex="0"
    aria-label={text.diagram(trace.command)}
    onkeydown={steer}
    bind:this={picture}
    bind:clientWidth={width}
  >
    <SequenceLanes {sequence} {shown} command={trace.command} room={width} />
  </div>
  <footer>
    <div class="steps">
      <button
        type="button"
        class="icon-button"
        data-testid="sequence-play"
        aria-label={playing ? text.pause : text.play}
        title={playing ? text.pause : text.play}
        onclick={play}
      >
        <Icon name={playing ? 'stop' : 'play'} size={14} />
      </button>
      <button
        type="button"
        class="icon-button turned"
        aria-label={text.back}
        title={text.back}
        disabled={shown <= 1}
        onclick={() => go(shown - 1)}
      >
        <Icon name="arrow" size={14} />
      </button>
      <button
        type="button"
        class="icon-button"
        data-testid="sequence-next"
        aria-label={text.forward}
        title={text.forward}
        disabled={shown >= count}
        onclick={() => go(shown + 1)}
      >
        <Icon name="arrow" size={14} />
      </button>
      <span class="at" data-testid="sequence-step">{text.step(shown, count)}</span>
      {#if shown < count}<button
          type="button"
          class="icon-button"
          data-testid="sequence-all"
          onclick={() => (wanted = 'all')}
        >
          {text.showAll}
        </button>{/if}
    </div>
    <p data-testid="sequence-say" aria-live="polite">
      {current === undefined ? '' : explainStep(current, i18n.messages)}
    </p>
    <ul class="visually-hidden">
      {#each sequence.rows.slice(0, shown) as row, index (index)}
        <li>{row.kind === 'table' ? '' : `${placeName(row.place)}: ${row.text}. `}{explainStep(row, i18n.messages)}</li>
      {/each}
    </ul>
  </footer>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    height: 100%;
  }

  .picture {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }

  .picture:focus-visible {
    outline-offset: -2px;
  }

  footer {
    display: flex;
    flex: none;
    gap: var(--space-3);
    align-items: center;
    min-height: 48px;
    padding: 6px var(--space-3);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .steps {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
  }

  .at {
    margin-inline: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .turned {
    transform: scaleX(-1);
  }

  .icon-button:disabled {
    cursor: default;
    opacity: 0.45;
  }

  p {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }
</style>
