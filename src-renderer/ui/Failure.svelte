<script lang="ts">
  import type { ErrorCode } from '../../src-main/contract/errors.ts'
  import type { Message } from '../../src-main/shared/message.ts'
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Icon from './Icon.svelte'

  const { failure, testId }: { failure: { readonly code: ErrorCode; readonly message: Message }; testId?: string } =
    $props()
  const i18n = getLanguage()
  const hints: Readonly<Partial<Record<ErrorCode, string>>> = $derived(i18n.messages.errorHints)
  const hint = $derived(hints[failure.code])
</script>

<div role="alert" data-testid={testId}>
  <Icon name="alert" />
  <div>
    <strong>{i18n.messages.errors[failure.code]}</strong>
    {#if failure.message}<p class="text-soft">{i18n.messages.render(failure.message)}</p>{/if}
    {#if hint}<p class="text-soft">{hint}</p>{/if}
  </div>
</div>

<style>
  [role='alert'] {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--bad-soft);
    color: var(--bad);
    text-align: left;
  }

  div div {
    display: grid;
    gap: 2px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
