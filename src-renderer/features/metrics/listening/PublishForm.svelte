<script lang="ts">
  import type { Result } from '../../../../src-main/contract/errors.ts'
  import type { Published } from '../../../../src-main/contract/listening.ts'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import Failure from '../../../ui/Failure.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLayout } from '../../../app/layout.svelte.ts'
  import { getBridge } from '../../../bridge.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getConnections, type KeyspaceAddress } from '../../connect/connections.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const KINDS = ['channel', 'shard'] as const
  const i18n = getLanguage()
  const connections = getConnections()
  const layout = getLayout()
  const bridge = getBridge()
  const text = $derived(i18n.messages.listening.pubsub)
  let kind = $state<(typeof KINDS)[number]>('channel')
  let name = $state('')
  let message = $state('')
  let isSending = $state(false)
  let outcome = $state.raw<{ readonly kind: (typeof KINDS)[number]; readonly result: Result<Published> } | undefined>(
    undefined,
  )

  function submit(event: SubmitEvent) {
    event.preventDefault()
    const address = connections.addressOf(connection.connectionId)
    const { group } = address.keyspace
    if (connection.environment !== 'production') return void publish(address)
    const where =
      group === undefined ? connection.name : `${connection.name} (${i18n.messages.keys.destination.group} ${group})`
    layout.confirm({
      title: text.askTitle(where),
      lead: text.askLead(name),
      action: text.publish,
      run: () => void publish(address),
    })
  }

  async function publish(address: KeyspaceAddress) {
    if (isSending) return
    isSending = true
    outcome = undefined
    outcome = { kind, result: await bridge.call('pubsub.publish', { ...address, kind, name, message }) }
    isSending = false
  }
</script>

<form class="part" onsubmit={submit}>
  <h3>{text.publish}</h3>
  {#if connection.readOnly}<p class="hint warn" data-testid="publish-barred">{text.readOnly}</p>{/if}
  <fieldset class="part" disabled={connection.readOnly}>
    <div class="across">
      <select class="input" data-testid="publish-kind" aria-label={text.kind} bind:value={kind}>
        {#each KINDS as each (each)}<option value={each}>{text.kinds[each]}</option>{/each}
      </select>
      <input
        class="input"
        data-testid="publish-name"
        aria-label={text.name}
        placeholder="news"
        maxlength="1024"
        spellcheck="false"
        autocomplete="off"
        bind:value={name}
      />
    </div>
    <div class="across">
      <textarea
        class="input"
        data-testid="publish-message"
        rows="2"
        aria-label={text.message}
        placeholder={text.messageHint}
        spellcheck="false"
        bind:value={message}></textarea>
      <button type="submit" class="button" data-testid="publish" disabled={name === ''}>{text.publish}</button>
    </div>
  </fieldset>
  <div role="status" data-testid="published">
    {#if outcome?.result.ok}
      <p class="across">
        {text.received(formatCount(outcome.result.value.receiverCount))}
        <NodeTag node={outcome.result.value.node} />
      </p>
      <p class="hint">{text.receivedHints[connection.kind === 'cluster' ? outcome.kind : 'plain']}</p>
    {/if}
  </div>
  {#if outcome?.result.ok === false}<Failure failure={outcome.result} />{/if}
</form>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  fieldset:disabled {
    opacity: 0.55;
  }

  select {
    width: auto;
  }

  textarea {
    resize: vertical;
  }

  .button {
    align-self: flex-end;
  }
</style>
