import type { TakenSocket } from '../../../../../src-main/engine/client/client.ts'
import type { CommandSpec } from '../../../../../src-main/engine/commands/command.ts'
import type { CommandContext } from '../../../../../src-main/engine/commands/context.ts'
import { del } from '../../../../../src-main/engine/commands/generic/del.ts'
import { flushall } from '../../../../../src-main/engine/commands/generic/flushall.ts'
import { psyncCommand } from '../../../../../src-main/engine/commands/replication/psync.ts'
import { replconfCommand } from '../../../../../src-main/engine/commands/replication/replconf.ts'
import { synchronise } from '../../../../../src-main/engine/commands/replication/helpers/synchronising.ts'
import { append } from '../../../../../src-main/engine/commands/string/append.ts'
import { get } from '../../../../../src-main/engine/commands/string/get.ts'
import { set } from '../../../../../src-main/engine/commands/string/set.ts'
import { CommandTable } from '../../../../../src-main/engine/commands/table.ts'
import { ReplyError } from '../../../../../src-main/engine/reply-error.ts'
import { ReplyWriter } from '../../../../../src-main/resp/reply-writer.ts'
import { RequestDecoder } from '../../../../../src-main/resp/request-decoder.ts'
import { ManualTime } from './manual-time.ts'
import { MemoryNode } from './memory-node.ts'
import { MemorySocket } from './memory-socket.ts'

/** Enough for most tests; the table of all takes long to load. */
const FEW_COMMANDS: readonly CommandSpec[] = [append, del, flushall, get, set]

/** Nodes that reach each other by port, and nothing else. */
export class MemoryNetwork {
  readonly time = new ManualTime()
  /** Connections that were opened, the latest last: the end of whoever dialled. */
  readonly dialled: MemorySocket[] = []
  private readonly servers = new Map<number, (socket: MemorySocket) => void>()
  /** What the nodes know to do with data. */
  readonly commands: CommandTable<CommandContext>
  private lastClientId = 0

  constructor(commands: readonly CommandSpec[] = FEW_COMMANDS) {
    this.commands = new CommandTable(commands)
  }

  node(port: number, settings?: Readonly<Record<string, string>>): MemoryNode {
    const node = new MemoryNode(this, port, settings)
    this.serve(port, (socket) => new ClientPort(this, node, socket))
    return node
  }

  /** Lets something else answer at a port. */
  serve(port: number, accept: (socket: MemorySocket) => void): void {
    this.servers.set(port, accept)
  }

  nextClientId(): number {
    return ++this.lastClientId
  }

  /** A connection, which opens in the next turn, or is refused where nobody serves the port. */
  dial(from: number, to: number): MemorySocket {
    const [near, far] = MemorySocket.pair(this.time, [from + 10_000 + this.dialled.length, to])
    this.dialled.push(near)
    this.time.soon(() => {
      if (near.isDestroyed) return
      const accept = this.servers.get(to)
      if (accept === undefined) return near.breakOff(`connect ECONNREFUSED 127.0.0.1:${to}`, 'ECONNREFUSED')
      accept(far)
      near.emit('connect')
    })
    return near
  }
}

/** What a node's port does for those that want to be replicas. */
class ClientPort {
  private readonly network: MemoryNetwork
  private readonly node: MemoryNode
  private readonly socket: MemorySocket
  private readonly decoder = new RequestDecoder()
  private readonly reply = new ReplyWriter()
  private readonly context: CommandContext
  private isTaken = false

  constructor(network: MemoryNetwork, node: MemoryNode, socket: MemorySocket) {
    this.network = network
    this.node = node
    this.socket = socket
    const client = { address: `127.0.0.1:${socket.remotePort}`, takeOver: () => this.takeOver() }
    const services = { replication: node.replication, log: (_: string, message: string) => void node.log.push(message) }
    this.context = { client, node: services, reply: this.reply } as unknown as CommandContext
    socket.on('data', (chunk: Buffer) => {
      if (this.isTaken) return
      this.decoder.push(chunk)
      for (let args = this.decoder.next(); args !== undefined; args = this.decoder.next()) {
        this.serve(args)
        if (this.isTaken) return
        socket.write(this.reply.take(), 'latin1')
      }
    })
  }

  private serve(args: readonly string[]): void {
    const name = args[0]!.toLowerCase()
    const password = this.node.config.get('requirepass')
    try {
      if (name === 'ping') this.reply.simple('PONG')
      else if (name === 'auth') {
        if (args.at(-1) !== password)
          throw new ReplyError('WRONGPASS invalid username-password pair or user is disabled.')
        this.reply.ok()
      } else if (name === 'replconf') replconfCommand.run!(this.context, args)
      else if (name === 'psync') psyncCommand.run!(this.context, args)
      else if (name === 'sync') synchronise(this.context, undefined)
      else throw new ReplyError(`ERR unknown command '${name}'`)
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      this.reply.error(error.message)
    }
  }

  private takeOver(): TakenSocket {
    const { network, socket } = this
    this.isTaken = true
    socket.removeAllListeners()
    const pendingInput = this.decoder.takeRest()
    return {
      id: network.nextClientId(),
      name: '',
      userName: 'default',
      connectedAtMs: network.time.nowMs(),
      socket: socket.asSocket,
      ip: '127.0.0.1',
      port: socket.remotePort,
      pendingInput,
    }
  }
}
