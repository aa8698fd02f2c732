import type { Action } from './action.ts'
import type { Point } from '../../ui/geometry.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { Load } from '../../ui/drag.svelte.ts'
import { run } from './run-action.ts'

/** Makes an action that needs a node into something to drag: dropping it on a node chooses that one. Undefined if nothing can be chosen. */
export function loadFor(
  action: Action | undefined,
  label: string,
  app: App,
  nodeAt?: (at: Point) => string | undefined,
): Load | undefined {
  if (action === undefined || !('act' in action) || action.act.do !== 'choose') return undefined
  const drops = new Map(action.act.among().map(({ nodeId, act }) => [nodeId, () => run(act, app, label)]))
  return { label, drops, ...(nodeAt === undefined ? {} : { nodeAt }) }
}
