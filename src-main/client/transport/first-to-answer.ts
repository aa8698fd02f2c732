import { connect, type OnReadOpts, type Socket } from 'node:net'

/** How long an address may take before the next one is tried in parallel (RFC 8305, 5). */
const HEAD_START_MS = 250

/**
 * Connects to the first address of a host name that answers. Starting the next attempt does not cancel the earlier ones. Node's own
 * `autoSelectFamily` does cancel them, after 250 ms, so on a slow network only the last address gets a real chance.
 * @throws the error of the first failed attempt when all addresses have failed
 */
export function firstToAnswer(
  hosts: readonly string[],
  port: number,
  signal: AbortSignal,
  onread?: OnReadOpts,
): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const open = new Set<Socket>()
    const waiting = [...hosts]
    let firstError: Error | undefined
    let headStart: NodeJS.Timeout | undefined
    const settle = (winner?: Socket): void => {
      clearTimeout(headStart)
      signal.removeEventListener('abort', onAbort)
      for (const socket of open) if (socket !== winner) socket.destroy()
    }
    const onAbort = (): void => {
      settle()
      reject(signal.reason)
    }
    const tryNext = (): void => {
      clearTimeout(headStart)
      const host = waiting.shift()
      if (host === undefined) return
      const socket = connect({ host, port, onread })
      open.add(socket)
      socket.once('connect', () => {
        socket.off('error', onError)
        // An error before the caller listens must not end the process. The caller will find the socket destroyed.
        socket.on('error', () => undefined)
        settle(socket)
        resolve(socket)
      })
      const onError = (error: Error): void => {
        firstError ??= error
        open.delete(socket)
        if (waiting.length > 0) return tryNext()
        if (open.size > 0) return
        settle()
        reject(firstError)
      }
      socket.once('error', onError)
      if (waiting.length > 0) headStart = setTimeout(tryNext, HEAD_START_MS)
    }
    signal.addEventListener('abort', onAbort)
    tryNext()
  })
}
