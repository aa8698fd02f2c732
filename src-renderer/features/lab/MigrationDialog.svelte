<script lang="ts">
  import type { MigrationSnapshot, MigrationStep } from '../../../src-main/contract/model.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const {
    migration,
    step,
    onclose,
    onconfirm,
  }: {
    migration: MigrationSnapshot
    step: MigrationStep
    onclose: () => void
    onconfirm: (step: MigrationStep) => void
  } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.lab.redirects)
  const commands = $derived(migration.next.find((each) => each.step === step)?.commands ?? [])

  function confirm() {
    onconfirm(step)
    onclose()
  }
</script>

<Dialog
  title={text.confirmTitle(text.stepNames[step], migration.slot)}
  lead={text.stepHints[step]}
  testId="migration-dialog"
  {onclose}
>
  <p class="text-soft">{text.confirmLead}</p>
  <ol>
    {#each commands as { node, command }, index (index)}<li>
        <small class="text-faint text-small">{displayAddress(node)}</small><code>{command}</code>
      </li>{/each}
  </ol>
  <footer class="button-row">
    <button type="button" class="button" onclick={onclose}>{i18n.messages.app.cancel}</button>
    <button type="button" class="button primary" data-testid="migration-confirm" onclick={confirm}>
      {text.confirm}
    </button>
  </footer>
</Dialog>

<style>
  ol {
    display: grid;
    gap: 6px;
    max-height: 280px;
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    overflow: auto;
  }

  li {
    display: grid;
    overflow-wrap: anywhere;
  }
</style>
