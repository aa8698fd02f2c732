<script lang="ts">
  interface Props {
    name: string
    /** The name is only the start of a longer one. */
    isCut?: boolean
    label?: string
    /** Without it, the name leads nowhere. */
    onclick?: (() => void) | undefined
  }
  const { name, isCut = false, label, onclick }: Props = $props()
  const shown = $derived(isCut ? `${name}…` : name)
</script>

{#if onclick === undefined || isCut}
  <code class="truncate" title={shown}>{shown}</code>
{:else}
  <button type="button" class="mono truncate" title={label ?? name} aria-label={label} {onclick}>{name}</button>
{/if}

<style>
  code,
  button {
    display: block;
    max-width: 100%;
    line-height: 24px;
    unicode-bidi: isolate;
  }

  button {
    min-width: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-family: var(--mono);
    text-align: left;
    cursor: pointer;
  }

  button:hover {
    text-decoration: underline;
  }

  button:focus-visible {
    outline-offset: -2px;
  }
</style>
