import { lookup } from 'node:dns/promises'
import { connect, type OnReadOpts, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { failureOfError } from '../connect-failure.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { AppError } from '../../shared/error.ts'
import { clientMessages } from '../messages.ts'
import { firstToAnswer } from './first-to-answer.ts'

/** An open connection to a node: a TCP or TLS socket, or a channel of an SSH connection. */
export interface NodeStream extends Duplex {
  setNoDelay(on?: boolean): unknown
  setKeepAlive(on?: boolean, initialDelayMs?: number): unknown
  setTimeout(timeoutMs: number, listener?: () => void): unknown
}

/** For streams that run over a TCP connection of this process: its socket. */
const tcpSockets = new WeakMap<NodeStream, Socket>()

/** @param layer such as TLS */
export function noteLayer<T extends NodeStream>(layer: T, beneath: NodeStream): T {
  const socket = tcpSockets.get(beneath)
  if (socket !== undefined) tcpSockets.set(layer, socket)
  return layer
}

/** Sockets whose other end is a proxy, and not the node. */
const proxied = new WeakSet<Socket>()

export function noteProxied(socket: Socket): Socket {
  proxied.add(socket)
  return socket
}

/** Undefined through a tunnel, a proxy or a Unix socket. */
export function remoteIpOf(stream: NodeStream): string | undefined {
  const socket = tcpSockets.get(stream)
  return socket === undefined || proxied.has(socket) ? undefined : socket.remoteAddress
}

/** Closes with a reset where it can. After an ordinary close, the system goes on resending what the other side has not received. */
export function abort(stream: NodeStream): void {
  const socket = tcpSockets.get(stream)
  // Node cannot reset a socket that it has begun to shut down.
  if (socket !== undefined && !socket.destroyed && !stream.destroyed && !stream.writableEnded) socket.resetAndDestroy()
  stream.destroy()
}

/** Connects over TCP, or to a Unix socket if the host is a path. @throws ConnectFailure also after `timeoutMs` */
export async function openTcp(address: NodeAddress, timeoutMs: number, onread?: OnReadOpts): Promise<Socket> {
  const { host, port } = address
  if (host.startsWith('/')) return opened(connect({ path: host }), 'connect', address, timeoutMs)
  const late = new AbortController()
  const timer = setTimeout(() => late.abort(timedOut()), timeoutMs)
  try {
    const socket = await firstToAnswer(await addressesOf(host, late.signal), port, late.signal, onread)
    socket.setNoDelay(true)
    tcpSockets.set(socket, socket)
    return socket
  } catch (error) {
    throw failureOfError(error, address)
  } finally {
    clearTimeout(timer)
  }
}

async function addressesOf(host: string, signal: AbortSignal): Promise<string[]> {
  const isLate = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
  const found = await Promise.race([lookup(host, { all: true }), isLate])
  return found.map(({ address }) => address)
}

function timedOut(): Error {
  return Object.assign(new AppError(clientMessages.timedOut), { code: 'ETIMEDOUT' })
}

/** Waits for a socket's `event`. Destroys the socket if it fails or takes longer than `timeoutMs`. @throws ConnectFailure */
export function opened<T extends Socket>(
  socket: T,
  event: 'connect' | 'secureConnect',
  address: NodeAddress,
  timeoutMs: number,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => socket.destroy(timedOut()), timeoutMs)
    const onError = (error: Error): void => {
      clearTimeout(timer)
      socket.destroy()
      reject(failureOfError(error, address))
    }
    const onClose = (): void =>
      onError(Object.assign(new AppError(clientMessages.closedByServer), { code: 'ECONNRESET' }))
    socket.once('error', onError)
    socket.once('close', onClose)
    socket.once(event, () => {
      clearTimeout(timer)
      socket.off('error', onError)
      socket.off('close', onClose)
      // An error before the caller listens must not end the process. The caller will find the stream destroyed.
      socket.on('error', () => undefined)
      resolve(socket)
    })
  })
}
