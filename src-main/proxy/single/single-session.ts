import type { Bytes } from '../../engine/bytes.ts'
import type { ClientPort, Session } from '../client-port.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { arrayReply, bulkReply, errorReply, failureReply, OK } from '../replies.ts'
import type { Visitor } from '../report/recorder.ts'
import { ConnectionCommands } from './connection-commands.ts'
import { Courier } from './courier.ts'
import { notAvailable, runKeyless } from './keyless-commands.ts'
import type { KnownScripts } from './known-scripts.ts'
import { Pipeline } from './pipeline.ts'
import { canBeSplit, runSplit } from './split-commands.ts'
import { type Kind, Subscriptions } from './subscriptions.ts'
import { Transaction } from './transaction.ts'

const SUBSCRIBING = /^([ps]?)(un)?subscribe$/
const SCRIPTING = /^(eval|evalsha|fcall)(_ro)?$/
/** They have keys, but are about more than their slot. */
const NOT_ROUTED: ReadonlySet<string> = new Set(['watch', 'migrate', 'ssubscribe', 'sunsubscribe', 'restore-asking', 'cluster'])

/** One connection of a client that takes the cluster for a single server. */
export class SingleSession implements Session {
  isBlocked = false
  readonly #port: ClientPort
  readonly #scripts: KnownScripts
  readonly #courier: Courier
  readonly #pipeline: Pipeline
  readonly #transaction: Transaction
  readonly #subscriptions: Subscriptions
  readonly #connection: ConnectionCommands
  /** A command runs that nothing else may run beside. */
  #isBusy = false

  constructor(parts: ProxyParts, port: ClientPort, visitor: Visitor, scripts: KnownScripts) {
    this.#port = port
    this.#scripts = scripts
    this.#courier = new Courier(parts, visitor)
    this.#pipeline = new Pipeline(this.#courier, port, scripts)
    this.#transaction = new Transaction(this.#courier, scripts)
    this.#subscriptions = new Subscriptions(this.#courier, port)
    this.#connection = new ConnectionCommands(this.#courier)
  }

  take(name: string, args: readonly Bytes[]): boolean {
    if (this.#isBusy) return false
    const command = this.#courier.factsOf(name, args)
    const refusal = this.#courier.parts.refusalOf(args)
    const isPlain = refusal === undefined && !command.mayBlock && !NOT_ROUTED.has(name) && !this.#transaction.isOpen && !this.#isOnlyListening
    if (isPlain && typeof command.slot === 'number') return this.#pipeline.send(command, command.slot)
    if (!this.#port.isIdle) return false
    if (refusal !== undefined) this.#transaction.spoil()
    this.#runAlone(command, refusal ?? this.#run(command))
    return true
  }

  close(): void {
    this.#courier.close()
    this.#subscriptions.close()
  }

  /** In RESP2 a connection that has subscribed can do nothing else. */
  get #isOnlyListening(): boolean {
    return this.#subscriptions.isActive && this.#courier.greeting.protocol === 2
  }

  #runAlone({ mayBlock }: CommandFacts, reply: Promise<Bytes> | Bytes): void {
    if (typeof reply === 'string') return this.#port.say(reply)
    const turn = this.#port.nextTurn()
    this.#isBusy = true
    this.isBlocked = mayBlock
    void reply.catch(failureReply).then((bytes) => {
      this.#isBusy = this.isBlocked = false
      this.#port.answer(turn, bytes)
    })
  }

  #run(command: CommandFacts): Promise<Bytes> | Bytes {
    const { name, args } = command
    const { map, recorder } = this.#courier.parts
    if (name === 'client') recorder.noteName(this.#courier.visitor, args)
    if (name === 'quit') return this.#quit()
    if (!map.commands.accepts(args)) return this.#runWrong(command)
    if (name === 'reset') return this.#reset()
    const subscribing = SUBSCRIBING.exec(name)
    if (this.#isOnlyListening && subscribing === null) return whileListening(command)
    const transactional = this.#runTransactional(command)
    if (transactional !== undefined) return transactional
    if (subscribing !== null) return this.#subscriptions[subscribing[2] === undefined ? 'subscribe' : 'unsubscribe'](subscribing[1] as Kind, args.slice(1))
    if (name === 'auth' || name === 'hello' || name === 'select') return this.#connection.greet(command)
    if (name === 'client') return this.#connection.client(command)
    if (command.slot === 'mixed' && canBeSplit(command)) return runSplit(command, this.#courier)
    if (this.#isRouted(command)) return this.#pipeline.finish(this.#courier.errand(command))
    return command.hasKeys && name !== 'cluster' ? notAvailable(command) : runKeyless(command, this.#courier, this.#scripts)
  }

  /** Keys that are in several slots, or that the table can't find, go to any node: it refuses or redirects the command. */
  #isRouted({ name, args, hasKeys }: CommandFacts): boolean {
    return !NOT_ROUTED.has(name) && (hasKeys || SCRIPTING.test(name) || this.#courier.parts.map.commands.takesKeys(args))
  }

  /** @returns undefined if the command has nothing to do with a transaction */
  #runTransactional(command: CommandFacts): Promise<Bytes> | Bytes | undefined {
    const transaction = this.#transaction
    switch (command.name) {
      case 'multi': return transaction.begin()
      case 'exec': return transaction.run(command)
      case 'discard': return transaction.discard()
      case 'watch': return transaction.watch(command)
      default: return transaction.isOpen ? transaction.queue(command, this.#isRouted(command)) : command.name === 'unwatch' ? transaction.unwatch() : undefined
    }
  }

  /** A node has the right words for an unknown command or a wrong number of arguments, and runs neither. */
  #runWrong(command: CommandFacts): Promise<Bytes> {
    if (command.name === 'exec' && this.#transaction.isOpen) this.#transaction.discard()
    this.#transaction.spoil()
    return this.#courier.ask({ ...command, mayBlock: false })
  }

  #quit(): Bytes {
    this.#port.end()
    return OK
  }

  #reset(): Bytes {
    if (this.#transaction.isOpen) this.#transaction.discard()
    this.#transaction.unwatch()
    this.#subscriptions.close()
    this.#connection.reset()
    return '+RESET\r\n'
  }
}

function whileListening({ name, args }: CommandFacts): Bytes {
  if (name === 'ping') return arrayReply([bulkReply('pong'), bulkReply(args[1] ?? '')])
  return errorReply(`ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`)
}
