import { actionText } from './action-words.ts'
import { portsText } from '../sandbox/faults/fault-words.ts'
import type { Point } from '../../ui/geometry.ts'
import type { Action, ActionName } from './action.ts'
import { nodeActions, shardActions } from './actions.ts'
import { linkActions, setActions } from '../sandbox/faults/fault-actions.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { MenuEntry } from '../../ui/menu-state.svelte.ts'
import { ACTION_ICONS } from './action-icons.ts'
import { runAction, sceneIn } from './run-action.ts'
import { whyNotText } from './barred-actions.ts'

/** A node or a shard; in a sandbox also a set of nodes, or the link between two. */
export type Subject =
  | { readonly nodeId: string }
  | { readonly letter: string }
  | { readonly ports: readonly number[] }
  | { readonly link: readonly [number, number] }

/** A line is drawn above them. */
const APART: ReadonlySet<ActionName> = new Set([
  'remove-node',
  'remove-shard',
  'terminal',
  'sandbox-start',
  'sandbox-restart',
  'sandbox-resume',
  'fault-cut',
  'fault-heal',
])

export function actionsOf(
  subject: Subject,
  app: App,
): { readonly label: string; readonly actions: readonly Action[] } | undefined {
  const scene = sceneIn(app)
  if (scene === undefined) return undefined
  if ('link' in subject)
    return { label: app.messages.faults.link(...subject.link), actions: linkActions(...subject.link, scene) }
  if ('ports' in subject)
    return { label: portsText(subject.ports, app.messages), actions: setActions(subject.ports, scene) }
  if ('nodeId' in subject) {
    const node = scene.nodes.get(subject.nodeId)
    const { current } = app.selection
    // A node that is selected with others stands for them all.
    if (node !== undefined && current.kind === 'ports' && current.ports.includes(node.port))
      return actionsOf({ ports: current.ports }, app)
    return node && { label: displayAddress(node), actions: nodeActions(node, scene) }
  }
  const shard = scene.topology.shards.find(({ letter }) => letter === subject.letter)
  return shard && { label: app.messages.inspector.shard(shard.letter), actions: shardActions(shard, scene) }
}

/** Opens the menu of a subject. @param more entries that only this place has */
export function openActionMenu(
  subject: Subject,
  at: Point,
  opener: Element,
  app: App,
  more: readonly Action[] = [],
): void {
  const found = actionsOf(subject, app)
  if (found !== undefined)
    app.menu.open({
      label: found.label,
      entries: [...more, ...found.actions].map((action) => entryOf(action, found.label, app)),
      at,
      opener,
    })
}

function entryOf(action: Action, about: string, app: App): MenuEntry {
  const label = actionText(action, app.messages)
  return {
    id: action.name,
    label,
    icon: ACTION_ICONS[action.name],
    whyNot: whyNotText(action, app.messages),
    isApart: APART.has(action.name),
    run: () => runAction(action, app, `${about} · ${label}`),
  }
}
