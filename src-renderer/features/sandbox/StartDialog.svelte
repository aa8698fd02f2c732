<script lang="ts">
  import type { CallArgument } from '../../../src-main/contract/contract.ts'
  import Failure from '../../ui/Failure.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { startSandbox } from './sandbox-actions.ts'

  const { onclose }: { onclose: () => void } = $props()
  const app = getApp()
  const text = $derived(app.messages.start)
  type Mode = NonNullable<CallArgument<'sandbox.up'>['mode']>
  const MODES = ['cluster', 'replication', 'sentinel', 'empty'] as const satisfies readonly Mode[]
  const SENTINELS = 3
  const NAME = /^[A-Za-z0-9][A-Za-z0-9 _-]{0,39}$/

  // After a failed start, the dialog opens again with the same values.
  const { wanted } = app.sandboxes
  let name = $state(wanted.name ?? '')
  let mode = $state<Mode>(wanted.mode ?? 'cluster')
  let masters = $state(wanted.masters ?? 3)
  /** What was typed. Until then, it is what is usual in the chosen mode. */
  let replicasTyped = $state(wanted.replicas)
  let chain = $state(wanted.chain ?? false)
  let port = $state<number | undefined>(wanted.port)
  let engine = $state<'embedded' | 'redis-server' | 'valkey-server'>(wanted.engine ?? 'embedded')
  let relay = $state(wanted.relay ?? false)
  let tried = $state(false)
  const failure = $derived(tried && !app.sandboxes.starting ? app.sandboxes.failure : undefined)
  const hasShards = $derived(mode === 'cluster' || mode === 'empty')
  const replicas = $derived(replicasTyped ?? (hasShards ? 1 : 2))
  const total = $derived((hasShards ? masters || 0 : 1) * (1 + (replicas || 0)) + (mode === 'sentinel' ? SENTINELS : 0))
  const engines = $derived(app.info?.engines ?? (['embedded'] as const))
  const mayRelay = $derived(engine !== 'embedded' && ['linux', 'win32'].includes(app.info?.platform ?? ''))
  const nameInvalid = $derived(name !== '' && !NAME.test(name))

  function submit(event: SubmitEvent) {
    event.preventDefault()
    if (nameInvalid) return
    tried = true
    const shape = hasShards ? { masters } : mode === 'replication' ? { chain } : {}
    void start({
      mode,
      ...shape,
      replicas,
      engine,
      ...(mayRelay && relay ? { relay } : {}),
      ...(name === '' ? {} : { name }),
      ...(port === undefined || port === null ? {} : { port }),
    })
  }

  /** Clears the failure when the dialog closes, so that the page behind it does not show it. */
  function leave() {
    if (tried && !app.sandboxes.starting) app.sandboxes.failure = undefined
    onclose()
  }

  /** Closes the dialog only if the start succeeds. Otherwise it shows the reason. */
  async function start(options: CallArgument<'sandbox.up'>) {
    if (await startSandbox(app, options)) {
      app.sandboxes.wanted = {}
      onclose()
    }
  }
</script>

<Dialog title={text.optionsTitle} testId="start-dialog" onclose={leave}>
  <form class={['stack-4', { long: engine !== 'embedded' }]} onsubmit={submit}>
    <label class="field">
      <span>{text.name}</span>
      <input
        class="input"
        placeholder={text.namePlaceholder}
        bind:value={name}
        aria-invalid={nameInvalid || failure?.about === 'name'}
        autocomplete="off"
        spellcheck="false"
      />
      {#if nameInvalid}<span class="problem">{text.nameInvalid}</span>{/if}
      {#if failure?.about === 'name'}<span class="problem" role="alert" data-testid="name-problem">
          {app.messages.render(failure.message)}
        </span>{/if}
    </label>
    <fieldset class="modes">
      <legend class="field-label">{text.mode}</legend>
      {#each MODES as each (each)}
        <label class={{ chosen: mode === each }}>
          <input type="radio" name="mode" value={each} bind:group={mode} />
          <span><strong>{text.modes[each]}</strong><br />{text.modeHints[each]}</span>
        </label>
      {/each}
    </fieldset>
    <div class="row">
      {#if hasShards}
        <label class="field">
          <span>{text.masters}</span><input
            class="input"
            type="number"
            min="3"
            max="100"
            required
            bind:value={masters}
          />
        </label>
      {/if}
      <label class="field">
        <span>{hasShards ? text.replicasEach : text.replicas}</span>
        <input
          class="input"
          type="number"
          name="replicas"
          min={hasShards ? 0 : 1}
          max="5"
          required
          bind:value={() => replicas, (typed) => (replicasTyped = typed)}
        />
      </label>
      <label class="field">
        <span>{text.port}</span><input
          class="input"
          type="number"
          min="1024"
          max="55535"
          placeholder={text.portPlaceholder}
          aria-invalid={failure?.about === 'port'}
          bind:value={port}
        />
      </label>
    </div>
    {#if mode === 'replication'}
      <label class="check"><input type="checkbox" name="chain" bind:checked={chain} /><span>{text.chain}</span></label>
    {/if}
    {#if failure?.about === 'port'}<span class="problem" role="alert" data-testid="port-problem">
        {app.messages.render(failure.message)}
      </span>{/if}
    <fieldset>
      <legend class="field-label">{text.engine}</legend>
      {#each engines as each (each)}
        <label class={{ chosen: engine === each }}>
          <input type="radio" name="engine" value={each} bind:group={engine} />
          <span>
            <strong>{text.engines[each]}</strong><br />{each === 'embedded'
              ? text.engineHint.embedded
              : text.engineHint.external}
          </span>
        </label>
      {/each}
    </fieldset>
    {#if engine !== 'embedded'}
      <label class="check">
        <input type="checkbox" name="relay" disabled={!mayRelay} bind:checked={relay} /><span>
          <strong>{app.messages.faults.relay}</strong><br />{app.messages.faults.relayHint}
        </span>
      </label>
    {/if}
    {#if failure !== undefined && failure.about !== 'name' && failure.about !== 'port'}<Failure
        {failure}
        testId="start-dialog-error"
      />{/if}
    <footer class="flex-row">
      <span>{text.total(total)}</span>
      <button type="button" class="button" onclick={leave}>{app.messages.app.cancel}</button>
      <button
        type="submit"
        class="button primary"
        data-testid="start-dialog-submit"
        disabled={app.sandboxes.starting || nameInvalid}
      >
        {app.sandboxes.starting ? app.messages.sandboxActions.starting : text.submit}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  @media (height < 800px) {
    .long {
      gap: var(--space-2);
    }
  }

  .row {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
    gap: var(--space-3);
    align-items: end;
  }

  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(150px, 1fr));
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    border: 0;
  }

  .modes {
    grid-template-columns: 1fr 1fr;
  }

  legend {
    margin-bottom: var(--space-1);
    padding: 0;
  }

  fieldset label {
    display: flex;
    align-items: flex-start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    color: var(--ink-soft);
    font-size: var(--text-small);
    cursor: pointer;
  }

  fieldset strong {
    color: var(--ink);
    font-size: var(--text-body);
  }

  .chosen {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  input[type='radio'] {
    margin-top: 3px;
    accent-color: var(--accent);
  }

  footer span {
    flex: 1;
    color: var(--ink-soft);
  }
</style>
