<script lang="ts">
  import Failure from '../../ui/Failure.svelte'
  import { keysVerdict, slotCommand } from './key-lookup.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { MAX_KEYS } from './lookup.svelte.ts'
  import ShellCommand from '../topology/inspector/ShellCommand.svelte'
  import LabSheet from './LabSheet.svelte'
  import LookupResult from './LookupResult.svelte'
  import Verdict from './Verdict.svelte'

  const app = getApp()
  const { lookup } = app
  const text = $derived(app.messages.lookup)
  const connection = $derived(app.connections.selected)
  const verdict = $derived(keysVerdict(lookup.answers))
  const command = $derived(slotCommand(lookup.keys.slice(0, 20), connection))
  const short = $derived(slotCommand(lookup.keys.slice(0, 20), connection, { hasAddress: false }))

  // Owners can change with the cluster, so every change of the shards triggers a new lookup.
  $effect(() => {
    void app.topology?.shards
    void lookup.ask(lookup.keys, connection?.connectionId)
  })

  function takeFocus(field: HTMLTextAreaElement) {
    lookup.wantsFocus = false
    field.focus()
    field.select()
  }
</script>

<LabSheet heading={text.heading} lead={text.lead}>
  {#snippet ask()}
    <label class="field">
      <span>{text.input}</span>
      <textarea
        class="input mono"
        rows="5"
        data-testid="lookup-input"
        placeholder={text.placeholder}
        bind:value={lookup.text}
        {@attach lookup.wantsFocus && takeFocus}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"></textarea>
    </label>
    {#if lookup.text === ''}
      <div>
        <button
          type="button"
          class="button"
          data-testid="lookup-example"
          onclick={() => (lookup.text = text.placeholder)}
        >
          {text.example}
        </button>
      </div>
    {:else}
      <ShellCommand {command} {short} {connection} />
    {/if}
    {#if lookup.keys.length > MAX_KEYS}<p class="text-warn">{text.tooMany(MAX_KEYS)}</p>{/if}
  {/snippet}
  {#if lookup.failure}<Failure failure={lookup.failure} />{/if}
  <Verdict {verdict} onuse={(keys) => (lookup.text = keys.join('\n'))} />
  <ul>
    {#each lookup.answers as answer (answer.key)}
      <LookupResult {answer} connected={connection?.kind === 'cluster'} topology={app.topology} />
    {/each}
  </ul>
</LabSheet>

<style>
  ul {
    display: grid;
    gap: var(--space-3);
    align-content: start;
    min-width: 0;
  }
</style>
