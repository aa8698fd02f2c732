import type { Bytes } from '../../engine/bytes.ts'
import type { ConnectFailure } from '../../explorer/connect-failure.ts'
import { slotOfKeys } from '../../explorer/redirect.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { NodeLink } from '../node-link.ts'
import { elementsOf } from '../reply-cutter.ts'
import { errorReply, isError, messageOf, OK } from '../replies.ts'
import type { Courier } from './courier.ts'
import { Errand } from './errand.ts'
import { notAvailable } from './keyless-commands.ts'
import type { KnownScripts } from './known-scripts.ts'

export const CROSSSLOT = errorReply("CROSSSLOT Keys in request don't hash to the same slot")
const EXECABORT = errorReply('EXECABORT Transaction discarded because of previous errors.')
/** Commands without keys that any one node answers as a lone server would. */
const QUEUED_WITHOUT_KEYS: ReadonlySet<string> = new Set(['ping', 'echo', 'time', 'publish', 'unwatch'])

/** MULTI, the queued commands and EXEC as one errand. */
class TransactionErrand extends Errand {
  queued: readonly (readonly Bytes[])[] = []

  /** The commands follow only once the node has accepted MULTI. Otherwise each would run by itself. */
  protected override write(link: NodeLink): void {
    const onLost = (failure: ConnectFailure): void => this.onLost(failure, false)
    link.send(['MULTI'], { onLost, onReply: (reply) => (isError(reply) ? this.onReply(reply) : this.#writeQueued(link)) })
  }

  #writeQueued(link: NodeLink): void {
    let refusal: Bytes | undefined
    for (const args of this.queued) link.send(args, { onReply: (reply) => void (refusal ??= isError(reply) ? reply : undefined), onLost: () => undefined })
    link.send(['EXEC'], { onReply: (reply) => this.onReply(refusal === undefined ? reply : whyAborted(refusal)), onLost: (failure, wasSent) => this.onLost(failure, wasSent) })
  }
}

/** A redirect stays one, so that the whole transaction is sent again. */
function whyAborted(refusal: Bytes): Bytes {
  return /^-(MOVED|ASK|TRYAGAIN|CLUSTERDOWN|LOADING|CROSSSLOT) /.test(refusal) ? refusal : errorReply(`EXECABORT Transaction discarded because of: ${messageOf(refusal)}`)
}

/** WATCH, MULTI and EXEC of one connection. The proxy keeps the commands until EXEC, because only their keys tell which node is to run them. */
export class Transaction {
  readonly #courier: Courier
  readonly #scripts: KnownScripts
  #queued: CommandFacts[] | undefined
  #isSpoilt = false
  /** The WATCH commands that nodes have accepted. */
  #watches: Errand[] = []

  constructor(courier: Courier, scripts: KnownScripts) {
    this.#courier = courier
    this.#scripts = scripts
  }

  get isOpen(): boolean {
    return this.#queued !== undefined
  }

  begin(): Bytes {
    if (this.isOpen) return errorReply('ERR MULTI calls can not be nested')
    this.#queued = []
    return OK
  }

  /** A command was refused, so EXEC will be. */
  spoil(): void {
    this.#isSpoilt = this.isOpen
  }

  queue(command: CommandFacts, isRouted: boolean): Bytes {
    const refusal = command.slot === 'mixed' ? CROSSSLOT : isRouted || QUEUED_WITHOUT_KEYS.has(command.name) ? undefined : notAvailable(command, 'in a transaction ')
    if (refusal === undefined) this.#queued!.push(command)
    else this.spoil()
    return refusal ?? '+QUEUED\r\n'
  }

  async watch(command: CommandFacts): Promise<Bytes> {
    if (this.isOpen) return errorReply('ERR WATCH inside MULTI is not allowed')
    const { parts, ownLinks, visitor, isWanted } = this.#courier
    const errand = new Errand({ ...command, isRead: true }, parts, ownLinks, visitor)
    const reply = await errand.finish(isWanted)
    if (!isError(reply)) this.#watches.push(errand)
    return reply
  }

  unwatch(): Bytes {
    for (const link of new Set(this.#watches.splice(0).map(({ link }) => link!))) link.send(['UNWATCH'], { onReply: () => undefined, onLost: () => undefined })
    return OK
  }

  discard(): Bytes {
    if (!this.isOpen) return errorReply('ERR DISCARD without MULTI')
    this.#queued = undefined
    this.#isSpoilt = false
    return this.unwatch()
  }

  async run(exec: CommandFacts): Promise<Bytes> {
    const queued = this.#queued
    if (queued === undefined) return errorReply('ERR EXEC without MULTI')
    const keys = [...this.#watches.flatMap(({ command }) => command.keys), ...queued.flatMap(({ keys }) => keys)]
    const slot = slotOfKeys(keys)
    const reply = this.#isSpoilt ? EXECABORT : slot === 'mixed' ? this.#refuseCrossSlot({ ...exec, keys }) : await this.#send({ ...exec, keys, slot, isRead: false }, queued)
    this.discard()
    if (reply[0] === '*' && queued.some(({ name }) => name.startsWith('eval'))) elementsOf(reply).forEach((element, at) => this.#scripts.noteReply(queued[at]!.name, queued[at]!.args, element))
    return reply
  }

  #refuseCrossSlot(command: CommandFacts): Bytes {
    const { parts, visitor } = this.#courier
    const nowMs = performance.now()
    parts.recorder.hop({ command, visitor, node: parts.map.home, asking: false, sentAtMs: nowMs }, CROSSSLOT, nowMs)
    return CROSSSLOT
  }

  async #send(command: CommandFacts, queued: readonly CommandFacts[]): Promise<Bytes> {
    const { parts, ownLinks, visitor, isWanted, greeting } = this.#courier
    const [watch] = this.#watches
    const errand = new TransactionErrand(command, parts, ownLinks, visitor, watch?.node)
    errand.queued = queued.map(({ name, args }) => this.#scripts.spelledOut(name, args) ?? args)
    if (watch === undefined) return errand.finish(isWanted)
    // Only the link that has watched knows whether the keys have changed. If it can't run the transaction, they count as changed.
    const changed = greeting.protocol === 3 ? '_\r\n' : '*-1\r\n'
    if (this.#watches.some(({ link }) => link !== watch.link || link!.isClosed)) return changed
    errand.asking = watch.asking
    await new Promise((resolve) => errand.send(resolve))
    const mayHaveRun = typeof errand.outcome === 'object' && errand.outcome.wasSent
    return errand.reply ?? (mayHaveRun ? errand.finish(isWanted) : changed)
  }
}
