import { breakable } from './fault-actions.ts'
import type { App } from '../../../app/app-state.svelte.ts'
import { sceneIn } from '../../actions/run-action.ts'

/* Selecting several nodes of a sandbox, so that one fault hits them all. */

/** The ports of what is selected, be it one node or a set. */
export function pickedPorts({ selection: { current }, topology }: App): readonly number[] {
  if (current.kind === 'ports') return current.ports
  const node = current.kind === 'node' ? topology?.nodes.find(({ nodeId }) => nodeId === current.nodeId) : undefined
  return node === undefined ? [] : [node.port]
}

export function pick(ports: readonly number[], { selection }: App): void {
  if (ports.length === 0) selection.clear()
  else selection.ports([...new Set(ports)].sort((a, b) => a - b))
}

/** Selects a node. In a sandbox, Shift adds it to those that are selected, or takes it away. */
export function pickNode(
  { port, nodeId }: { readonly port: number; readonly nodeId?: string },
  { shiftKey }: MouseEvent | KeyboardEvent,
  app: App,
): void {
  const scene = shiftKey ? sceneIn(app) : undefined
  if (scene === undefined || breakable(scene) === undefined)
    return nodeId === undefined ? pick([port], app) : app.selection.node(nodeId)
  const picked = pickedPorts(app)
  pick(picked.includes(port) ? picked.filter((each) => each !== port) : [...picked, port], app)
}
