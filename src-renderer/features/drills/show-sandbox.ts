import type { Run } from '../../../src-main/contract/model.ts'
import type { App } from '../../app/app-state.svelte.ts'

/** The connection to a run's sandbox, for as long as that runs. */
export function connectionOf({ sandboxId }: Run, { sandboxes, connections }: App): string | undefined {
  const connectionId = sandboxes.list.find((sandbox) => sandbox.sandboxId === sandboxId)?.connectionId
  return connections.list.find((connection) => connection.connectionId === connectionId)?.connectionId
}

/** Shows the nodes of a run's sandbox as they are now. */
export function showSandbox(run: Run, app: App): void {
  const connectionId = connectionOf(run, app)
  if (connectionId === undefined) return
  app.layout.view = 'topology'
  if (app.layout.topologyMode !== 'table') app.layout.chooseTopologyMode('graph')
  app.timeLine.goLive()
  void app.showConnection(connectionId)
}
