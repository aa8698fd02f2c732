<script lang="ts">
  import type { TermId } from '../features/learn/terms.ts'
  import { getLanguage } from '../i18n/language.svelte.ts'
  import TermSource from './TermSource.svelte'

  /** A word that explains itself when it is pressed. The explanation takes the focus, so that screen readers read it; Escape gives it back. */
  const { term, text }: { term: TermId; text: string } = $props()
  const i18n = getLanguage()
  const id = $props.id()
  const words = $derived(i18n.messages.terms[term])
  const GAP_PX = 8
  let button: HTMLButtonElement
  let note: HTMLElement
  let isOpen = $state(false)

  // Below the word if there is room, and always inside the window.
  $effect(() => {
    if (!isOpen) return
    const { left, top, bottom } = button.getBoundingClientRect()
    const fitsBelow = bottom + note.offsetHeight + 2 * GAP_PX < innerHeight
    note.style.left = `${Math.max(GAP_PX, Math.min(left, innerWidth - note.offsetWidth - GAP_PX))}px`
    note.style.top = `${fitsBelow ? bottom + GAP_PX : Math.max(GAP_PX, top - note.offsetHeight - GAP_PX)}px`
    note.focus({ preventScroll: true })
  })

  function closeIfLeft({ relatedTarget }: FocusEvent) {
    if (relatedTarget instanceof Node && relatedTarget !== button && !note.contains(relatedTarget)) note.hidePopover()
  }
</script>

<button
  bind:this={button}
  type="button"
  popovertarget={id}
  aria-haspopup="dialog"
  aria-expanded={isOpen}
  data-testid="term-{term}"
>
  {text}
</button><span
  bind:this={note}
  {id}
  class={{ open: isOpen }}
  popover="auto"
  role="dialog"
  tabindex="-1"
  aria-label={words.name}
  aria-describedby={isOpen ? `${id}-meaning` : undefined}
  ontoggle={({ newState }) => (isOpen = newState === 'open')}
  onfocusout={closeIfLeft}
>
  {#if isOpen}<strong>{words.name}</strong><span id="{id}-meaning">
      {#each words.meaning as paragraph (paragraph)}<span class="paragraph">{paragraph}</span>{/each}
    </span><TermSource {term} />{/if}
</span>

<style>
  button {
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    letter-spacing: inherit;
    text-align: inherit;
    text-decoration: underline dotted;
    text-transform: inherit;
    text-underline-offset: 3px;
    cursor: help;
  }

  button:hover {
    color: var(--accent-strong);
  }

  [popover] {
    inset: auto;
    width: min(340px, 100vw - 16px);
    max-height: calc(100vh - 16px);
    margin: 0;
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
    color: var(--ink);
    font: 400 var(--text-body) / 1.45 var(--sans);
    letter-spacing: normal;
    text-align: left;
    text-transform: none;
    white-space: normal;
  }

  /* It is only placed once it has its text. */
  [popover]:not(.open) {
    opacity: 0;
  }

  .paragraph {
    display: block;
    margin-top: 6px;
    color: var(--ink-soft);
  }
</style>
