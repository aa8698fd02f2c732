<script lang="ts">
  import CopyButton from '../../../ui/CopyButton.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const { command, caption }: { command: string; caption?: string } = $props()
  const i18n = getLanguage()
  /** `slotscope` is not in PATH, but npx finds it in the project's folder. */
  const line = $derived(`npx ${command}`)
  // The line may break only between words. The browser would also break after a hyphen, as in `-p`.
  const words = $derived(line.split(' ').map((word) => `${word} `))
</script>

<figure class="stack-1">
  <figcaption class="eyebrow">{caption ?? i18n.messages.inspector.command}</figcaption>
  <div>
    <code>
      {#each words as word, index (index)}<span>{word}</span>{/each}
    </code><CopyButton text={() => line} label={i18n.messages.app.copy} />
  </div>
</figure>

<style>
  div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-1);
    padding: 2px 2px 2px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
  }

  code {
    min-width: 0;
    padding: 4px 0;
  }

  span {
    display: inline-block;
    max-width: 100%;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
