import type { Wire, WireEvents } from '../bus/wire.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { closeLanes, type Lanes } from './faulty-network.ts'
import type { Pause } from './pause.ts'

/** A connection of the bus that waits for its node's pause. The end that has dialled knows its peer, so it has the lanes of both directions. */
export class FaultyWire implements Wire {
  readonly #wire: Wire
  readonly #pause: Pause
  readonly #lanes: Lanes | undefined

  constructor(wire: Wire, pause: Pause, lanes: Lanes | undefined) {
    this.#wire = wire
    this.#pause = pause
    this.#lanes = lanes
  }

  get localIp(): string {
    return this.#wire.localIp
  }

  get remoteIp(): string {
    return this.#wire.remoteIp
  }

  get waitingSizeBytes(): number {
    return this.#wire.waitingSizeBytes + (this.#lanes?.outward.waitingBytes ?? 0)
  }

  watch(events: WireEvents): void {
    const { after } = this.#pause
    const receive = (sizeBytes: number, tell: () => void): void =>
      this.#lanes === undefined ? after(tell) : this.#lanes.inward.send(sizeBytes, () => after(tell))
    this.#wire.watch({
      up: () => receive(0, () => events.up()),
      bytes: (chunk) => receive(chunk.length, () => events.bytes(chunk)),
      ended: (why) => {
        closeLanes(this.#lanes)
        after(() => events.ended(why))
      },
    })
  }

  write(bytes: Bytes): void {
    if (this.#lanes === undefined) this.#wire.write(bytes)
    else this.#lanes.outward.send(bytes.length, () => this.#wire.write(bytes))
  }

  destroy(): void {
    closeLanes(this.#lanes)
    this.#wire.destroy()
  }
}
