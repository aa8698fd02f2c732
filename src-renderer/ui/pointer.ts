import type { Point } from './geometry.ts'

/** Where the pointer is, seen from the corner of the element that handles the event. */
export function pointOf(event: MouseEvent & { currentTarget: HTMLElement }): Point {
  const box = event.currentTarget.getBoundingClientRect()
  return { x: event.clientX - box.left, y: event.clientY - box.top }
}
