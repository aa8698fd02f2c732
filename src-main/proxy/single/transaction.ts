import { isRedirect } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { slotOfKeys } from '../../client/redirect.ts'
import { sizeBytesOf } from '../client/memory-budget.ts'
import type { CommandFacts } from '../command-facts.ts'
import { LinkClosed, type NodeLink } from '../node-link.ts'
import { isRoutingError, messageOf, errorReply, isError, OK } from '../replies.ts'
import { elementsOf } from '../reply-cutter.ts'
import type { Forwarder } from './forwarder.ts'
import { PendingRequest } from './pending-request.ts'
import { notAvailable } from './keyless-commands.ts'

export const CROSSSLOT = errorReply("CROSSSLOT Keys in request don't hash to the same slot")
const EXECABORT = errorReply('EXECABORT Transaction discarded because of previous errors.')
/** Commands without keys that any one node answers as a lone server would. */
const QUEUED_WITHOUT_KEYS: ReadonlySet<string> = new Set(['ping', 'echo', 'time', 'publish', 'unwatch'])

/** MULTI, the queued commands and EXEC as one request. */
class TransactionRequest extends PendingRequest {
  queued: readonly CommandFacts[] = []

  protected override get commands(): readonly CommandFacts[] {
    return this.queued
  }

  /** The commands follow only once the node has accepted MULTI. Otherwise each would run by itself. */
  protected override write(link: NodeLink): void {
    const onLost = (failure: ConnectFailure): void => this.onLost(failure, false)
    link.send(['MULTI'], {
      onLost,
      onReply: (reply) => (isError(reply) ? this.onReply(reply) : this.#writeInOrder(link)),
    })
  }

  /** The link may be in the transaction, or watch keys. */
  protected override onOvertaken(link: NodeLink): void {
    link.close()
    super.onOvertaken(link)
  }

  #writeInOrder(link: NodeLink): void {
    this.inOrder(link, () => this.#writeQueued(link))
  }

  #writeQueued(link: NodeLink): void {
    if (this.sender.port.presence.isGone) {
      link.close()
      return this.onLost(new LinkClosed(this.node), false)
    }
    let refusal: Bytes | undefined
    for (const { args } of this.queued)
      link.send(args, {
        onReply: (reply) => void (refusal ??= isError(reply) ? reply : undefined),
        onLost: () => undefined,
      })
    link.send(['EXEC'], {
      onReply: (reply) => this.onReply(refusal === undefined ? reply : whyAborted(refusal)),
      onLost: (failure, wasSent) => this.onLost(failure, wasSent),
    })
  }
}

/** A redirect stays one, so that the whole transaction is sent again. */
export function whyAborted(refusal: Bytes): Bytes {
  return isRoutingError(refusal)
    ? refusal
    : errorReply(`EXECABORT Transaction discarded because of: ${messageOf(refusal)}`)
}

/** WATCH, MULTI and EXEC of one connection. The proxy keeps the commands until EXEC, because only their keys tell which node is to run them. */
export class Transaction {
  /** Of its commands, and of its WATCH commands. */
  heldBytes = 0
  readonly #forwarder: Forwarder
  #queued: CommandFacts[] | undefined
  #isSpoilt = false
  /** A WATCH has failed that a lone server would have accepted. */
  #lacksWatch = false
  /** The WATCH commands that nodes have accepted. */
  #watches: PendingRequest[] = []

  constructor(forwarder: Forwarder) {
    this.#forwarder = forwarder
  }

  get isOpen(): boolean {
    return this.#queued !== undefined
  }

  get queued(): (readonly Bytes[])[] {
    return (this.#queued ?? []).map(({ args }) => args)
  }

  get watchingNode(): NodeAddress | undefined {
    return this.#watches[0]?.node
  }

  async begin(command: CommandFacts): Promise<Bytes> {
    if (this.isOpen) return this.#refuseInside(command, 'ERR MULTI calls can not be nested')
    // Asking would end a WATCH.
    const refusal = this.#watches.length > 0 ? undefined : await this.#forwarder.checkMulti()
    if (refusal !== undefined) return refusal
    this.#queued = []
    return OK
  }

  /** A command was refused, so EXEC will be. */
  spoil(): void {
    this.#isSpoilt = this.isOpen
  }

  queue(command: CommandFacts, isRouted: boolean): Bytes {
    const refusal =
      command.slot === 'mixed'
        ? this.#refuseCrossSlot({ ...command, name: 'exec' })
        : isRouted || QUEUED_WITHOUT_KEYS.has(command.name)
          ? undefined
          : notAvailable(command, 'in a transaction ')
    if (refusal !== undefined) this.spoil()
    else if (!this.#isSpoilt) {
      this.#queued!.push(command)
      this.heldBytes += sizeBytesOf(command.args)
    }
    return refusal ?? '+QUEUED\r\n'
  }

  async watch(command: CommandFacts): Promise<Bytes> {
    if (this.isOpen) return this.#refuseInside(command, 'ERR WATCH inside MULTI is not allowed')
    const request = this.#forwarder.request({ ...command, isRead: true })
    const reply = await request.finish()
    if (isError(reply)) {
      this.noteUnwatched(reply)
      return reply
    }
    this.#watches.push(request)
    this.heldBytes += sizeBytesOf(command.args)
    return reply
  }

  /** A pipeline goes on after the error. Its transaction then fails as if the keys had changed. */
  noteUnwatched(refusal: Bytes): void {
    this.#lacksWatch ||= !this.isOpen && !/^-(NOPERM|NOAUTH)/.test(refusal)
  }

  unwatch(): Bytes {
    this.#lacksWatch = false
    this.heldBytes = 0
    for (const link of new Set(this.#watches.splice(0).map(({ link }) => link!)))
      link.send(['UNWATCH'], { onReply: () => undefined, onLost: () => undefined })
    return OK
  }

  discard(): Bytes {
    this.#queued = undefined
    this.#isSpoilt = false
    return this.unwatch()
  }

  /** For a transaction that is open. */
  async run(exec: CommandFacts): Promise<Bytes> {
    const queued = this.#queued!
    const keys = [...this.#watches.flatMap(({ command }) => command.keys), ...queued.flatMap(({ keys }) => keys)]
    const slot = slotOfKeys(keys)
    const reply = this.#isSpoilt
      ? EXECABORT
      : slot === 'mixed'
        ? this.#refuseCrossSlot({ ...exec, keys })
        : await this.#send({ ...exec, keys, slot, isRead: false }, queued)
    this.discard()
    if (reply[0] === '*' && queued.some(({ name }) => name.startsWith('eval')))
      elementsOf(reply).forEach((element, at) =>
        this.#forwarder.parts.scripts.noteReply(queued[at]!.name, queued[at]!.args, element),
      )
    return reply
  }

  /** Valkey 9 aborts the transaction for it, and Redis only refuses the command. */
  #refuseInside({ args }: CommandFacts, redisMessage: string): Promise<Bytes> | Bytes {
    if (!this.#forwarder.parts.map.commands.flagsOf(args).has('no_multi')) return errorReply(redisMessage)
    this.spoil()
    return this.#forwarder
      .queueOnly(args)
      .then((reply) => (isError(reply) && !isRedirect(messageOf(reply)) ? reply : errorReply(redisMessage)))
  }

  #refuseCrossSlot(command: CommandFacts): Bytes {
    const { parts, visitor } = this.#forwarder
    const nowMs = performance.now()
    const [first] = command.keys as [Bytes]
    const other = command.keys.find((key) => keySlot(key) !== keySlot(first))!
    parts.recorder.hop(
      {
        command: { ...command, args: ['MULTI', '...', first, '...', other, '...', 'EXEC'] },
        visitor,
        node: parts.map.home,
        asking: false,
        sentAtMs: nowMs,
      },
      CROSSSLOT,
      nowMs,
    )
    return CROSSSLOT
  }

  async #send(command: CommandFacts, queued: readonly CommandFacts[]): Promise<Bytes> {
    const { parts, greeting } = this.#forwarder
    const [watch] = this.#watches
    const request = new TransactionRequest(command, this.#forwarder, watch?.node)
    request.queued = queued
    // A NOSCRIPT in the middle of a transaction could not be made up for.
    request.preparations = [
      ...new Set(queued.flatMap(({ name, args }) => parts.scripts.spelledOut(name, args)?.[1] ?? [])),
    ].map((body) => ['SCRIPT', 'LOAD', body])
    // Only the link that has watched knows whether the keys have changed. If it can't run the transaction, they count as changed.
    const changed = greeting.protocol === 3 ? '_\r\n' : '*-1\r\n'
    if (this.#lacksWatch) return changed
    if (watch === undefined) return request.finish()
    if (this.#watches.some(({ link }) => link !== watch.link || !link!.isUsable)) return changed
    // ASK has said only where the watched keys are. Another one may still be at the node that gives the slot away.
    const watched = new Set(watch.asking ? this.#watches.flatMap((each) => each.command.keys) : [])
    if (watch.asking && !command.keys.every((key) => watched.has(key))) return changed
    request.asking = watch.asking
    await request.attempt()
    const mayHaveRun = typeof request.outcome === 'object' && request.outcome.wasSent
    return request.reply ?? (mayHaveRun ? request.finish() : changed)
  }
}
