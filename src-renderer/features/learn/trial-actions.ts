import type { ConnectionInfo, NodeAddress } from '../../../src-main/contract/model.ts'
import { isLesson, mayWrite, needsSandbox } from './lessons/lessons.ts'
import type { StepAction } from './trial-step.ts'
import { type App, CLEAR_LINE } from '../../app/app-state.svelte.ts'
import type { Sight } from './trials.svelte.ts'
import { actOnSandboxNode, growSandbox } from '../sandbox/sandbox-actions.ts'

/* Connects the trial that is under way with the rest of the window. */

export function sightOf(connectionId: string, { topologies, traces, checks, changes }: App): Sight | undefined {
  const topology = topologies.of(connectionId)
  return (
    topology && {
      topology,
      traces: traces.of(connectionId).traces,
      check: checks.of(connectionId),
      isChanging: changes.runningAt(connectionId) !== undefined,
    }
  )
}

/** For an effect of the whole window, because a step may be done while the trial is out of sight. */
export function noticeStep(app: App): void {
  const sight = app.trials.current && sightOf(app.trials.current.connectionId, app)
  if (sight !== undefined) app.trials.advance(sight)
}

export function showTrial({ layout, selection }: App): void {
  // A narrow window has the inspector only beside the topology.
  if (layout.narrow || layout.view === 'lessons') layout.view = 'topology'
  if (!layout.narrow) layout.showInspector(true)
  selection.trial()
}

/** The connection may have been made read-only since the lesson began. */
export function isBarred({ connections: { selected: connection }, trials, sandboxes }: App): boolean {
  const trial = trials.of(connection?.connectionId)
  if (connection === undefined || trial === undefined) return true
  return (
    isLesson(trial.id) &&
    needsSandbox(trial.id) &&
    !mayWrite({ connection, sandbox: sandboxes.ofConnection(connection.connectionId) })
  )
}

/** Does the present step for the user. It only counts as done once its effect is seen. */
export async function doStep(app: App): Promise<void> {
  const {
    trials: { step },
    connections: { selected },
  } = app
  if (step === undefined || selected === undefined || isBarred(app)) return
  const { action, at, command, isOpenEnded = false } = step
  if (action !== undefined) return act(action, selected.connectionId, app)
  if (at === undefined || command === undefined) return
  const data = isOpenEnded ? command : `${command}\r`
  if (selected.kind === 'cluster') typeInOneTerminal(selected, at, data, app)
  else app.typeAt(selected, at, data)
}

/** Redirects move a terminal from node to node, so one for each node would soon be a dozen. A new one opens only if the present one is taken. */
export function typeInOneTerminal(
  connection: ConnectionInfo,
  { host, port }: NodeAddress,
  data: string,
  app: App,
): void {
  const { terminals } = app
  const tab = terminals.tabs.find(
    ({ tabId, connectionId }) => tabId === terminals.activeId && connectionId === connection.connectionId,
  )
  const state = app.terminalInsights.stateOf(tab?.terminalId)
  const isFree = state?.activity === 'idle' && state.target === 'node'
  const isThere = state?.isConnected === true && state.address.host === host && state.address.port === port
  // A host's name comes from the cluster, and must not be able to type anything else.
  const canStay = isFree && (isThere || /^[\w.:-]+$/.test(host))
  if (canStay) app.layout.showDock('terminal')
  else app.openTerminal(connection, { host, port })
  const way = canStay && !isThere ? `connect ${host} ${port}\r` : ''
  if (terminals.activeId !== undefined) terminals.typeFor(terminals.activeId, `${CLEAR_LINE}${way}${data}`)
}

async function act(action: StepAction, connectionId: string, app: App): Promise<void> {
  const sandbox = app.sandboxes.ofConnection(connectionId)
  if (sandbox === undefined || app.topology === undefined) return
  switch (action.kind) {
    case 'plan':
      return app.proposeChange(action.wanted)
    case 'grow':
      return growSandbox(app, sandbox.sandboxId)
    case 'kill':
    case 'restart':
      return actOnSandboxNode(app, sandbox.sandboxId, action.port, action.kind)
    case 'check': {
      await app.checks.run(connectionId, app.topology)
      const result = app.checks.of(connectionId)?.result
      if (result?.ok === false) app.notices.fail(result)
    }
  }
}
