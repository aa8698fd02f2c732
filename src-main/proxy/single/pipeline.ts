import type { Bytes } from '../../engine/bytes.ts'
import type { ClientPort, Turn } from '../client-port.ts'
import type { CommandFacts } from '../command-facts.ts'
import { Fifo } from '../fifo.ts'
import { failureReply } from '../replies.ts'
import type { Courier } from './courier.ts'
import type { Errand } from './errand.ts'
import type { KnownScripts } from './known-scripts.ts'

interface Flight {
  readonly errand: Errand
  readonly turn: Turn
}

/**
 * The commands of one connection that are under way, each for one slot. They are sent without a wait for the ones before, as long as
 * none can overtake another on the same key. Those that were redirected are sent again one after the other, in their order.
 */
export class Pipeline {
  readonly #courier: Courier
  readonly #port: ClientPort
  readonly #scripts: KnownScripts
  readonly #flights = new Fifo<Flight>()
  /** Slots with a command under way that a node may turn away while it runs the next one: one with several keys, or EVALSHA. */
  readonly #touchySlots = new Set<number>()
  #tableVersion = 0
  #isTroubled = false
  #isRetrying = false

  constructor(courier: Courier, port: ClientPort, scripts: KnownScripts) {
    this.#courier = courier
    this.#port = port
    this.#scripts = scripts
  }

  /** @returns false if the command has to wait */
  send(command: CommandFacts, slot: number): boolean {
    const { version } = this.#courier.parts.map
    if (this.#flights.size > 0 && (this.#isTroubled || version !== this.#tableVersion || this.#touchySlots.has(slot))) return false
    this.#tableVersion = version
    if (isTouchy(command)) this.#touchySlots.add(slot)
    const errand = this.#courier.errand(command)
    this.#flights.push({ errand, turn: this.#port.nextTurn() })
    errand.send(this.#onOutcome)
    return true
  }

  /** Goes on with an errand until it has its reply. A script that the node lacks is sent in full. */
  async finish(errand: Errand): Promise<Bytes> {
    const { name, args } = errand.command
    const reply = await errand.finish(this.#courier.isWanted)
    const inFull = reply.startsWith('-NOSCRIPT') ? this.#scripts.spelledOut(name, args) : undefined
    this.#scripts.noteReply(name, args, reply)
    return inFull === undefined ? reply : this.#courier.ask({ ...errand.command, args: inFull })
  }

  readonly #onOutcome = (errand: Errand): void => {
    if (finalReplyOf(errand) === undefined) this.#isTroubled = true
    this.#advance()
  }

  #advance(): void {
    for (let flight = this.#flights.first; flight !== undefined && !this.#isRetrying; flight = this.#flights.first) {
      const { errand } = flight
      if (errand.outcome === undefined) return
      const reply = finalReplyOf(errand)
      if (reply === undefined) return this.#retry(errand)
      if (errand.command.name.startsWith('eval')) this.#scripts.noteReply(errand.command.name, errand.command.args, reply)
      this.#land(reply)
    }
  }

  #retry(errand: Errand): void {
    this.#isRetrying = true
    void this.finish(errand).catch(failureReply).then((reply) => {
      this.#isRetrying = false
      this.#land(reply)
      this.#advance()
    })
  }

  #land(reply: Bytes): void {
    const { errand, turn } = this.#flights.shift()!
    if (isTouchy(errand.command)) this.#touchySlots.delete(errand.command.slot as number)
    if (this.#flights.size === 0) this.#isTroubled = false
    this.#port.answer(turn, reply)
  }
}

function isTouchy({ keys, name }: CommandFacts): boolean {
  return keys.length > 1 || name.startsWith('evalsha')
}

function finalReplyOf({ reply }: Errand): Bytes | undefined {
  return reply !== undefined && reply[0] === '-' && reply.startsWith('-NOSCRIPT') ? undefined : reply
}
