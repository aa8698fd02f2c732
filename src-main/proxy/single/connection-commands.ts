import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { CommandFacts } from '../command-facts.ts'
import { greetingAfter, helloOption } from '../greeting.ts'
import { bulkReply, integerReply, isError, nilReply } from '../replies.ts'
import type { Forwarder } from './forwarder.ts'
import { notAvailable } from './keyless-commands.ts'

let lastId = 0

/** AUTH, HELLO, SELECT and CLIENT: commands about the connection itself, which stands for several links. */
export class ConnectionCommands {
  readonly #forwarder: Forwarder
  readonly #id = ++lastId
  #name: Bytes = ''

  constructor(forwarder: Forwarder) {
    this.#forwarder = forwarder
  }

  get heldBytes(): number {
    return this.#name.length
  }

  /** @param watching the node of a WATCH */
  async greet({ name, args }: CommandFacts, watching: NodeAddress | undefined): Promise<Bytes> {
    const { greeting } = this.#forwarder
    const reply = await this.#forwarder.greet(args, greetingAfter(greeting, name, args)!, watching)
    if (name !== 'hello' || isError(reply)) return reply
    const nameAt = helloOption(args, 'setname')
    if (nameAt !== undefined) this.#name = args[nameAt + 1]!
    return reply
      .replace(`${bulkReply('mode')}${bulkReply('cluster')}`, () => `${bulkReply('mode')}${bulkReply('standalone')}`)
      .replace(/(\$2\r\nid\r\n):\d+/, `$1:${this.#id}`)
  }

  async client(command: CommandFacts): Promise<Bytes> {
    const subcommand = asciiLower(command.args[1] ?? '')
    if (!['id', 'getname', 'setname', 'setinfo'].includes(subcommand)) return notAvailable(command)
    // Only a node knows whether this user may, and whether the name is valid.
    const reply = await this.#forwarder.probe(command.args)
    if (isError(reply)) return reply
    if (subcommand === 'setname') this.#name = command.args[2]!
    if (subcommand === 'getname')
      return this.#name === '' ? nilReply(this.#forwarder.greeting.protocol) : bulkReply(this.#name)
    return subcommand === 'id' ? integerReply(this.#id) : reply
  }

  reset(): Promise<void> {
    this.#name = ''
    return this.#forwarder.reset()
  }
}
