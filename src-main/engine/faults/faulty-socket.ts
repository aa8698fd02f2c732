import type { Socket } from 'node:net'
import { closeLanes, type Lanes } from './faulty-network.ts'
import type { Pause } from './pause.ts'

/*
 * These replace methods of the socket itself. A stream in front of it would lack the addresses and events that replication and sentinels
 * use, and would copy every byte even when nothing is wrong.
 */

type Writing = (chunk: Buffer | string, ...rest: unknown[]) => boolean

/** Lets what the socket receives wait for the node's pause, and before that for its lane. */
export function holdInput(socket: Socket, pause: Pause, lanes?: Lanes): void {
  const push = socket.push.bind(socket)
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null) closeLanes(lanes)
    const lane = chunk === null ? undefined : lanes?.inward
    if (!pause.isOn && lane?.isClear !== false) return push(chunk)
    const arrive = (): void => pause.after(() => void (socket.destroyed || push(chunk)))
    if (lane === undefined) arrive()
    else lane.send(chunk!.length, arrive)
    // After false, the socket reads no more until something has arrived.
    return !pause.isOn && lane?.isFull === false
  }
}

/** Sends what is written to the socket, and its end, through a lane. */
export function holdOutput(socket: Socket, lanes: Lanes): void {
  const { outward } = lanes
  const write = socket.write.bind(socket) as Writing
  const end = socket.end.bind(socket) as (...args: unknown[]) => Socket
  const heldWrite: Writing = (chunk, ...rest) => {
    if (outward.isClear) return write(chunk, ...rest)
    // The writer may use its buffer again.
    const copy = typeof chunk === 'string' ? chunk : Buffer.from(chunk)
    outward.send(copy.length, () => write(copy, ...rest))
    return true
  }
  socket.write = heldWrite as Socket['write']
  socket.end = (...args: unknown[]): Socket => {
    if (socket.readableEnded) return end(...args)
    outward.send(0, () => end(...args))
    return socket
  }
  socket.once('close', () => closeLanes(lanes))
}
