<script lang="ts">
  import Icon from '../../../ui/Icon.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const { number, isDone, isNow }: { number: number; isDone: boolean; isNow: boolean } = $props()
  const i18n = getLanguage()
</script>

{#if isDone && !isNow}
  <span class="done" role="img" aria-label={i18n.messages.lessons.done}><Icon name="done" size={12} /></span>
{:else}
  <span class={{ now: isNow }}>{number}</span>
{/if}

<style>
  span {
    display: grid;
    place-items: center;
    width: 20px;
    height: 20px;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
    font-size: 11px;
  }

  .done {
    border-color: var(--ok);
    background: var(--ok-soft);
    color: var(--ok);
  }

  .now {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--accent-ink);
  }
</style>
