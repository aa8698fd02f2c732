import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
import { mayWrite } from './lessons/lessons.ts'
import { TOUR_KEY, TOUR_SLOT, TOUR_STEPS, type TourStep, wrongNodeIn } from './tour.ts'
import type { App } from '../../app/app-state.svelte.ts'
import { typeInOneTerminal } from './trial-actions.ts'
import { startSandbox } from '../sandbox/sandbox-actions.ts'

/** Starts the tour on a sandbox that is fit for it, or else on a new one. */
export async function startTour(app: App): Promise<void> {
  const { connections, sandboxes, tour } = app
  const fit = [connections.selected, ...connections.list].find(
    (connection) => connection !== undefined && isFit(connection, app),
  )
  const known = new Set(sandboxes.list.map(({ sandboxId }) => sandboxId))
  if (fit === undefined && !(await startSandbox(app))) return
  // Not the selected connection: the user may have chosen another while the sandbox started.
  const connectionId =
    fit?.connectionId ??
    sandboxes.list.find(({ sandboxId, origin }) => origin === 'app' && !known.has(sandboxId))?.connectionId
  if (connectionId === undefined) return
  tour.begin(connectionId)
  await turnTour(0, app)
}

/** A working cluster that this app runs, and that no drill or change is busy with. */
function isFit(connection: ConnectionInfo, { sandboxes, topologies, drills, changes }: App): boolean {
  const { connectionId, status } = connection
  const sandbox = sandboxes.ofConnection(connectionId)
  const topology = topologies.of(connectionId)
  if (sandbox?.origin !== 'app' || status !== 'open' || !mayWrite({ connection, sandbox })) return false
  return (
    topology !== undefined &&
    wrongNodeIn(topology) !== undefined &&
    drills.runIn(sandbox.sandboxId) === undefined &&
    changes.runningAt(connectionId) === undefined
  )
}

/** Goes on or back. Past the last step the tour is over. */
export async function turnTour(by: -1 | 0 | 1, app: App): Promise<void> {
  const { tour } = app
  const connection = app.connections.list.find(({ connectionId }) => connectionId === tour.connectionId)
  const index = Math.max(0, tour.index + by)
  const step = TOUR_STEPS[index]
  if (connection === undefined || step === undefined) return tour.end()
  tour.index = index
  tour.turns += 1
  // The user may have looked at another connection meanwhile.
  if (app.connections.selectedId !== connection.connectionId) void app.showConnection(connection.connectionId)
  await SHOW[step](app, connection)
}

const SHOW: Readonly<Record<TourStep, (app: App, connection: ConnectionInfo) => unknown>> = {
  topology: showGraph,
  terminal: askWrongNode,
  trace: showTrace,
  slots: ({ layout }) => (layout.view = 'slots'),
  keys: ({ layout, keys }) => {
    keys.page = 'browse'
    layout.view = 'keys'
    keys.show(TOUR_KEY)
  },
  figures: ({ layout, metrics }) => {
    metrics.page = 'charts'
    layout.view = 'figures'
  },
  drills: ({ layout, drills }) => {
    drills.turnTo('drills')
    layout.view = 'drills'
  },
  home: ({ layout }) => (layout.view = 'home'),
}

function showGraph({ layout, selection, timeLine }: App): void {
  layout.view = 'topology'
  layout.topologyMode = 'graph'
  selection.clear()
  timeLine.goLive()
}

async function askWrongNode(app: App, connection: ConnectionInfo): Promise<void> {
  const { tour, bridge } = app
  const { connectionId } = connection
  showGraph(app)
  app.layout.showDock('terminal')
  if (tour.hasAsked) return
  tour.hasAsked = true
  const samples = await bridge.call('tour.samples', { connectionId })
  if (!samples.ok) app.notices.fail(samples)
  else if (samples.value.addedCount > 0) app.keys.outdate()
  const topology = app.topologies.of(connectionId)
  const wrong = topology && wrongNodeIn(topology)
  if (wrong === undefined || tour.connectionId !== connectionId) return
  const { dockTab, isSpread } = app.layout
  typeInOneTerminal(connection, wrong, `GET ${TOUR_KEY}\r`, app)
  // A quick user is some steps further by now.
  Object.assign(app.layout, { dockTab, isSpread })
}

function showTrace(app: App, { connectionId }: ConnectionInfo): void {
  const { layout, traceView } = app
  showGraph(app)
  traceView.mode = 'list'
  layout.showDock('trace')
  const trace = app.traces.of(connectionId).traces.findLast(({ slot }) => slot === TOUR_SLOT)
  // In a narrow window the details would leave no room for the graph.
  if (trace !== undefined && !layout.narrow) app.selection.trace(trace.id)
}
