import type { Point } from './geometry.ts'

/** Something that is dragged onto a node, and what dropping it there does. */
export interface Load {
  readonly label: string
  /** By the id of the primary on whose place it is dropped. */
  readonly drops: ReadonlyMap<string, () => void>
  /** For a picture on a canvas: whose place is at this point of the window. */
  readonly nodeAt?: (at: Point) => string | undefined
}

interface DragHandle {
  /** Undefined if it can't be moved. Called when the pointer has left the spot, so that a click costs nothing. */
  readonly load: () => Load | undefined
  /** The pointer was released where it was pressed. */
  readonly tapped?: () => void
}

const DRAG_FROM_PX = 5

/** What the user drags, and over which primary it is. Elements with `data-drop-node` are the places to drop it. */
export class DragState {
  load = $state.raw<Load | undefined>(undefined)
  at = $state.raw<Point>({ x: 0, y: 0 })
  overId = $state.raw<string | undefined>(undefined)
  #end: (() => void) | undefined

  /** Takes hold of something. It moves once the pointer has gone some pixels. */
  grab(event: PointerEvent, grip: DragHandle): void {
    if (event.button !== 0 || this.#end !== undefined) return
    const start = { x: event.clientX, y: event.clientY }
    const listening = new AbortController()
    const options = { signal: listening.signal, capture: true }
    let frame = 0
    this.#end = () => {
      listening.abort()
      cancelAnimationFrame(frame)
      document.documentElement.classList.remove('dragging')
      this.#end = this.load = this.overId = undefined
    }
    addEventListener(
      'pointermove',
      ({ clientX: x, clientY: y }) => {
        if (this.load === undefined && Math.hypot(x - start.x, y - start.y) < DRAG_FROM_PX) return
        this.load ??= grip.load()
        if (this.load === undefined) return this.#end?.()
        document.documentElement.classList.add('dragging')
        cancelAnimationFrame(frame)
        frame = requestAnimationFrame(() => this.#moveTo({ x, y }))
      },
      options,
    )
    addEventListener('pointerup', ({ clientX: x, clientY: y }) => this.#release({ x, y }, grip), options)
    addEventListener('pointercancel', () => this.giveUp(), options)
    // Elements lose the focus, too.
    addEventListener('blur', (event) => event.target === window && this.giveUp(), options)
    addEventListener(
      'keydown',
      (pressed) => {
        if (pressed.key !== 'Escape') return
        // Only the drag ends, and what was selected stays so.
        pressed.stopPropagation()
        this.giveUp()
      },
      options,
    )
  }

  giveUp(): void {
    this.#end?.()
  }

  #moveTo(at: Point): void {
    this.at = at
    const id = this.load === undefined ? undefined : (this.load.nodeAt?.(at) ?? placeAt(at))
    this.overId = id !== undefined && this.load?.drops.has(id) === true ? id : undefined
  }

  #release(at: Point, { tapped }: DragHandle): void {
    const { load } = this
    if (load !== undefined) {
      this.#moveTo(at)
      dropNextClick()
    }
    const drop = load?.drops.get(this.overId ?? '')
    this.#end?.()
    if (load === undefined) tapped?.()
    else drop?.()
  }
}

function placeAt({ x, y }: Point): string | undefined {
  return document.elementFromPoint(x, y)?.closest<HTMLElement | SVGElement>('[data-drop-node]')?.dataset['dropNode']
}

/** The browser reports a click after a drag that ends on the element where it began, or on one around both. */
export function dropNextClick(): void {
  const listening = new AbortController()
  addEventListener('click', (event) => event.stopPropagation(), { capture: true, signal: listening.signal })
  setTimeout(() => listening.abort())
}
