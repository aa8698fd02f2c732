<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import SequenceView from '../trace/SequenceView.svelte'
  import MigrationCard from './MigrationCard.svelte'
  import TableCard from './TableCard.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const lab = app.lab
  const text = $derived(app.messages.lab.redirects)
  const { connectionId } = $derived(connection)

  $effect(() => {
    void lab.turnTo(connectionId)
  })

  function send(event: SubmitEvent) {
    event.preventDefault()
    const [id, { command }] = [connectionId, lab]
    if (command.trim() === '') return
    const run = () => void lab.send(id, command)
    if (connection.environment !== 'production' || connection.readOnly) return run()
    // The steps that follow could be taken for a simulation.
    app.layout.confirm({ title: app.messages.commands.confirmTitle, lead: command, action: text.send, connection, run })
  }
</script>

<div class="bench">
  <div class="hands">
    <header>
      <h2>{text.heading}</h2>
      <p><WithTerms text={text.lead} /></p>
    </header>
    <TableCard {connection} topology={app.topology} />
    <MigrationCard {connection} topology={app.topology} />
  </div>
  <section class="eyes" aria-label={text.sequence}>
    <form onsubmit={send}>
      <label class="field">
        <span>{text.command}</span><input
          class="input mono"
          data-testid="lab-command"
          bind:value={lab.command}
          spellcheck="false"
          autocapitalize="off"
          autocomplete="off"
        />
      </label>
      <button
        type="submit"
        class="button primary"
        data-testid="lab-send"
        disabled={lab.busy || lab.command.trim() === ''}
      >
        {text.send}
      </button>
    </form>
    {#if lab.failure}<div class="failure"><Failure failure={lab.failure} /></div>{/if}
    <div class="story">
      {#if lab.trace}<SequenceView trace={lab.trace} topology={app.topology} stepwise />
      {:else}<EmptyState icon="trace" title={text.nothingSent} hint={text.nothingSentHint} />{/if}
    </div>
  </section>
</div>

<style>
  .bench {
    display: grid;
    grid-template-columns: minmax(300px, 40%) minmax(0, 1fr);
    height: 100%;
    container-type: inline-size;
  }

  .hands {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    align-content: start;
    padding: var(--space-4);
    overflow: auto;
  }

  header p {
    margin-top: 2px;
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  h2 {
    font-size: var(--text-title);
  }

  .eyes {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-left: 1px solid var(--line);
    background: var(--surface);
  }

  form {
    display: flex;
    flex: none;
    gap: var(--space-2);
    align-items: end;
    padding: var(--space-3);
    border-bottom: 1px solid var(--line);
  }

  form .field {
    flex: 1;
  }

  .failure {
    padding: var(--space-3);
  }

  .story {
    flex: 1;
    min-height: 0;
  }
</style>
