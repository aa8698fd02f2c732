<script lang="ts">
  interface Props {
    label: string
    value: string
    kind?: 'text' | 'password' | 'lines'
    placeholder?: string | undefined
    hint?: string | undefined
    problem?: string | undefined
    /** What is wrong with a text that can't be taken. */
    judge?: (text: string) => string | undefined
    testId: string
    onchoose: (text: string) => void
  }
  const { label, value, kind = 'text', placeholder, hint, problem, judge, testId, onchoose }: Props = $props()
  const id = $props.id()
  const given = $derived(value)
  // What was typed stays until another value is given.
  let typed = $derived(given)
  let refused = $state<string | undefined>(undefined)
  const complaint = $derived(refused ?? problem)

  /** Only when the user has finished typing: half an address would be dialled, and sent the password. */
  function take({ currentTarget }: { currentTarget: HTMLInputElement | HTMLTextAreaElement }) {
    refused = judge?.(typed)
    currentTarget.setCustomValidity(refused ?? '')
    if (refused === undefined) onchoose(typed)
  }

  const shared = $derived({
    id,
    class: 'input',
    placeholder,
    autocomplete: 'off',
    spellcheck: false,
    'data-testid': testId,
    'aria-invalid': complaint !== undefined,
    'aria-describedby': `${id}-note`,
    onchange: take,
  } as const)
</script>

<div class="field">
  <label class="field-label" for={id}>{label}</label>
  {#if kind === 'lines'}<textarea {...shared} rows="6" bind:value={typed}></textarea>{:else}<input
      {...shared}
      type={kind}
      bind:value={typed}
    />{/if}
  {#if complaint !== undefined}<p class="problem wrap-anywhere" id="{id}-note" role="alert">
      {complaint}
    </p>{:else if hint !== undefined}<p class="hint wrap-anywhere" id="{id}-note">{hint}</p>{/if}
</div>

<style>
  textarea {
    color: inherit;
    font: inherit;
    resize: vertical;
  }

  .hint {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
