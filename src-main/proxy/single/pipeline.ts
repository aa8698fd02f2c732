import type { Bytes } from '../../shared/bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Turn } from '../client/client-output.ts'
import type { CommandFacts } from '../command-facts.ts'
import { isScript } from '../../client/next-hop.ts'
import { Fifo } from '../fifo.ts'
import type { NodeLink } from '../node-link.ts'
import { errorReply, failureReply, isError } from '../replies.ts'
import type { Forwarder } from './forwarder.ts'
import type { PendingRequest } from './pending-request.ts'

const MAX_WAITING_BYTES = 1024 ** 2
const NOSCRIPT = /^-NOSCRIPT No matching script\.( Please use EVAL\.)?\r\n$/
const EVAL_FORBIDDEN = /^-NOPERM .* to run the 'eval(_ro)?' command/
const OVERTAKEN = errorReply(
  'TRYAGAIN A node turned this command away, and then ran a later one on the same key. It has not run.',
)

interface Flight {
  readonly request: PendingRequest
  readonly turn: Turn
}

/**
 * The commands of one connection that are under way, each for one slot. They are sent without a wait for the ones before, as long as
 * none can overtake a write. Those that were redirected are sent again one after the other, in their order.
 */
export class Pipeline {
  readonly #forwarder: Forwarder
  readonly #flights = new Fifo<Flight>()
  /** Slots with a command under way that a node may turn away while it runs the next one: one with several keys, or a script. */
  readonly #touchySlots = new Set<number>()
  /** The later command on the same key whose outcome decides whether the first is sent again. */
  #awaited: PendingRequest | undefined
  /** Of the commands under way: their node if they have only one, and whether any writes. */
  #onlyNode: NodeAddress | undefined
  #hasWrite = false
  #newest: PendingRequest | undefined
  #tableVersion = 0
  #isTroubled = false
  #isRetrying = false

  constructor(forwarder: Forwarder) {
    this.#forwarder = forwarder
  }

  /** The link of the first command, while many replies wait behind it. A retry may need any link. */
  get awaitedLink(): NodeLink | undefined {
    if (this.#forwarder.replyBytes < MAX_WAITING_BYTES || this.#isRetrying) return undefined
    const first = this.#flights.first?.request
    return first?.outcome === undefined ? first?.link : undefined
  }

  /** @returns false if the command has to wait */
  send(command: CommandFacts, slot: number): boolean {
    const { version } = this.#forwarder.parts.map
    if (
      this.#flights.size > 0 &&
      (this.#isTroubled || this.#newest!.isHeld || version !== this.#tableVersion || this.#touchySlots.has(slot))
    )
      return false
    const request = this.#forwarder.request(command)
    if (!this.#keepsOrder(request)) return false
    this.#tableVersion = version
    if (isTouchy(command)) this.#touchySlots.add(slot)
    this.#flights.push({ request, turn: this.#forwarder.port.nextTurn() })
    this.#newest = request
    request.send(this.#onOutcome)
    return true
  }

  /** Goes on with a request until it has its reply. A script that the node lacks is sent in full. */
  async finish(request: PendingRequest): Promise<Bytes> {
    const { name, args } = request.command
    const { scripts } = this.#forwarder.parts
    const reply = await request.finish()
    const inFull = NOSCRIPT.test(reply) ? scripts.spelledOut(name, args) : undefined
    scripts.noteReply(name, args, reply)
    if (inFull === undefined || (await hasReturnedNoScript(request, inFull))) return reply
    const second = this.#forwarder.request({ ...request.command, args: inFull })
    second.arrivedAtMs = request.arrivedAtMs
    const secondReply = await second.finish().finally(() => second.release())
    // A user without the right to EVAL loads the script as it would without the proxy.
    return EVAL_FORBIDDEN.test(secondReply) ? reply : secondReply
  }

  /** Nodes run side by side. Another client could see a write before an earlier one that went to another node. */
  #keepsOrder({ node, command }: PendingRequest): boolean {
    const isFirst = this.#flights.size === 0
    const onlyNode = isFirst || this.#onlyNode === node ? node : undefined
    const hasWrite = !command.isRead || (!isFirst && this.#hasWrite)
    if (hasWrite && onlyNode === undefined && !this.#forwarder.parts.hasParallelPipelines) return false
    this.#onlyNode = onlyNode
    this.#hasWrite = hasWrite
    return true
  }

  readonly #onOutcome = (request: PendingRequest): void => {
    if (finalReplyOf(request) === undefined) this.#isTroubled = true
    if (this.#awaited === undefined || this.#awaited === request) this.#advance()
  }

  #advance(): void {
    for (let flight = this.#flights.first; flight !== undefined && !this.#isRetrying; flight = this.#flights.first) {
      const { request } = flight
      if (request.outcome === undefined) return
      const reply = finalReplyOf(request) ?? request.hopelessReply()
      if (reply === undefined) {
        if (!this.#settleTurnedAway(request)) return
        continue
      }
      this.#awaited = undefined
      if (request.command.name.startsWith('eval'))
        this.#forwarder.parts.scripts.noteReply(request.command.name, request.command.args, reply)
      this.#land(reply)
    }
  }

  /** Sends the first command again, or fails it. @returns false while it waits for a later command's outcome */
  #settleTurnedAway(request: PendingRequest): boolean {
    const later = this.#laterOnSameKey(request)
    if ((this.#awaited = later.findLast(({ outcome }) => outcome === undefined)) !== undefined) return false
    // Sent again now, it would undo a write that comes after it.
    const isOvertaken = later.some(({ outcome }) => typeof outcome === 'string' && !isError(outcome))
    const mayBeOvertaken = later.some(
      ({ outcome, command }) => typeof outcome === 'object' && outcome.wasSent && !command.isRead,
    )
    if (isOvertaken || mayBeOvertaken) this.#land(isOvertaken ? OVERTAKEN : request.lastReply())
    else this.#retry(request)
    return true
  }

  #laterOnSameKey(first: PendingRequest): PendingRequest[] {
    const { slot, keys, isRead } = first.command
    const later = [...this.#flights].slice(1).map(({ request }) => request)
    return later.filter(
      ({ command }) =>
        command.slot === slot && !(isRead && command.isRead) && command.keys.some((key) => keys.includes(key)),
    )
  }

  #retry(request: PendingRequest): void {
    this.#isRetrying = true
    void this.finish(request)
      .catch(failureReply)
      .then((reply) => {
        this.#isRetrying = false
        this.#land(reply)
        this.#advance()
      })
  }

  #land(reply: Bytes): void {
    const { request, turn } = this.#flights.shift()!
    if (isTouchy(request.command)) this.#touchySlots.delete(request.command.slot as number)
    if (this.#flights.size === 0) {
      this.#isTroubled = false
      this.#newest = undefined
    }
    request.release()
    this.#forwarder.port.answer(turn, reply)
  }
}

function isTouchy({ keys, name }: CommandFacts): boolean {
  return keys.length > 1 || isScript(name)
}

function finalReplyOf({ reply }: PendingRequest): Bytes | undefined {
  return reply !== undefined && isError(reply) && NOSCRIPT.test(reply) ? undefined : reply
}

/** Whether the script has run, and the error is its own. @param inFull its text and arguments */
async function hasReturnedNoScript({ command, link }: PendingRequest, inFull: readonly Bytes[]): Promise<boolean> {
  if (!inFull.some((arg) => arg.includes('NOSCRIPT'))) return false
  return (await link!.ask(['SCRIPT', 'EXISTS', command.args[1]!]).catch(failureReply)) !== '*1\r\n:0\r\n'
}
