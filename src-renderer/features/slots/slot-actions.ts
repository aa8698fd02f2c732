import { moveRange } from '../actions/action-plans.ts'
import type { Point } from '../../ui/geometry.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'
import type { App } from '../../app/app-state.svelte.ts'
import { loadFor } from '../actions/carried.ts'
import { openActionMenu } from '../actions/action-menu.ts'
import { sceneIn } from '../actions/run-action.ts'

/** Drags slots to another shard: to its place in the bar, or to any of its slots on the map. */
export function carrySlots(
  event: PointerEvent,
  [first, last]: SlotRange,
  app: App,
  places: { readonly ownerAt: (at: Point) => string | undefined; readonly tapped: () => void },
): void {
  const load = () => {
    const scene = sceneIn(app)
    return (
      scene &&
      loadFor(moveRange([first, last], scene), app.messages.actions.slotRange(first, last), app, places.ownerAt)
    )
  }
  app.drag.grab(event, { load, tapped: places.tapped })
}

/** The menu of the shard that owns a slot, and what can be done to the slots themselves. */
export function openSlotMenu(letter: string, range: SlotRange, at: Point, opener: Element, app: App): void {
  const scene = sceneIn(app)
  const move = scene && moveRange(range, scene)
  openActionMenu({ letter }, at, opener, app, move === undefined ? [] : [move])
}
