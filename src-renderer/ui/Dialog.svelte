<script lang="ts">
  import type { Snippet } from 'svelte'
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Icon from './Icon.svelte'

  interface Props {
    title: string
    lead?: string
    testId?: string
    /** For forms with several columns; `all` takes whatever the window has. */
    wide?: boolean | 'all'
    /** It can't be closed for now. */
    isHeld?: boolean
    onclose: () => void
    children: Snippet
  }
  const { title, lead, testId, wide = false, isHeld = false, onclose, children }: Props = $props()
  const i18n = getLanguage()
  const headingId = $props.id()
  let isTypedIn = false

  /** Uses the browser's own modal dialog, which traps the focus, restores it afterwards, and closes on Escape. */
  function openModal(dialog: HTMLDialogElement) {
    const opener = document.activeElement
    dialog.showModal()
    return () => {
      dialog.close()
      // The browser does not restore it for a dialog that has left the page.
      if (opener instanceof HTMLElement && document.activeElement === document.body)
        opener.focus({ preventScroll: true })
    }
  }

  /** The browser tells it late: another dialog may have taken the place of one that was removed. */
  function closed(event: Event & { currentTarget: HTMLDialogElement }) {
    if (!event.currentTarget.isConnected) return
    // In a browser without `closedby`, a second Escape closes it whatever the page says.
    if (isHeld) event.currentTarget.showModal()
    else onclose()
  }

  /** A slip of the mouse must not discard what was typed. */
  function closeOnBackdrop(event: MouseEvent & { currentTarget: HTMLDialogElement }) {
    if (event.target === event.currentTarget && !isTypedIn && !isHeld) onclose()
  }
</script>

<!-- Keyboard users close the dialog with Escape, so clicking beside it needs no keyboard equivalent. -->
<dialog
  class={{ wide: wide === true, all: wide === 'all' }}
  {@attach openModal}
  aria-labelledby={headingId}
  data-testid={testId}
  closedby={isHeld ? 'none' : undefined}
  oncancel={(event) => isHeld && event.preventDefault()}
  onclose={closed}
  onmousedown={closeOnBackdrop}
  oninput={(event) => (isTypedIn ||= event instanceof InputEvent)}
>
  <div class="sheet">
    <header>
      <div>
        <h2 id={headingId}>{title}</h2>
        {#if lead}<p>{lead}</p>{/if}
      </div>
      <button
        type="button"
        class="icon-button"
        disabled={isHeld}
        onclick={onclose}
        aria-label={i18n.messages.app.close}
      >
        <Icon name="close" />
      </button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    width: min(460px, calc(100vw - 32px));
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
    box-shadow: var(--shadow-large);
    color: var(--ink);
  }

  dialog.wide {
    width: min(680px, calc(100vw - 32px));
  }

  dialog.all {
    width: min(1080px, calc(100vw - 32px));
  }

  dialog::backdrop {
    background: var(--backdrop);
  }

  dialog[open] {
    animation: rise var(--smooth) var(--ease);
  }

  .sheet {
    display: grid;
    gap: var(--space-4);
    padding: var(--space-5);
  }

  header {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
  }

  h2 {
    font-size: var(--text-title);
  }

  p {
    margin-top: var(--space-1);
    color: var(--ink-soft);
  }

  @keyframes rise {
    from {
      opacity: 0;
      transform: translateY(8px);
    }
  }
</style>
