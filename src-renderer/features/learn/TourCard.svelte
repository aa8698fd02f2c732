<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { TOUR_STEPS, type TourStep } from './tour.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { turnTour } from './tour-actions.ts'
  import TourRings from './TourRings.svelte'

  /** Not modal: the window works as always while the tour speaks of it. */
  const { step }: { step: TourStep } = $props()
  const app = getApp()
  const id = $props.id()
  const { tour, layout } = app
  const text = $derived(app.messages.tour)
  const POINTS_AT: Readonly<Record<TourStep, readonly string[]>> = {
    topology: ['view-topology', 'topology'],
    terminal: ['tab-terminal', 'terminal'],
    trace: ['tab-trace', 'trace-list'],
    slots: ['view-slots', 'slot-find'],
    keys: ['tab-keys', 'keys-page-browse'],
    figures: ['tab-metrics', 'figures-page-charts'],
    drills: ['view-drills', 'drills-page-drills'],
    home: ['rail-home', 'rail-tools'],
  }
  const isLast = $derived(tour.index === TOUR_STEPS.length - 1)
  let card: HTMLElement
  let next: HTMLElement | undefined
  /** A terminal takes the focus when it appears. It may keep it only if the user has done something outside the card. */
  let holdsFocus = true

  $effect(() => {
    void tour.turns
    holdsFocus = true
    if (!card.contains(document.activeElement) || tour.index === 0) next?.focus()
  })

  $effect(() => {
    if (!app.connections.list.some(({ connectionId }) => connectionId === tour.connectionId)) tour.end()
  })

  function leave() {
    tour.end()
    document.querySelector<HTMLElement>('[data-testid=rail-home]')?.focus()
  }

  function steer(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey || card.querySelector(':popover-open') !== null) return
    if (event.key === 'Escape') leave()
    else if (event.key === 'ArrowLeft') void turnTour(-1, app)
    else if (event.key === 'ArrowRight' && !isLast) void turnTour(1, app)
    else return
    event.preventDefault()
  }

  function takeFocusBack({ target }: FocusEvent) {
    if (holdsFocus && target instanceof Element && target.closest('.xterm') !== null) next?.focus()
  }
</script>

<svelte:window
  onpointerdowncapture={() => (holdsFocus = false)}
  onkeydowncapture={({ key }) => (holdsFocus &&= key !== 'Tab' && key !== 'Control' && key !== 'Meta')}
  onfocusin={takeFocusBack}
/>

<TourRings testIds={POINTS_AT[step]} />
<div
  bind:this={card}
  class={['card', { above: layout.dockShown && step === 'trace' }]}
  role="dialog"
  tabindex="-1"
  aria-label={text.label}
  aria-describedby={id}
  data-testid="tour"
  data-step={step}
  onkeydown={steer}
>
  <div {id} aria-live="polite" aria-atomic="true">
    <h2>{text.steps[step].title}</h2>
    <p><WithTerms text={text.steps[step].says} /></p>
  </div>
  <footer>
    <span class="eyebrow">{text.count(tour.index + 1, TOUR_STEPS.length)}</span>
    {#if tour.index > 0}<button
        type="button"
        class="button"
        data-testid="tour-back"
        onclick={() => void turnTour(-1, app)}
      >
        {text.back}
      </button>{/if}
    <button
      bind:this={next}
      type="button"
      class="button primary"
      data-testid="tour-next"
      onclick={() => (isLast ? leave() : void turnTour(1, app))}
    >
      {isLast ? text.finish : text.next}
    </button>
  </footer>
  <button
    type="button"
    class="icon-button"
    data-testid="tour-leave"
    aria-label={text.leave}
    title={text.leave}
    onclick={leave}
  >
    <Icon name="close" size={14} />
  </button>
</div>

<style>
  .card {
    position: absolute;
    right: var(--space-4);
    bottom: var(--space-4);
    z-index: 7;
    width: min(350px, 100% - 32px);
    padding: var(--space-4);
    border: 1px solid var(--accent);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
  }

  /* A trace takes the whole width of the panel. */
  .above {
    right: auto;
    left: var(--space-4);
    bottom: calc(min(var(--dock-height), 100vh - 300px) + var(--space-3));
  }

  h2 {
    padding-right: var(--space-5);
    font-size: var(--text-large);
  }

  p {
    margin-top: 6px;
    color: var(--ink-soft);
  }

  footer {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    margin-top: var(--space-3);
  }

  .eyebrow {
    flex: 1;
  }

  .icon-button {
    position: absolute;
    top: 10px;
    right: 10px;
  }
</style>
