<script lang="ts">
  import { focusedElement } from '../../ui/typed-line.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { bestMatches } from './palette-match.ts'
  import { getApp } from '../app-state.svelte.ts'
  import type { PaletteCommand, Question } from './palette-command.ts'
  import { paletteCommands } from './palette-commands.ts'

  /** With a question, its answers take the place of the commands. */
  const { question, onclose }: { question?: Question | undefined; onclose: () => void } = $props()
  const app = getApp()
  const text = $derived(app.messages.palette)
  const listId = $props.id()

  /** A question may be about a thousand nodes. */
  const MAX_SHOWN = 100
  let query = $state('')
  let chosen = $state(0)
  const commands = $derived(question?.answers ?? paletteCommands(app))
  const typed = $derived(question?.read?.(query))
  const matches = $derived(
    [...(typed === undefined ? [] : [typed]), ...bestMatches(commands, query)].slice(0, MAX_SHOWN),
  )
  const title = $derived(question?.title ?? text.label)
  const placeholder = $derived(question?.placeholder ?? text.placeholder)
  const current = $derived(Math.min(chosen, matches.length - 1))

  /** The browser tells it late, when the next question may have taken this one's place. */
  function closed(event: Event & { currentTarget: HTMLDialogElement }) {
    if (event.currentTarget.isConnected) onclose()
  }

  /** The browser would not give the focus back into an editor's shadow root. */
  const opener = focusedElement()

  /** Escape. The palette can be opened again at once. */
  function cancelled(event: Event) {
    event.preventDefault()
    modal?.close()
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true })
    onclose()
  }

  let modal: HTMLDialogElement | undefined
  function openModal(dialog: HTMLDialogElement) {
    modal = dialog
    dialog.showModal()
    return () => dialog.close()
  }

  function run(command: PaletteCommand | undefined) {
    if (command === undefined) return
    // Close first, because the command may move the focus, or open a dialog that gives it back to who has it now.
    modal?.close()
    onclose()
    command.run()
  }

  function steer(event: KeyboardEvent) {
    if (event.isComposing) return
    if (event.key === 'Enter') run(matches[current])
    else if (event.key === 'ArrowDown') chosen = (current + 1) % Math.max(1, matches.length)
    else if (event.key === 'ArrowUp') chosen = (current - 1 + matches.length) % Math.max(1, matches.length)
    else return
    event.preventDefault()
  }

  function keepInView(node: HTMLElement) {
    if (node.getAttribute('aria-selected') === 'true') node.scrollIntoView({ block: 'nearest' })
  }
</script>

<dialog
  {@attach openModal}
  aria-label={title}
  data-testid="palette"
  onclose={closed}
  oncancel={cancelled}
  onmousedown={(event) => event.target === event.currentTarget && onclose()}
>
  {#if question}<h2 data-testid="palette-question">{question.title}</h2>{/if}
  <div class="search">
    <Icon name="search" />
    <!-- svelte-ignore a11y_autofocus -->
    <input
      type="text"
      role="combobox"
      autofocus
      autocomplete="off"
      spellcheck="false"
      aria-expanded="true"
      aria-controls={listId}
      aria-activedescendant={matches.length === 0 ? undefined : `${listId}-${current}`}
      aria-label={placeholder}
      {placeholder}
      bind:value={query}
      oninput={() => (chosen = 0)}
      onkeydown={steer}
    />
  </div>
  <ul id={listId} role="listbox" aria-label={title}>
    {#each matches as command, index (command)}
      <!-- The input keeps the focus and handles the keys (WAI-ARIA, "combobox"). -->
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <li
        id="{listId}-{index}"
        role="option"
        aria-selected={index === current}
        {@attach keepInView}
        onclick={() => run(command)}
        onpointermove={() => (chosen = index)}
      >
        {#if command.shard}<ShardBadge {...command.shard} />{:else}<Icon name={command.icon} />{/if}
        <span class="truncate">{command.name}</span>
        {#if command.note}<small class="text-small flex-fixed">{command.note}</small>{/if}
        {#if command.keys}<kbd>{command.keys}</kbd>{/if}
      </li>
    {:else}
      <li class="none">{question?.none ?? text.none}</li>
    {/each}
  </ul>
  <p>{question?.hint ?? text.hint}</p>
</dialog>

<style>
  dialog {
    width: min(520px, calc(100vw - 32px));
    margin-top: 12vh;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
    box-shadow: var(--shadow-large);
    color: var(--ink);
    overflow: hidden;
  }

  dialog::backdrop {
    background: var(--backdrop);
  }

  h2 {
    padding: var(--space-3) var(--space-4) 0;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .search {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: 0 var(--space-4);
    border-bottom: 1px solid var(--line);
    color: var(--ink-faint);
  }

  input {
    flex: 1;
    height: 48px;
    border: 0;
    outline: 0;
    background: transparent;
    color: var(--ink);
    font-size: var(--text-large);
  }

  input::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }

  ul {
    max-height: 380px;
    padding: 6px;
    overflow: auto;
  }

  li {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    height: 34px;
    padding: 0 var(--space-3);
    border-radius: var(--radius);
    color: var(--ink-soft);
    cursor: pointer;
  }

  li .truncate {
    flex: 1;
    color: var(--ink);
  }

  li[aria-selected='true'] {
    background: var(--accent-soft);
    color: var(--accent-strong);
  }

  .none {
    cursor: default;
  }

  p {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    color: var(--ink-faint);
    font-size: var(--text-small);
  }
</style>
