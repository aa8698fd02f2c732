import type { Socket } from 'node:net'

const open = new Set<string>()

/** Remembers a socket as Slotscope's own until it closes. */
export function noteOwnSocket(socket: Socket): void {
  const { localAddress, localPort } = socket
  if (localAddress === undefined || localPort === undefined) return
  const address = localAddress.includes(':') ? `[${localAddress}]:${localPort}` : `${localAddress}:${localPort}`
  open.add(address)
  socket.once('close', () => open.delete(address))
}

/** Whether a server's client with this address (as in CLIENT LIST) is Slotscope itself. */
export function isOwnSocket(address: string): boolean {
  return open.has(address)
}
