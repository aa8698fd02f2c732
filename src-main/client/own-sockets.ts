import type { Socket } from 'node:net'
import { displayAddress, type NodeAddress } from '../shared/address.ts'

/** The system gives one local port to several sockets if they lead to different servers, so each name has both ends. */
const open = new Set<string>()

/** Remembers a socket as Slotscope's own until it closes: for the server as it was named, and for its IP address. */
export function noteOwnSocket(socket: Socket, server: NodeAddress): void {
  const { localAddress, localPort, remoteAddress = server.host } = socket
  if (localAddress === undefined || localPort === undefined) return
  const client = displayAddress({ host: localAddress, port: localPort })
  const names = [nameOf(client, server), nameOf(client, { host: remoteAddress, port: server.port })]
  for (const name of names) open.add(name)
  socket.once('close', () => names.forEach((name) => open.delete(name)))
}

/** Whether a server's client with this address (as in CLIENT LIST) is Slotscope itself. */
export function isOwnSocket(client: string, server: NodeAddress): boolean {
  return open.has(nameOf(client, server))
}

function nameOf(client: string, server: NodeAddress): string {
  return `${client} ${displayAddress(server)}`
}
