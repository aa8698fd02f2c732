<script lang="ts">
  import { tick, untrack } from 'svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import type { IconName } from '../../ui/icons.ts'
  import TabList from '../../ui/TabList.svelte'
  import { draftCommandOf } from './draft-command.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { ConnectStart } from '../../app/layout.svelte.ts'
  import { ConnectForm } from './connect-form.svelte.ts'
  import ShellCommand from '../topology/inspector/ShellCommand.svelte'
  import { KubeChoice } from './kube-choice.svelte.ts'
  import KubePart from './KubePart.svelte'
  import LoginAcceptance from './LoginAcceptance.svelte'
  import MapPart from './MapPart.svelte'
  import ProxyPart from './ProxyPart.svelte'
  import SentinelPart from './SentinelPart.svelte'
  import ServerPart from './ServerPart.svelte'
  import TestReport from './TestReport.svelte'
  import TlsPart from './TlsPart.svelte'
  import TunnelPart from './TunnelPart.svelte'

  const { start, onclose }: { start: ConnectStart; onclose: () => void } = $props()
  const app = getApp()
  const text = $derived(app.messages.connect)
  const profileId = $derived(start.profileId)
  const saved = $derived(app.connections.saved.find((profile) => profile.profileId === profileId))
  const form = untrack(() => new ConnectForm(app.bridge, saved, start))
  const kubeChoice = new KubeChoice(app.bridge)
  const offeredServer = $derived(form.offeredEntry?.split(' ')[0])

  type Part = 'server' | 'kube' | 'sentinel' | 'tls' | 'tunnel' | 'proxy' | 'map'
  let part = $state<Part>('server')
  const isKubeUnchosen = $derived(part === 'kube' && form.fields.kube === undefined)
  let removing = $state(false)
  const tabs = $derived<readonly { id: Part; label: string; icon: IconName; count?: number }[]>([
    { id: 'server', label: text.part.server, icon: 'plug' },
    { id: 'kube', label: text.part.kube, icon: form.fields.kube === undefined ? 'box' : 'done' },
    { id: 'sentinel', label: text.part.sentinel, icon: form.draft?.sentinelGroup === undefined ? 'flag' : 'done' },
    { id: 'tls', label: text.part.tls, icon: form.fields.useTls ? 'lock' : 'unlock' },
    { id: 'tunnel', label: text.part.tunnel, icon: form.fields.useTunnel ? 'done' : 'arrow' },
    { id: 'proxy', label: text.part.proxy, icon: form.fields.useProxy ? 'done' : 'arrow' },
    { id: 'map', label: text.part.map, icon: 'exchange', count: form.fields.natMap.length },
  ])

  async function connect(event: SubmitEvent) {
    event.preventDefault()
    if (lacksKube()) return
    const opened = await form.open()
    if (opened === undefined) return showInvalid()
    // What was missing in the saved connection should not be asked for each time.
    if (start.failure !== undefined) await form.save()
    onclose()
    await app.showOpened(opened.connectionId)
  }

  async function save() {
    if (lacksKube()) return
    if ((await form.save()) === undefined) return showInvalid()
    onclose()
    await app.connections.refresh()
  }

  async function test() {
    if (lacksKube()) return
    await form.test()
    await showInvalid()
  }

  async function remove() {
    if (profileId === undefined) return
    if (!removing) {
      removing = true
      return
    }
    const result = await app.bridge.call('profile.remove', { profileId })
    if (!result.ok) return app.notices.fail(result)
    onclose()
    await app.connections.refresh()
  }

  /** From this tab, an address that is out of sight must not be used. */
  function lacksKube(): boolean {
    if (isKubeUnchosen) form.invalid = 'kube'
    return isKubeUnchosen
  }

  async function showInvalid() {
    if (form.invalid === undefined) return
    part = (
      {
        address: 'server',
        kube: 'kube',
        db: 'server',
        login: 'server',
        sentinelGroup: 'sentinel',
        sshTarget: 'tunnel',
        proxy: 'proxy',
        natMap: 'map',
      } as const
    )[form.invalid]
    await tick()
  }
</script>

<Dialog
  title={saved === undefined ? text.title : text.editTitle}
  lead={text.lead}
  testId="connect-dialog"
  wide
  {onclose}
>
  <form onsubmit={connect} novalidate>
    {#if saved?.awaitsAcceptance}<LoginAcceptance {saved} onaccepted={() => (form.failure = undefined)} />{/if}
    <div class="tabs">
      <TabList label={text.parts} {tabs} selected={part} panel="connect-part" onselect={(id) => (part = id)} />
    </div>
    <div class="part" id="connect-part" role="tabpanel" aria-label={text.part[part]}>
      {#if part === 'server'}
        <ServerPart {form} secretsKept={saved !== undefined && saved.secretsKept !== 'none'} />
      {:else if part === 'kube'}
        <KubePart {form} choice={kubeChoice} />
      {:else if part === 'sentinel'}
        <SentinelPart {form} secretsKept={saved !== undefined && saved.secretsKept !== 'none'} />
      {:else if part === 'tls'}
        <TlsPart {form} />
      {:else if part === 'tunnel'}
        <TunnelPart {form} />
      {:else if part === 'proxy'}
        <ProxyPart {form} secretsKept={saved !== undefined && saved.secretsKept !== 'none'} />
      {:else}
        <MapPart {form} />
      {/if}
    </div>
    {#if form.offeredKey !== undefined}
      <div class="offer" role="status" data-testid="host-key-offer">
        <p>
          {offeredServer === undefined
            ? text.hostKeyOffer(form.offeredKey)
            : app.messages.hops.hostKeyOffer(offeredServer, form.offeredKey)}
        </p>
        <button type="button" class="button" data-testid="accept-host-key" onclick={() => form.acceptKey()}>
          {text.acceptKey}
        </button>
      </div>
    {/if}
    {#if form.failure && (form.failure.code !== 'HOST_KEY' || (form.fields.hostKey !== '' && offeredServer === undefined))}<Failure
        failure={form.failure}
        testId="connect-error"
      />{/if}
    {#if form.report}<TestReport report={form.report} onmap={() => (part = 'map')} />{/if}
    {#if form.draft && !isKubeUnchosen && !saved?.awaitsAcceptance}<ShellCommand {...draftCommandOf(form.draft)} />{/if}
    <footer>
      <button type="button" class="button" data-testid="connect-test" disabled={form.busy !== undefined} onclick={test}>
        {form.busy === 'test' ? text.testing : text.test}
      </button>
      {#if saved !== undefined}<button
          type="button"
          class={['button', { sure: removing }]}
          data-testid="profile-remove"
          onclick={remove}
        >
          {removing ? text.removeSure : text.remove}
        </button>{/if}
      <span></span>
      <button type="button" class="button" onclick={onclose}>{app.messages.app.cancel}</button>
      <button type="button" class="button" data-testid="connect-save" disabled={form.busy !== undefined} onclick={save}>
        {text.save}
      </button>
      <button type="submit" class="button primary" data-testid="connect-submit" disabled={form.busy !== undefined}>
        {form.busy === 'open' ? text.busy : text.submit}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    min-width: 0;
  }

  .tabs {
    display: flex;
    height: 34px;
    margin: 0 calc(-1 * var(--space-2));
    border-bottom: 1px solid var(--line);
  }

  .tabs :global([role='tab']) {
    gap: var(--space-1);
    padding-inline: var(--space-2);
  }

  .part {
    min-height: 268px;
  }

  .offer {
    display: grid;
    gap: var(--space-2);
    justify-items: start;
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }

  .sure {
    border-color: var(--bad);
    color: var(--bad);
  }

  footer {
    position: sticky;
    bottom: 0;
    display: flex;
    gap: var(--space-2);
    margin: 0 calc(-1 * var(--space-5)) calc(-1 * var(--space-5));
    padding: var(--space-3) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  footer span {
    flex: 1;
  }
</style>
