import { isIP } from 'node:net'
import { isLoopback } from '../../shared/address.ts'
import { isThisMachine } from '../../shared/system/this-machine.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'

/** Where the other nodes reach a node, as CLUSTER MEET takes it. */
export interface MeetingPoint {
  readonly ip: string
  readonly port: number
  readonly busPort: number
}

/** How far the bus port is above the client port, unless it was configured. */
const BUS_PORT_OFFSET = 10_000

/** Where the other nodes know a node to be, according to their views of the cluster; undefined if none of them knows it. */
export function listedPoint(nodeId: string, views: readonly (readonly ClusterNodeLine[])[]): MeetingPoint | undefined {
  const lines = views
    .flat()
    .filter((line) => line.nodeId === nodeId && !['myself', 'handshake', 'noaddr'].some((flag) => line.flags.has(flag)))
  return beyondLoopback(lines.flatMap(pointOf))
}

/** Where to reach a node that no other node knows yet: at the address its user gave or, if that is 127.0.0.1, at the one it reports itself. */
export function newcomersPoint(found: Pick<MeetingPoint, 'ip' | 'port'>, myself: ClusterNodeLine): MeetingPoint {
  const busPort =
    myself.busPort === myself.address.port + BUS_PORT_OFFSET ? found.port + BUS_PORT_OFFSET : myself.busPort
  return beyondLoopback([{ ...found, busPort }, ...pointOf(myself)])!
}

/**
 * Which of the nodes the others can be told to meet. To a node on another machine, 127.0.0.1 is itself. So a node that is known only by
 * that address has to meet the others, and they see where it connects from.
 */
export function whoIsMet(
  points: readonly MeetingPoint[],
  isHere: (host: string) => boolean = isThisMachine,
): boolean[] {
  const isOneMachine = points.every(({ ip }) => isHere(ip))
  return points.map(({ ip }) => isOneMachine || !isLoopback(ip))
}

/** Servers before 4.0 don't accept a bus port, and always use the default one. */
export function meetCommand({ ip, port, busPort }: MeetingPoint): string[] {
  return ['CLUSTER', 'MEET', ip, String(port), ...(busPort === port + BUS_PORT_OFFSET ? [] : [String(busPort)])]
}

/** The first address that is not loopback, else the first. */
function beyondLoopback(points: readonly MeetingPoint[]): MeetingPoint | undefined {
  return points.find(({ ip }) => !isLoopback(ip)) ?? points[0]
}

/** Empty for a node that doesn't know its own address yet. */
function pointOf({ address, busPort }: ClusterNodeLine): MeetingPoint[] {
  return isIP(address.host) === 0 ? [] : [{ ip: address.host, port: address.port, busPort }]
}
