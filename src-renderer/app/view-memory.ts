import type { ConnectionInfo } from '../../src-main/contract/model.ts'
import { CONNECTION_VIEWS, type View } from './places.ts'
import { recall, remember } from './remembered.ts'

type Known = Pick<ConnectionInfo, 'connectionId' | 'profileId'>

/** The view in which each connection was last seen: while it is open, and for a saved one also at the next start. */
export class ViewMemory {
  readonly #views = new Map<string, View>()

  note({ connectionId, profileId }: Known, view: View): void {
    if (!CONNECTION_VIEWS.some((each) => each === view)) return
    this.#views.set(connectionId, view)
    if (profileId !== undefined) remember(`view.${profileId}`, view)
  }

  of({ connectionId, profileId }: Known): View | undefined {
    return (
      this.#views.get(connectionId) ??
      (profileId === undefined ? undefined : recall(`view.${profileId}`, CONNECTION_VIEWS))
    )
  }
}
