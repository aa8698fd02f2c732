import { createServer, type Server, type Socket } from 'node:net'
import type { AddressInfo } from 'node:net'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { commandIn } from '../../../tools/support/command-in.ts'

/** A server that gives the answers a test wants, as they go over the wire, to commands in RESP arrays. */
export class ScriptedServer {
  private readonly server: Server
  private readonly sockets = new Set<Socket>()

  private constructor(server: Server) {
    this.server = server
  }

  static async start(answer: (command: readonly string[]) => string): Promise<ScriptedServer> {
    const server = createServer()
    const scripted = new ScriptedServer(server)
    server.on('connection', (socket) => {
      scripted.sockets.add(socket)
      let pending = ''
      socket.setEncoding('latin1').on('data', (text: string) => {
        pending += text
        for (let match = commandIn(pending); match !== undefined; match = commandIn(pending)) {
          pending = pending.slice(match.length)
          socket.write(answer(match.command), 'latin1')
        }
      })
      socket.on('error', () => undefined) // The test has closed its side.
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    return scripted
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  connect(): Promise<TribNode> {
    return TribNode.connect({ host: '127.0.0.1', port: this.port }, {})
  }

  stop(): void {
    for (const socket of this.sockets) socket.destroy()
    this.server.close()
  }
}
