import { isIPv4 } from 'node:net'
import { asciiTrim } from '../shared/ascii.ts'
import { greatest } from '../shared/extremes.ts'
import { type Blueprint, BUS_OFFSET, DeployRefusal, type SlotRanges } from './blueprint.ts'
import type { ExportWarning } from './export-data.ts'
import { warnIf } from './warnings.ts'

export interface PlannedNode {
  readonly index: number
  readonly host: string
  readonly port: number
  readonly busPort: number
  readonly slotRanges: SlotRanges
  /** For a replica: the index of its primary. */
  readonly primaryIndex: number | undefined
}

export function isLoopbackIp(host: string): boolean {
  return host.startsWith('127.')
}

/** The addresses in a list that the user typed. @throws DeployRefusal */
export function hostsOf(typed: string): string[] {
  const hosts = asciiTrim(typed).split(/[ \t,，]+/)
  if (hosts.some((host) => !isIPv4(host) || host === '0.0.0.0'))
    throw new DeployRefusal(
      'The address must be one IPv4 address for each machine, such as 192.168.1.20 or 10.0.0.1,10.0.0.2,10.0.0.3.',
    )
  if (new Set(hosts).size < hosts.length) throw new DeployRefusal('An address is given twice.')
  if (new Set(hosts.map(isLoopbackIp)).size > 1)
    throw new DeployRefusal('Other machines cannot reach a loopback address. Give an address of each machine.')
  return hosts
}

/** The primaries, then their replicas, on ports in a row. With several machines, no two nodes of a shard share one. @throws DeployRefusal */
export function placeNodes(shards: Blueprint['shards'], hosts: readonly string[], firstPort: number): PlannedNode[] {
  const largestShard = 1 + greatest(shards.map(({ replicaCount }) => replicaCount))
  if (hosts.length > 1 && hosts.length < largestShard)
    throw new DeployRefusal(`A shard has ${largestShard} nodes, so keeping them apart takes ${largestShard} machines.`)
  const nodes: PlannedNode[] = []
  const loads = new Map(hosts.map((host) => [host, 0]))
  const add = (candidates: readonly string[], slotRanges: SlotRanges, primaryIndex: number | undefined): string => {
    const host = candidates.toSorted((a, b) => loads.get(a)! - loads.get(b)!)[0] ?? hosts[0]!
    const port = firstPort + nodes.length
    loads.set(host, loads.get(host)! + 1)
    nodes.push({ index: nodes.length, host, port, busPort: port + BUS_OFFSET, slotRanges, primaryIndex })
    return host
  }
  for (const { slotRanges } of shards) add(hosts, slotRanges, undefined)
  shards.forEach(({ replicaCount }, primaryIndex) => {
    const at = hosts.indexOf(nodes[primaryIndex]!.host)
    const others = new Set([...hosts.slice(at + 1), ...hosts.slice(0, at)])
    for (let count = 0; count < replicaCount; count++) others.delete(add([...others], [], primaryIndex))
  })
  if (nodes.length < hosts.length) throw new DeployRefusal(`There are more machines than the ${nodes.length} nodes.`)
  const lastPort = 65535 - BUS_OFFSET
  if (nodes.at(-1)!.port > lastPort)
    throw new DeployRefusal(
      `Ports must stay at or below ${lastPort}, because each node's bus takes the port ${BUS_OFFSET} above.`,
    )
  return nodes
}

/** What the loss of one machine would do. */
export function placementWarnings(nodes: readonly PlannedNode[], hosts: readonly string[]): ExportWarning[] {
  if (hosts.length === 1) return warnIf(true, 'one-machine')
  const primaries = nodes.filter(({ primaryIndex }) => primaryIndex === undefined)
  const crowded = hosts.find((host) => 2 * primaries.filter((node) => node.host === host).length >= primaries.length)
  return warnIf(crowded !== undefined && primaries.length >= 3, 'no-majority', crowded)
}

/** A node's `host:port`, as a word of the shell. */
export type AddressOf = (node: PlannedNode) => string
