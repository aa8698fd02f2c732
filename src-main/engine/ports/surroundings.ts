import type { Socket } from 'node:net'
import type { Wire } from '../bus/wire.ts'
import type { Dial } from './dial.ts'

/** The machine and the network around a node. A sandbox gives its nodes surroundings that can be paused and cut. */
export interface Surroundings {
  readonly isPaused: boolean
  /** Runs a function now, or when the pause ends. The order is kept. */
  whenRunning(run: () => void): void
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
  /** Gives the connections that `dial` opens whatever is wrong with their links. */
  dialler(dial: Dial): Dial
  /** The same for a connection of the bus. `busPort` is the one that was dialled; undefined if the peer has dialled. */
  wire(wire: Wire, busPort: number | undefined): Wire
  /** A client's socket is read by another part of the node from now on. */
  handedOver(socket: Socket): void
}

/** Nothing is wrong, and nothing is in between. */
export const soundSurroundings: Surroundings = {
  isPaused: false,
  whenRunning: (run) => run(),
  soon: (run) => void setImmediate(run),
  dialler: (dial) => dial,
  wire: (wire) => wire,
  handedOver: () => undefined,
}
