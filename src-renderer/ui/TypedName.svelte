<script lang="ts">
  import type { ConnectionInfo } from '../../src-main/contract/model.ts'
  import { getLanguage } from '../i18n/language.svelte.ts'

  interface Props {
    connection: Pick<ConnectionInfo, 'name' | 'environment'>
    testId: string
    /** For a dialog that asks nothing else. */
    autofocus?: boolean
    /** Is told whether the user may go on. */
    onjudged: (isRight: boolean) => void
  }
  const { connection, testId, autofocus = false, onjudged }: Props = $props()
  const i18n = getLanguage()
  let typed = $state('')
  const isAsked = $derived(connection.environment === 'production')

  $effect(() => {
    onjudged(!isAsked || typed === connection.name)
  })
</script>

<!-- Nobody changes a cluster in production by a slip: its name has to be typed. -->
{#if isAsked}
  <!-- svelte-ignore a11y_autofocus -->
  <label class="field">
    <span>{i18n.messages.guard.offType(connection.name)}</span><input
      class="input"
      data-testid={testId}
      bind:value={typed}
      {autofocus}
      autocomplete="off"
      spellcheck="false"
    />
  </label>
{/if}
