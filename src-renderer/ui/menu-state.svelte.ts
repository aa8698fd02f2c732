import type { IconName } from './icons.ts'
import type { Point } from './geometry.ts'

export interface MenuEntry {
  readonly id: string
  readonly label: string
  readonly icon: IconName
  /** Why it can't be chosen now. */
  readonly whyNot?: string | undefined
  /** Whether a line parts it from the entry above. */
  readonly isApart?: boolean
  run(): void
}

export interface OpenMenu {
  readonly label: string
  readonly entries: readonly MenuEntry[]
  /** In the window. */
  readonly at: Point
  /** Gets the focus back. */
  readonly opener: Element
}

/** The one menu that is open, if any. */
export class PopUpMenu {
  current = $state.raw<OpenMenu | undefined>(undefined)

  open(menu: OpenMenu): void {
    this.current = menu.entries.length === 0 ? undefined : menu
  }

  close(): void {
    this.current = undefined
  }
}
