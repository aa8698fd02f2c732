import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseClusterNodes } from '../client/replies/nodes.ts'
import { memberIds, myselfIn, type NodeBeliefs } from './members.ts'
import { CLUSTER_FILE } from './node-files.ts'
import type { Membership } from './snapshot.ts'

/**
 * How the stopped nodes of a cluster stand to it, by what they have written down. Started together with the others, one that is no member
 * would keep them from agreeing.
 */
export function keptMemberships(
  ports: readonly number[],
  folderOf: (port: number) => string,
): ReadonlyMap<number, Membership> {
  const beliefs = new Map(ports.map((port) => [port, beliefsIn(folderOf(port))]))
  const members = memberIds([...beliefs.values()])
  return new Map(ports.map((port) => [port, members.size === 0 ? 'member' : membershipOf(beliefs.get(port)!, members)]))
}

function membershipOf(beliefs: NodeBeliefs, members: ReadonlySet<string>): Membership {
  if (members.has(myselfIn(beliefs)?.nodeId ?? '')) return 'member'
  return beliefs.length > 1 ? 'left' : 'waiting'
}

/** None if the node never wrote the file. */
function beliefsIn(folder: string): NodeBeliefs {
  try {
    return parseClusterNodes(readFileSync(join(folder, CLUSTER_FILE), 'latin1'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}
