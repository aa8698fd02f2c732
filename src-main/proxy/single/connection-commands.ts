import { asciiLower } from '../../engine/ascii.ts'
import type { Bytes } from '../../engine/bytes.ts'
import type { CommandFacts } from '../command-facts.ts'
import { greetingAfter, helloOption } from '../greeting.ts'
import { bulkReply, errorReply, integerReply, isError, nilReply, OK } from '../replies.ts'
import type { Courier } from './courier.ts'
import { notAvailable } from './keyless-commands.ts'

let lastId = 0

/** AUTH, HELLO, SELECT and CLIENT: commands about the connection itself, which no node sees as such. */
export class ConnectionCommands {
  readonly #courier: Courier
  readonly #id = ++lastId
  #name: Bytes = ''

  constructor(courier: Courier) {
    this.#courier = courier
  }

  async greet({ name, args }: CommandFacts): Promise<Bytes> {
    const { greeting } = this.#courier
    const reply = await this.#courier.greet(args, greetingAfter(greeting, name, args)!)
    if (name !== 'hello' || isError(reply)) return reply
    const nameAt = helloOption(args, 'setname')
    if (nameAt !== undefined) this.#name = args[nameAt + 1]!
    return reply.replace(`${bulkReply('mode')}${bulkReply('cluster')}`, () => `${bulkReply('mode')}${bulkReply('standalone')}`).replace(/(\$2\r\nid\r\n):\d+/, `$1:${this.#id}`)
  }

  client(command: CommandFacts): Bytes {
    const [, subcommand = '', name = ''] = command.args
    switch (asciiLower(subcommand)) {
      case 'id': return integerReply(this.#id)
      case 'getname': return this.#name === '' ? nilReply(this.#courier.greeting.protocol) : bulkReply(this.#name)
      case 'setname': return this.#setName(name)
      case 'setinfo': return OK
      default: return notAvailable(command)
    }
  }

  reset(): void {
    this.#name = ''
    this.#courier.take(this.#courier.parts.greeting)
  }

  #setName(name: Bytes): Bytes {
    if (/[^!-~]/.test(name)) return errorReply('ERR Client names cannot contain spaces, newlines or special characters.')
    this.#name = name
    return OK
  }
}
