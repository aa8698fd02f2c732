import { createServer } from 'node:net'
import type { Message } from '../shared/message.ts'
import { sandboxMessages } from './messages.ts'
import { claimPort, isClaimedHere, type ReleaseClaim } from './port-claims.ts'
import { SandboxRefusal } from './refusal.ts'

/** The cluster bus listens this far above the client port (Redis Cluster specification, "Redis Cluster TCP ports"). */
export const BUS_PORT_OFFSET = 10_000
/** How far above its client port a cluster node listens: for clients and for the bus. */
const WITH_BUS = [0, BUS_PORT_OFFSET]
export const WITHOUT_BUS = [0]
const FIRST_PORT = 7000
/** Above this, bus ports would run into the range from which systems take ports for outgoing connections. */
const LAST_PORT = 22_000

/** Ports held for sandboxes of this thread, including those that no node listens on yet or any more. */
const reserved = new Set<number>()

/** How far above a sandbox's last port further nodes look for theirs before they take any. */
const NEAR = 1000
/** Above this, a port has no bus port. */
const MAX_CLIENT_PORT = 55_535

/** Ports held for one sandbox until `release()`. No other sandbox on this machine takes them, even while no node listens on them. */
export interface PortReservation {
  readonly ports: readonly number[]
  /** Lets all go, or only that client port. */
  release(port?: number): void
}

/**
 * Reserves `count` consecutive client ports whose bus ports are free too.
 * @throws SandboxRefusal PORT_IN_USE naming the port that is taken, or NO_FREE_PORTS
 */
export function reservePorts(
  host: string,
  count: number,
  first?: number,
  offsets: readonly number[] = WITH_BUS,
): Promise<PortReservation> {
  if (first !== undefined) return reserveThese(host, consecutive(first, count), offsets)
  return inTurn(async () => {
    const found = await searchPorts(host, count, offsets, [FIRST_PORT, LAST_PORT])
    if (found !== undefined) return found
    throw new SandboxRefusal(
      'NO_FREE_PORTS',
      sandboxMessages.noFreePorts(count, offsets === WITH_BUS, FIRST_PORT, LAST_PORT, host),
    )
  })
}

/** @throws SandboxRefusal PORT_IN_USE naming the port that is taken */
export function reserveThese(
  host: string,
  ports: readonly number[],
  offsets: readonly number[] = WITH_BUS,
): Promise<PortReservation> {
  return inTurn(async () => {
    const claims = await claimAll(host, ports, offsets, (port) => reserved.has(port))
    if ('port' in claims) throw new SandboxRefusal('PORT_IN_USE', inUse(host, claims))
    return reserve(ports, offsets, claims)
  })
}

/**
 * Keeps the ports that this thread has reserved among these, and their bus ports, from other sandboxes after their release. Only a sandbox of
 * this thread that asks for just these ports gets them. So one sandbox can take the place of another.
 */
export function setAside(host: string, ports: readonly number[]): Promise<ReleaseClaim> {
  return inTurn(async () => {
    const own = ports.flatMap((port) => WITH_BUS.map((offset) => port + offset)).filter(isClaimedHere)
    const claims = await Promise.all(own.map((port) => claimPort(host, port)))
    return () => claims.forEach((release) => release?.())
  })
}

/**
 * Reserves the first free ports above `port`, or any if there are none near it.
 * @throws SandboxRefusal NO_FREE_PORTS
 */
export async function reserveNear(host: string, count: number, port: number): Promise<PortReservation> {
  const near = await inTurn(() =>
    searchPorts(host, count, WITH_BUS, [port + 1, Math.min(port + NEAR, MAX_CLIENT_PORT)]),
  )
  return near ?? reservePorts(host, count)
}

/** Reservations are made one after the other. Two at once would take each other's probes for servers, or choose the same free run. */
let turn: Promise<unknown> = Promise.resolve()

function inTurn<T>(reserveNow: () => Promise<T>): Promise<T> {
  const mine = turn.then(reserveNow)
  turn = mine.catch(() => undefined)
  return mine
}

async function searchPorts(
  host: string,
  count: number,
  offsets: readonly number[],
  [least, most]: readonly [number, number],
): Promise<PortReservation | undefined> {
  for (let start = least; start + count - 1 <= most;) {
    const run = consecutive(start, count)
    // From the last port down: of two processes that try the same run, one then skips all of it instead of taking the other's next port.
    const claims = await claimAll(host, run.toReversed(), offsets, isClaimedHere)
    if (!('port' in claims)) return reserve(run, offsets, claims)
    start = claims.clientPort + 1
  }
  return undefined
}

interface Taken {
  readonly clientPort: number
  readonly port: number
  readonly isClaimed: boolean
}

type Claims = ReadonlyMap<number, ReleaseClaim>

/** Claims all ports or none. A port is only probed once it is claimed, because a probe would keep another sandbox's node from listening. */
async function claimAll(
  host: string,
  run: readonly number[],
  offsets: readonly number[],
  isHeld: (port: number) => boolean,
): Promise<Claims | Taken> {
  const claims = new Map<number, ReleaseClaim>()
  let isComplete = false
  try {
    for (const clientPort of run) {
      for (const port of offsets.map((offset) => clientPort + offset)) {
        const claim = isHeld(port) ? undefined : await claimPort(host, port)
        if (claim !== undefined) claims.set(port, claim)
        if (claim === undefined || !(await isFree(host, port)))
          return { clientPort, port, isClaimed: claim === undefined }
      }
    }
    isComplete = true
    return claims
  } finally {
    if (!isComplete) for (const release of claims.values()) release()
  }
}

function inUse(host: string, { clientPort, port, isClaimed }: Taken): Message {
  const what = port === clientPort ? sandboxMessages.port(port) : sandboxMessages.busPort(port, clientPort)
  return sandboxMessages.portInUse(what, host, isClaimed)
}

/** True if a listener could be opened at that address right now. */
export function isFree(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer()
    probe.once('error', () => resolve(false))
    probe.listen({ host, port, exclusive: true }, () => probe.close(() => resolve(true)))
  })
}

function consecutive(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index)
}

function reserve(ports: readonly number[], offsets: readonly number[], claims: Claims): PortReservation {
  const held = new Set(ports)
  const withBus = (some: Iterable<number>): number[] =>
    [...some].flatMap((port) => offsets.map((offset) => port + offset))
  for (const port of withBus(held)) reserved.add(port)
  return {
    ports,
    release(only) {
      const going = only === undefined ? [...held] : held.has(only) ? [only] : []
      for (const port of withBus(going)) {
        reserved.delete(port)
        claims.get(port)?.()
      }
      for (const port of going) held.delete(port)
    },
  }
}
