<script lang="ts">
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Icon from './Icon.svelte'
  import { getNotices } from './notices-state.svelte.ts'

  const notices = getNotices()
  const i18n = getLanguage()
</script>

<ul aria-live="polite">
  {#each notices.shown as notice (notice.id)}
    <li class={{ ok: notice.tone === 'ok' }}>
      <Icon name={notice.tone === 'ok' ? 'done' : 'alert'} />
      <div>
        <strong>{notice.tone === 'bad' ? i18n.messages.errors[notice.code] : notice.title}</strong>
        {#if notice.message}<p class="text-note">{i18n.messages.render(notice.message)}</p>{/if}
      </div>
      <button
        type="button"
        class="icon-button"
        onclick={() => notices.dismiss(notice.id)}
        aria-label={i18n.messages.app.dismiss}
      >
        <Icon name="close" size={14} />
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    position: fixed;
    right: var(--space-4);
    bottom: var(--space-4);
    z-index: 20;
    display: grid;
    gap: var(--space-2);
    width: min(380px, calc(100vw - 32px));
  }

  li {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-left: 3px solid var(--bad);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
    color: var(--bad);
  }

  .ok {
    border-left-color: var(--ok);
    color: var(--ok);
  }

  div {
    flex: 1;
    min-width: 0;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
</style>
