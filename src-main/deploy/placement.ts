import { isIPv4 } from 'node:net'
import { asciiTrim } from '../shared/ascii.ts'
import { greatest } from '../shared/extremes.ts'
import { type Blueprint, BUS_OFFSET, DeployRefusal, type SlotRanges } from './blueprint.ts'
import type { ExportWarning } from './export-data.ts'
import { deployMessages } from './messages.ts'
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
  if (hosts.some((host) => !isIPv4(host) || host === '0.0.0.0')) throw new DeployRefusal(deployMessages.badAddresses)
  if (new Set(hosts).size < hosts.length) throw new DeployRefusal(deployMessages.addressTwice)
  if (new Set(hosts.map(isLoopbackIp)).size > 1) throw new DeployRefusal(deployMessages.loopbackForMachines)
  return hosts
}

/** The primaries, then their replicas, on ports in a row. With several machines, no two nodes of a shard share one. @throws DeployRefusal */
export function placeNodes(shards: Blueprint['shards'], hosts: readonly string[], firstPort: number): PlannedNode[] {
  const largestShard = 1 + greatest(shards.map(({ replicaCount }) => replicaCount))
  if (hosts.length > 1 && hosts.length < largestShard)
    throw new DeployRefusal(deployMessages.tooFewMachines(largestShard))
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
  if (nodes.length < hosts.length) throw new DeployRefusal(deployMessages.tooManyMachines(nodes.length))
  const lastPort = 65535 - BUS_OFFSET
  if (nodes.at(-1)!.port > lastPort) throw new DeployRefusal(deployMessages.portTooHigh(lastPort, BUS_OFFSET))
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
