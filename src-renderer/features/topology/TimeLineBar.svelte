<script lang="ts">
  import { untrack } from 'svelte'
  import Icon from '../../ui/Icon.svelte'
  import { changeText, nothingChangedText } from '../change/change-words.ts'
  import { formatClock } from '../../../src-main/shared/format.ts'
  import { entryAt, gravest, timeAtX, timeMarks, xOfTime } from './time-line.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import MarkShape from './MarkShape.svelte'
  import { getTimeLine } from './time-line.svelte.ts'

  const { connectionId }: { connectionId: string } = $props()
  const i18n = getLanguage()
  const connections = getConnections()
  const timeLine = getTimeLine()
  const text = $derived(i18n.messages.timeLine)
  const nothing = $derived(nothingChangedText(connections.selected?.kind, i18n.messages))
  const TICK_MS = 1_000
  const STEP_MS = 1_200

  const past = $derived(timeLine.of(connectionId))
  const isPast = $derived(timeLine.pictureOf(connectionId) !== undefined)
  const shown = $derived(timeLine.shownEntry(connectionId))
  const happened = $derived(past.entries.filter((entry) => entry.changes.length > 0))
  let width = $state(0)
  let nowMs = $state(Date.now())
  let playing = $state(false)
  let track = $state<HTMLElement>()
  // The right end is the present, which is always a little later than the last change.
  const scale = $derived({
    fromMs: past.openedAtMs,
    toMs: Math.max(nowMs, (past.entries.at(-1)?.atMs ?? 0) + 1, past.openedAtMs + 30_000),
    width,
  })
  const marks = $derived(timeMarks(past.entries, scale))
  const at = $derived(isPast && shown !== undefined ? xOfTime(scale, shown.atMs) : xOfTime(scale, nowMs))
  const index = $derived(past.entries.findIndex((entry) => entry.id === shown?.id))
  const sentence = $derived(
    shown === undefined || shown.changes.length === 0
      ? text.opened
      : shown.changes.map((change) => changeText(change, i18n.messages)).join(' · '),
  )

  $effect(() => {
    const asked = connectionId
    untrack(() => void timeLine.load(asked))
    const timer = setInterval(() => (nowMs = Date.now()), TICK_MS)
    return () => clearInterval(timer)
  })

  $effect(() => {
    if (!playing) return
    const timer = setInterval(() => {
      if (timeLine.pictureOf(connectionId) === undefined) playing = false
      else void timeLine.step(connectionId, 1)
    }, STEP_MS)
    return () => clearInterval(timer)
  })

  async function play() {
    const first = past.entries[0]
    if (!playing && !isPast && first !== undefined) await timeLine.choose(connectionId, first.id)
    playing = !playing
  }

  function scrub(event: PointerEvent) {
    if (track === undefined) return
    const entry = entryAt(past.entries, timeAtX(scale, event.clientX - track.getBoundingClientRect().left))
    playing = false
    if (entry !== undefined && entry.id !== shown?.id) void timeLine.choose(connectionId, entry.id)
  }

  function grab(event: PointerEvent & { currentTarget: HTMLElement }) {
    event.currentTarget.setPointerCapture(event.pointerId)
    scrub(event)
  }

  function steer(event: KeyboardEvent) {
    const step =
      event.key === 'ArrowLeft' || event.key === 'ArrowDown'
        ? -1
        : event.key === 'ArrowRight' || event.key === 'ArrowUp'
          ? 1
          : 0
    const target = event.key === 'Home' ? past.entries[0] : event.key === 'End' ? past.entries.at(-1) : undefined
    if (step === 0 && target === undefined) return
    event.preventDefault()
    event.stopPropagation()
    if (target !== undefined) void timeLine.choose(connectionId, target.id)
    else if (step !== 0) void timeLine.step(connectionId, step)
  }
</script>

<section class={{ past: isPast }} aria-label={text.label} data-testid="time-line">
  <div class="controls">
    <button
      type="button"
      class="icon-button turned"
      aria-label={text.earlier}
      title={text.earlier}
      disabled={index <= 0}
      data-testid="time-earlier"
      onclick={() => timeLine.step(connectionId, -1)}
    >
      <Icon name="arrow" size={14} />
    </button>
    <button
      type="button"
      class="icon-button"
      aria-label={playing ? text.pause : text.play}
      title={playing ? text.pause : text.play}
      disabled={happened.length === 0}
      data-testid="time-play"
      onclick={play}
    >
      <Icon name={playing ? 'stop' : 'play'} size={14} />
    </button>
    <button
      type="button"
      class="icon-button"
      aria-label={text.later}
      title={text.later}
      disabled={!isPast}
      data-testid="time-later"
      onclick={() => timeLine.step(connectionId, 1)}
    >
      <Icon name="arrow" size={14} />
    </button>
  </div>
  <div class="middle">
    <div
      class="track"
      role="slider"
      tabindex="0"
      aria-label={text.slider}
      aria-valuemin="0"
      aria-valuemax={Math.max(0, past.entries.length - 1)}
      aria-valuenow={Math.max(0, index)}
      aria-valuetext={`${isPast && shown ? formatClock(shown.atMs) : text.live}: ${sentence}`}
      data-testid="time-slider"
      bind:this={track}
      bind:clientWidth={width}
      onpointerdown={grab}
      onpointermove={(event) => event.buttons === 1 && scrub(event)}
      onkeydown={steer}
    >
      <div class="line"></div>
      {#each marks as mark (mark.entries[0]?.id)}
        <span
          class="mark"
          style:left="{mark.x}px"
          title={mark.entries
            .map(
              (entry) =>
                `${formatClock(entry.atMs)} ${entry.changes.map((change) => changeText(change, i18n.messages)).join(' · ')}`,
            )
            .join('\n')}
          data-testid="time-mark"
          data-kind={mark.kind}
        >
          <MarkShape kind={mark.kind} />
        </span>
      {/each}
      <span class="hand" style:left="{at}px"></span>
    </div>
    <p class="truncate" data-testid="time-told">
      {#if happened.length === 0}<span class="truncate" title={nothing}>{nothing}</span>
      {:else if shown}<b>{formatClock(shown.atMs)}</b>{#if shown.changes.length > 0}<MarkShape
            kind={gravest(shown)}
          />{/if}<span class="truncate" title={sentence}>{sentence}</span>{/if}
    </p>
  </div>
  <button
    type="button"
    class={['button live', { on: !isPast }]}
    disabled={!isPast}
    data-testid="time-live"
    onclick={() => timeLine.goLive()}
  >
    {isPast ? text.backToLive : text.live}
  </button>
</section>

<style>
  section {
    display: flex;
    flex: none;
    gap: var(--space-3);
    align-items: center;
    height: 52px;
    padding: 0 var(--space-4) 0 var(--space-2);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .past {
    background: var(--warn-soft);
  }

  .controls {
    display: flex;
    flex: none;
  }

  .turned {
    transform: scaleX(-1);
  }

  .icon-button:disabled {
    cursor: default;
    opacity: 0.4;
  }

  .middle {
    flex: 1;
    min-width: 0;
  }

  .track {
    position: relative;
    height: 24px;
    cursor: pointer;
    touch-action: none;
  }

  .line {
    position: absolute;
    top: 11px;
    right: 0;
    left: 0;
    height: 2px;
    border-radius: 1px;
    background: var(--line-strong);
  }

  .mark {
    position: absolute;
    top: 3px;
    display: grid;
    place-items: center;
    width: 18px;
    height: 18px;
    margin-left: -9px;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
    background: var(--surface-raised);
  }

  .hand {
    position: absolute;
    top: 0;
    bottom: 0;
    width: 3px;
    margin-left: -1.5px;
    border-radius: 2px;
    background: var(--ink);
    pointer-events: none;
  }

  p {
    display: flex;
    gap: 6px;
    align-items: center;
    height: 20px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  p b {
    flex: none;
    color: var(--ink);
    font-family: var(--mono);
    font-weight: 500;
  }

  .live {
    flex: none;
  }

  .live.on {
    border-color: transparent;
    background: var(--ok-soft);
    color: var(--ok);
    opacity: 1;
  }

  .past .live {
    border-color: var(--warn);
    color: var(--warn);
  }
</style>
