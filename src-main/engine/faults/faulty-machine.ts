import type { Socket } from 'node:net'
import type { Wire } from '../bus/wire.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { AppendDisk } from '../ports/append-disk.ts'
import type { Clock } from '../ports/clock.ts'
import type { Dial } from '../ports/dial.ts'
import { folderDisk } from '../ports/folder-disk.ts'
import type { Surroundings } from '../ports/surroundings.ts'
import type { FaultyNetwork } from './faulty-network.ts'
import { holdInput, holdOutput } from './faulty-socket.ts'
import { FaultyWire } from './faulty-wire.ts'
import { fillableDisk } from './fillable-disk.ts'
import { Pause } from './pause.ts'
import type { StandingFaults } from './standing-faults.ts'

/** The nodes of a sandbox have their bus this far above their client port. */
const BUS_PORT_OFFSET = 10_000

/** The machine on which one node of a sandbox seems to run: it can be paused, and its links, disk and clock can go wrong. */
export class FaultyMachine implements Surroundings {
  readonly pause = new Pause()
  readonly clock: Clock
  readonly #port: number
  readonly #network: FaultyNetwork
  #isDiskFull = false
  #clockOffsetMs = 0

  constructor(port: number, network: FaultyNetwork) {
    this.#port = port
    this.#network = network
    this.clock = { ...this.pause.clockOf(network.clock), nowMs: () => network.clock.nowMs() + this.#clockOffsetMs }
  }

  /** Takes over what concerns its disk and its clock. */
  impose({ fullDisks, clocks }: StandingFaults): void {
    this.#isDiskFull = fullDisks.includes(this.#port)
    this.#clockOffsetMs = clocks.find(({ port }) => port === this.#port)?.offsetMs ?? 0
  }

  readonly disk = (folder: () => Bytes): AppendDisk => fillableDisk(folderDisk(folder), () => this.#isDiskFull)

  get isPaused(): boolean {
    return this.pause.isOn
  }

  whenRunning(run: () => void): void {
    this.pause.after(run)
  }

  soon(run: () => void): void {
    setImmediate(this.pause.after, run)
  }

  dialler(dial: Dial): Dial {
    return (host, port) => {
      const socket = dial(host, port)
      const lanes = this.#network.lanes(this.#port, port)
      holdInput(socket, this.pause, lanes)
      holdOutput(socket, lanes)
      return socket
    }
  }

  wire(wire: Wire, busPort: number | undefined): Wire {
    return new FaultyWire(
      wire,
      this.pause,
      busPort === undefined ? undefined : this.#network.lanes(this.#port, busPort - BUS_PORT_OFFSET),
    )
  }

  handedOver(socket: Socket): void {
    holdInput(socket, this.pause)
  }
}
