import type { NodeAddress } from '../shared/address.ts'

/** How many ports to try on either side of the seed's port, for each missing node. */
const PORTS_PER_NODE = 2
const MAX_NEIGHBOURS = 64

/**
 * Addresses where nodes behind a port forward are likely to answer, likeliest first. All are on the seed's host: the ports the nodes
 * announce (published one to one), those ports shifted by the seed's own offset, and the ports around the seed's
 * (nodes that all announce 6379, forwarded to consecutive ports).
 */
export function neighbourAddresses(
  seed: NodeAddress,
  seedAnnounced: NodeAddress | undefined,
  missing: readonly NodeAddress[],
): NodeAddress[] {
  const offset = seed.port - (seedAnnounced?.port ?? seed.port)
  const reach = Math.min(MAX_NEIGHBOURS, Math.max(6, missing.length * PORTS_PER_NODE))
  const around = Array.from({ length: reach }, (_, i) => [seed.port + i + 1, seed.port - i - 1]).flat()
  const ports = new Set([...missing.map(({ port }) => port), ...missing.map(({ port }) => port + offset), ...around])
  return [...ports].filter((port) => port >= 1 && port <= 65535).map((port) => ({ host: seed.host, port }))
}
