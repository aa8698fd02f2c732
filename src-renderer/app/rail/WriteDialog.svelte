<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import TypedName from '../../ui/TypedName.svelte'

  const { connection, onclose, onallow }: { connection: ConnectionInfo; onclose: () => void; onallow: () => void } =
    $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.guard)
  let mayGoOn = $state(false)

  function submit(event: SubmitEvent) {
    event.preventDefault()
    if (mayGoOn) onallow()
  }
</script>

<Dialog title={text.offTitle} lead={text.offLead(connection.name)} testId="write-dialog" {onclose}>
  <form class="stack-4" onsubmit={submit}>
    <TypedName {connection} testId="write-name" autofocus onjudged={(isRight) => (mayGoOn = isRight)} />
    <footer class="button-row">
      <button type="button" class="button" onclick={onclose}>{i18n.messages.app.cancel}</button>
      <button type="submit" class="button primary" data-testid="write-allow" disabled={!mayGoOn}>
        {text.offSubmit}
      </button>
    </footer>
  </form>
</Dialog>
