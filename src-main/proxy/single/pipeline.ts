import type { Bytes } from '../../shared/bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Turn } from '../client/client-output.ts'
import type { CommandFacts } from '../command-facts.ts'
import { isScript } from '../../client/next-hop.ts'
import { Fifo } from '../fifo.ts'
import type { NodeLink } from '../node-link.ts'
import { errorReply, failureReply, isError } from '../replies.ts'
import type { Courier } from './courier.ts'
import type { Errand } from './errand.ts'

const MOST_WAITING_BYTES = 1024 ** 2
const NOSCRIPT = /^-NOSCRIPT No matching script\.( Please use EVAL\.)?\r\n$/
const EVAL_FORBIDDEN = /^-NOPERM .* to run the 'eval(_ro)?' command/
const OVERTAKEN = errorReply(
  'TRYAGAIN A node turned this command away, and then ran a later one on the same key. It has not run.',
)

interface Flight {
  readonly errand: Errand
  readonly turn: Turn
}

/**
 * The commands of one connection that are under way, each for one slot. They are sent without a wait for the ones before, as long as
 * none can overtake a write. Those that were redirected are sent again one after the other, in their order.
 */
export class Pipeline {
  readonly #courier: Courier
  readonly #flights = new Fifo<Flight>()
  /** Slots with a command under way that a node may turn away while it runs the next one: one with several keys, or a script. */
  readonly #touchySlots = new Set<number>()
  /** The later command on the same key whose outcome decides whether the first is sent again. */
  #awaited: Errand | undefined
  /** Of the commands under way: their node if they have only one, and whether any writes. */
  #onlyNode: NodeAddress | undefined
  #hasWrite = false
  #newest: Errand | undefined
  #tableVersion = 0
  #isTroubled = false
  #isRetrying = false

  constructor(courier: Courier) {
    this.#courier = courier
  }

  /** The link of the first command, while many replies wait behind it. A retry may need any link. */
  get awaitedLink(): NodeLink | undefined {
    if (this.#courier.replyBytes < MOST_WAITING_BYTES || this.#isRetrying) return undefined
    const first = this.#flights.first?.errand
    return first?.outcome === undefined ? first?.link : undefined
  }

  /** @returns false if the command has to wait */
  send(command: CommandFacts, slot: number): boolean {
    const { version } = this.#courier.parts.map
    if (
      this.#flights.size > 0 &&
      (this.#isTroubled || this.#newest!.isHeld || version !== this.#tableVersion || this.#touchySlots.has(slot))
    )
      return false
    const errand = this.#courier.errand(command)
    if (!this.#keepsOrder(errand)) return false
    this.#tableVersion = version
    if (isTouchy(command)) this.#touchySlots.add(slot)
    this.#flights.push({ errand, turn: this.#courier.port.nextTurn() })
    this.#newest = errand
    errand.send(this.#onOutcome)
    return true
  }

  /** Goes on with an errand until it has its reply. A script that the node lacks is sent in full. */
  async finish(errand: Errand): Promise<Bytes> {
    const { name, args } = errand.command
    const { scripts } = this.#courier.parts
    const reply = await errand.finish()
    const inFull = NOSCRIPT.test(reply) ? scripts.spelledOut(name, args) : undefined
    scripts.noteReply(name, args, reply)
    if (inFull === undefined || (await hasReturnedNoScript(errand, inFull))) return reply
    const second = this.#courier.errand({ ...errand.command, args: inFull })
    second.arrivedAtMs = errand.arrivedAtMs
    const secondReply = await second.finish().finally(() => second.release())
    // A user without the right to EVAL loads the script as it would without the proxy.
    return EVAL_FORBIDDEN.test(secondReply) ? reply : secondReply
  }

  /** Nodes run side by side. Another client could see a write before an earlier one that went to another node. */
  #keepsOrder({ node, command }: Errand): boolean {
    const isFirst = this.#flights.size === 0
    const onlyNode = isFirst || this.#onlyNode === node ? node : undefined
    const hasWrite = !command.isRead || (!isFirst && this.#hasWrite)
    if (hasWrite && onlyNode === undefined && !this.#courier.parts.hasParallelPipelines) return false
    this.#onlyNode = onlyNode
    this.#hasWrite = hasWrite
    return true
  }

  readonly #onOutcome = (errand: Errand): void => {
    if (finalReplyOf(errand) === undefined) this.#isTroubled = true
    if (this.#awaited === undefined || this.#awaited === errand) this.#advance()
  }

  #advance(): void {
    for (let flight = this.#flights.first; flight !== undefined && !this.#isRetrying; flight = this.#flights.first) {
      const { errand } = flight
      if (errand.outcome === undefined) return
      const reply = finalReplyOf(errand) ?? errand.hopelessReply()
      if (reply !== undefined && errand.command.name.startsWith('eval'))
        this.#courier.parts.scripts.noteReply(errand.command.name, errand.command.args, reply)
      const later = reply === undefined ? this.#laterOnSameKey(errand) : []
      if ((this.#awaited = later.findLast(({ outcome }) => outcome === undefined)) !== undefined) return
      // Sent again now, it would undo a write that comes after it.
      const isOvertaken = later.some(({ outcome }) => typeof outcome === 'string' && !isError(outcome))
      const mayBeOvertaken = later.some(
        ({ outcome, command }) => typeof outcome === 'object' && outcome.wasSent && !command.isRead,
      )
      if (reply === undefined && !isOvertaken && !mayBeOvertaken) return this.#retry(errand)
      this.#land(reply ?? (isOvertaken ? OVERTAKEN : errand.lastReply()))
    }
  }

  #laterOnSameKey(first: Errand): Errand[] {
    const { slot, keys, isRead } = first.command
    const later = [...this.#flights].slice(1).map(({ errand }) => errand)
    return later.filter(
      ({ command }) =>
        command.slot === slot && !(isRead && command.isRead) && command.keys.some((key) => keys.includes(key)),
    )
  }

  #retry(errand: Errand): void {
    this.#isRetrying = true
    void this.finish(errand)
      .catch(failureReply)
      .then((reply) => {
        this.#isRetrying = false
        this.#land(reply)
        this.#advance()
      })
  }

  #land(reply: Bytes): void {
    const { errand, turn } = this.#flights.shift()!
    if (isTouchy(errand.command)) this.#touchySlots.delete(errand.command.slot as number)
    if (this.#flights.size === 0) [this.#isTroubled, this.#newest] = [false, undefined]
    errand.release()
    this.#courier.port.answer(turn, reply)
  }
}

function isTouchy({ keys, name }: CommandFacts): boolean {
  return keys.length > 1 || isScript(name)
}

function finalReplyOf({ reply }: Errand): Bytes | undefined {
  return reply !== undefined && isError(reply) && NOSCRIPT.test(reply) ? undefined : reply
}

/** Whether the script has run, and the error is its own. @param inFull its text and arguments */
async function hasReturnedNoScript({ command, link }: Errand, inFull: readonly Bytes[]): Promise<boolean> {
  if (!inFull.some((arg) => arg.includes('NOSCRIPT'))) return false
  return (await link!.ask(['SCRIPT', 'EXISTS', command.args[1]!]).catch(failureReply)) !== '*1\r\n:0\r\n'
}
