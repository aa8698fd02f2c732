import { createSocket } from 'node:dgram'
import { createServer } from 'node:net'

/*
 * A claim tells the sandboxes of other processes and threads that a TCP port is spoken for, also while no node listens on it. It is a socket
 * that only one can have. Unlike a lock file it holds for all users, holds only in its own network, and ends with its owner.
 */

/** Lets a claim go. Idempotent. */
export type ReleaseClaim = () => void

/** Opens the socket that stands for a port. @returns how to close it @throws the system's error, EADDRINUSE if somebody else has it */
export type ClaimSocket = (host: string, port: number) => Promise<() => void>

/** Some versions of Node fill a shorter name up with NULs and some don't, so they would not see each other's claims. */
const SOCKET_NAME_BYTES = 107

/** A name in Linux's abstract namespace (unix(7)). */
export const namedSocket: ClaimSocket = (host, port) =>
  new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy()).unref()
    server.on('error', reject)
    server.listen(
      { path: `\0${`slotscope-port-${host}-${port}`.padEnd(SOCKET_NAME_BYTES, '-')}`, exclusive: true },
      () => resolve(() => server.close()),
    )
  })

/** The UDP port of the same number, for systems without such names. */
export const udpSocket: ClaimSocket = (host, port) =>
  new Promise((resolve, reject) => {
    const socket = createSocket('udp4').unref()
    socket.once('error', (failure) => socket.close(() => reject(failure)))
    socket.bind({ address: host, port, exclusive: true }, () => resolve(() => socket.close()))
  })

/** The claims of this thread, which may have the same one several times. */
const claims = new Map<number, { holders: number; readonly close: () => void }>()

export function isClaimedHere(port: number): boolean {
  return claims.has(port)
}

/** Wait for one claim of a port before you make the next. @returns undefined if another process or thread has claimed the port */
export async function claimPort(
  host: string,
  port: number,
  open = process.platform === 'linux' ? namedSocket : udpSocket,
): Promise<ReleaseClaim | undefined> {
  let claim = claims.get(port)
  if (claim === undefined) {
    // Where the system forbids such a socket, a sandbox still starts, on ports that are free right now.
    const close = await open(host, port).catch((failure: NodeJS.ErrnoException) =>
      failure.code === 'EADDRINUSE' ? undefined : () => undefined,
    )
    if (close === undefined) return undefined
    claims.set(port, (claim = { holders: 0, close }))
  }
  claim.holders++
  let isReleased = false
  return () => {
    if (isReleased) return
    isReleased = true
    if (--claim.holders > 0) return
    claims.delete(port)
    claim.close()
  }
}
