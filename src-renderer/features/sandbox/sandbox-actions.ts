import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { Fault, NodeAddress, SandboxInfo } from '../../../src-main/contract/model.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { WantedChange } from '../change/changes.svelte.ts'
import { type NodeAction, replicasEach } from './node-actions.ts'

/** @returns whether it started; `sandboxes.failure` says why not */
export async function startSandbox(app: App, options: CallArgument<'sandbox.up'> = {}): Promise<boolean> {
  const started = await app.switching(() => app.sandboxes.start(options))
  if (started === undefined) {
    // The start view and the start dialog show the failure themselves. Everywhere else it needs a notice.
    if (app.sandboxes.failure !== undefined && app.connections.selected !== undefined && app.layout.dialog !== 'start')
      app.notices.fail(app.sandboxes.failure)
    return false
  }
  await showSandbox(app, started)
  return true
}

/** Starts a stopped sandbox again with the data it had. */
export async function startAgain(app: App, sandboxId: string): Promise<void> {
  const result = await app.switching(() => app.sandboxes.startAgain(sandboxId))
  if (result.ok) await showSandbox(app, result.value)
  else app.notices.fail(result)
}

/** Connects to a sandbox that runs in a shell and shows it. */
export async function connectSandbox(app: App, sandboxId: string): Promise<void> {
  const result = await app.switching(() => app.sandboxes.connect(sandboxId))
  if (!result.ok) return app.notices.fail(result)
  await app.switching(() => refreshLists(app))
  await app.showConnection(result.value.connectionId)
}

/** Starts a further shard for a sandbox's cluster, and opens the plan by which it joins and gets its share of slots. */
export async function growSandbox(app: App, sandboxId: string): Promise<void> {
  const sandbox = app.sandboxes.list.find((each) => each.sandboxId === sandboxId)
  if (sandbox === undefined) return
  const replicas = replicasEach(sandbox.nodes)
  await proposeWithNodes(app, sandbox, replicas + 1, (nodes) => ({ kind: 'grow', nodes, replicas }))
}

/** Starts a node for a sandbox's cluster, and opens the plan by which it becomes a replica of this primary. */
export async function addSandboxReplica(app: App, sandboxId: string, primaryId: string): Promise<void> {
  const sandbox = app.sandboxes.list.find((each) => each.sandboxId === sandboxId)
  if (sandbox !== undefined)
    await proposeWithNodes(app, sandbox, 1, ([node]) => ({ kind: 'add-node', ...node!, asReplica: true, primaryId }))
}

/** Stops, starts or freezes a node of a sandbox, or removes one that is no member. `nodeActions` says what is possible. */
export async function actOnSandboxNode(app: App, sandboxId: string, port: number, action: NodeAction): Promise<void> {
  const result = await app.sandboxes.actOnNode(sandboxId, port, action)
  if (!result.ok) app.notices.fail(result)
}

export async function causeFaults(app: App, sandboxId: string, faults: readonly Fault[]): Promise<void> {
  for (const fault of faults) {
    const result = await app.sandboxes.cause(sandboxId, fault)
    if (!result.ok) return app.notices.fail(result)
  }
}

async function proposeWithNodes(
  app: App,
  { sandboxId, connectionId }: SandboxInfo,
  count: number,
  wantedFor: (nodes: NodeAddress[]) => WantedChange,
): Promise<void> {
  if (app.sandboxes.growing !== undefined) return
  if (connectionId === undefined) await connectSandbox(app, sandboxId)
  else if (app.connections.selectedId !== connectionId) await app.showConnection(connectionId)
  if (app.sandboxes.ofConnection(app.connections.selectedId ?? '')?.sandboxId !== sandboxId) return
  const started = await app.sandboxes.grow(sandboxId, count)
  if (started.ok) app.proposeChange(wantedFor([...started.value]))
  else app.notices.fail(started)
}

export async function removeSandbox(app: App, sandboxId: string): Promise<void> {
  const result = await app.sandboxes.remove(sandboxId)
  if (!result.ok) app.notices.fail(result)
  await app.sandboxes.refresh()
}

async function showSandbox(app: App, started: SandboxInfo): Promise<void> {
  await app.switching(() => refreshLists(app))
  const connectionId =
    app.sandboxes.list.find((sandbox) => sandbox.sandboxId === started.sandboxId)?.connectionId ?? started.connectionId
  if (connectionId !== undefined) await app.showConnection(connectionId)
}

export async function stopSandbox(app: App, sandboxId: string): Promise<void> {
  const result = await app.sandboxes.stop(sandboxId)
  if (!result.ok) app.notices.fail(result)
  await refreshLists(app)
}

function refreshLists({ sandboxes, connections }: App): Promise<unknown> {
  return Promise.all([sandboxes.refresh(), connections.refresh()])
}
