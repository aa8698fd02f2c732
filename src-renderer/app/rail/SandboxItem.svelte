<script lang="ts">
  import type { SandboxInfo } from '../../../src-main/contract/model.ts'
  import ConfirmDialog from '../../ui/ConfirmDialog.svelte'
  import { worstTone } from '../../features/topology/node-health.ts'
  import { formatDuration } from '../../../src-main/shared/format.ts'
  import { getApp } from '../app-state.svelte.ts'
  import RailEntry from './RailEntry.svelte'
  import SandboxGrowth from './SandboxGrowth.svelte'
  import { connectionMark, sandboxMark } from './rail-marks.ts'
  import { connectSandbox, removeSandbox, startAgain, stopSandbox } from '../../features/sandbox/sandbox-actions.ts'

  const { sandbox }: { sandbox: SandboxInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.rail)
  const actions = $derived(app.messages.sandboxActions)
  const connection = $derived(app.connections.list.find((each) => each.connectionId === sandbox.connectionId))
  const topology = $derived(app.topologies.of(sandbox.connectionId))
  const tone = $derived(
    topology &&
      worstTone(
        topology.nodes.map((node) => node.health),
        app.diagnoses.of(sandbox.connectionId),
      ),
  )
  const isKept = $derived(sandbox.origin === 'kept')
  const isFailing = $derived(sandbox.status === 'ready' && topology?.state === 'fail')
  const mark = $derived(
    sandbox.status === 'ready' && connection !== undefined
      ? connectionMark(connection, topology, tone)
      : sandboxMark(sandbox.status),
  )
  let asking = $state(false)
  let starting = $state(false)
  const note = $derived.by(() => {
    const nodes = text.nodes(sandbox.nodes.length)
    if (starting) return actions.starting
    if (isKept) return actions.stoppedNote
    if (isFailing)
      return `${app.messages.topology.stateLabel}${app.messages.app.colon}${app.messages.topology.states.fail}`
    if (sandbox.origin === 'shell') return actions.elsewhereNote(String(sandbox.nodes[0]?.port ?? ''))
    if (sandbox.status === 'ready' && sandbox.readyMs !== undefined)
      return app.messages.start.readyIn(formatDuration(Math.round(sandbox.readyMs)))
    return sandbox.reason === undefined
      ? `${nodes} · ${app.messages.sandboxStatus[sandbox.status]}`
      : app.messages.render(sandbox.reasonText ?? sandbox.reason)
  })

  async function select() {
    if (connection !== undefined) return app.showConnection(connection.connectionId)
    starting = true
    await (isKept ? startAgain(app, sandbox.sandboxId) : connectSandbox(app, sandbox.sandboxId))
    starting = false
  }
</script>

<RailEntry
  name={sandbox.name}
  {note}
  {mark}
  environmentColor={isKept ? 'transparent' : 'var(--accent)'}
  environmentName={undefined}
  selected={app.layout.showsConnection &&
    connection !== undefined &&
    app.connections.selectedId === connection.connectionId}
  disabled={starting || (connection === undefined && sandbox.origin === 'app')}
  title={isKept
    ? actions.start(sandbox.name)
    : sandbox.origin === 'shell'
      ? actions.elsewhere(sandbox.name)
      : undefined}
  testId={isKept ? 'rail-kept' : 'rail-connection'}
  noteTestId={sandbox.status === 'ready' && !isFailing ? 'sandbox-ready' : undefined}
  action={isKept
    ? { icon: 'trash', label: actions.remove(sandbox.name), run: () => (asking = true) }
    : { icon: 'stop', label: text.stop(sandbox.name), run: () => (asking = true) }}
  onselect={() => void select()}
/>
{#if sandbox.status === 'ready' && sandbox.mode === 'cluster' && connection !== undefined && app.connections.selectedId === connection.connectionId}
  <SandboxGrowth {sandbox} />
{/if}
{#if asking && isKept}
  <ConfirmDialog
    title={actions.removeTitle(sandbox.name)}
    lead={actions.removeLead}
    action={actions.removeSubmit}
    grave
    testId="sandbox-remove"
    onclose={() => (asking = false)}
    onconfirm={() => void removeSandbox(app, sandbox.sandboxId)}
  />
{:else if asking}
  <ConfirmDialog
    title={actions.stopTitle(sandbox.name)}
    lead={sandbox.keepsData ? actions.stopLead : actions.stopLosing}
    action={actions.stop}
    grave={!sandbox.keepsData}
    testId="sandbox-stop"
    onclose={() => (asking = false)}
    onconfirm={() => void stopSandbox(app, sandbox.sandboxId)}
  />
{/if}
