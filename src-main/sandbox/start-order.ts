import { isSentinelFolder, primaryIn } from './node-files.ts'

/**
 * In which order nodes start, so that each finds the one it copies from and sentinels find them all. Otherwise they would look again only
 * after a second or more. Nodes of one group start at once; those of a cluster are all in the first.
 */
export function startOrder(ports: readonly number[], folderOf: (port: number) => string): number[][] {
  const groups = new Map<number, number[]>()
  for (const port of ports) {
    const depth = isSentinelFolder(folderOf(port)) ? Infinity : depthOf(port, ports, folderOf)
    groups.set(depth, [...(groups.get(depth) ?? []), port])
  }
  return [...groups].sort(([a], [b]) => a - b).map(([, group]) => group)
}

/** How many nodes of the sandbox stand above this one. Nodes that copy from each other in a circle end the count. */
function depthOf(port: number, ports: readonly number[], folderOf: (port: number) => string): number {
  const above = new Set([port])
  for (let at = port; ;) {
    const primary = primaryIn(folderOf(at))
    if (primary === undefined || above.has(primary.port) || !ports.includes(primary.port)) return above.size - 1
    above.add((at = primary.port))
  }
}
