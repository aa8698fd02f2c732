import { MemoryNetwork } from '../../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../../unit/engine/replication/in-memory/memory-node.ts'

export interface Pair {
  readonly network: MemoryNetwork
  readonly primary: MemoryNode
  readonly replica: MemoryNode
}

/** A primary on port 7000 with two keys, and a replica on port 7001 that has them. */
export function pairInSync(
  settings: {
    readonly primary?: Readonly<Record<string, string>>
    readonly replica?: Readonly<Record<string, string>>
  } = {},
): Pair {
  const network = new MemoryNetwork()
  const primary = network.node(7000, settings.primary)
  const replica = network.node(7001, settings.replica)
  primary.run('SET', 'first', '1')
  primary.runIn(1, ['SET', 'elsewhere', '2'])
  follow(replica, primary)
  return { network, primary, replica }
}

/** Makes a node a replica, and lets it have all there is. */
export function follow(replica: MemoryNode, primary: MemoryNode): void {
  replica.replication.becomeReplicaOf('127.0.0.1', primary.port)
  replica.network.time.settle()
}

/** The log with names for what differs from run to run. */
export function readable(log: readonly string[], names: Readonly<Record<string, string>>): string[] {
  return log.map((line) => Object.entries(names).reduce((text, [name, value]) => text.replaceAll(value, name), line))
}
