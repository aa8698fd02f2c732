import { replyBytes } from '../resp/reply-value.ts'
import { parseClusterNodes } from '../client/replies/nodes.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { connectTo, withNode } from './connect.ts'
import { HOST } from './host.ts'
import { countLoneKeys } from './lone-keys.ts'
import { myselfIn, type NodeBeliefs } from './members.ts'
import { sandboxMessages } from './messages.ts'
import { placeOf } from './places.ts'
import { SandboxRefusal } from './refusal.ts'
import type { SandboxNodes } from './sandbox-nodes.ts'

/** A member of the cluster, and what it says of all. */
interface Member {
  readonly connection: NodeConnection
  readonly beliefs: NodeBeliefs
}

/**
 * Ends a node that is no member of the cluster, and deletes its data.
 * @throws SandboxRefusal UNSUPPORTED while members know it, or if it has keys that the cluster lacks
 */
export async function removeNode(nodes: SandboxNodes, port: number): Promise<void> {
  if (nodes.board.at(port).membership === 'member')
    throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.stillMember(port))
  const members = await membersOf(nodes)
  try {
    if (members.length === 0) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.clusterSilent)
    if (members.some(({ beliefs }) => isKnownIn(beliefs, port)))
      throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.stillKnown(port))
    const loneCount = await whileItRuns(nodes, port, (connection) =>
      countLoneKeys(connection, (slot) => members.find(({ beliefs }) => serves(beliefs, slot))?.connection),
    )
    if (loneCount > 0) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.hasOnlyCopies(port, loneCount))
  } finally {
    for (const { connection } of members) connection.close()
  }
  await nodes.host.stop(port)
  nodes.remove(port)
}

/** Removes the nodes that never joined or have left. One that has keys of its own, or can't be asked, keeps its data. */
export async function removeIdleNodes(nodes: SandboxNodes): Promise<void> {
  for (const { port, membership } of nodes.board.list) {
    if (membership === 'member') continue
    await removeNode(nodes, port).catch((failure: unknown) => {
      if (!(failure instanceof SandboxRefusal || failure instanceof ConnectFailure)) throw failure
    })
  }
}

async function membersOf({ board, folder }: SandboxNodes): Promise<Member[]> {
  const running = board.list.filter(({ membership, status }) => membership === 'member' && status === 'running')
  const asked = await Promise.allSettled(
    running.map(async ({ port }): Promise<Member> => {
      const connection = await connectTo(placeOf(folder, port))
      return { connection, beliefs: parseClusterNodes(replyBytes(await connection.send(['CLUSTER', 'NODES'])) ?? '') }
    }),
  )
  return asked.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
}

function isKnownIn(beliefs: NodeBeliefs, port: number): boolean {
  return beliefs.some(({ address }) => address.port === port && address.host === HOST)
}

function serves(beliefs: NodeBeliefs, slot: number): boolean {
  return myselfIn(beliefs)?.slotRanges.some(([first, last]) => first <= slot && slot <= last) === true
}

/** Asks a node. One that has ended is started for it without cluster mode, so that it neither finds the others nor copies from them. */
async function whileItRuns<T>(
  nodes: SandboxNodes,
  port: number,
  ask: (connection: NodeConnection) => Promise<T>,
): Promise<T> {
  const { status } = nodes.board.at(port)
  if (status === 'paused') await nodes.resume(port)
  if (status === 'running' || status === 'paused') return withNode(placeOf(nodes.folder, port), ask)
  await nodes.startAlone(port)
  try {
    return await withNode(placeOf(nodes.folder, port), ask)
  } finally {
    await nodes.host.stop(port)
  }
}
