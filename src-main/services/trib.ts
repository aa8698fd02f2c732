import type { TribReport } from '../contract/model.ts'
import { movedNodes } from '../topology/moved-nodes.ts'
import { checkCluster } from '../trib/api.ts'
import { linesOf } from '../trib/transcript/lines.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { refusing } from './refusals.ts'

/** Calls about managing a cluster. */
export function tribCalls(connections: Connections): CallTable<'trib.check'> {
  return {
    'trib.check': async ({ connectionId }) => {
      const lines: string[] = []
      const { findings } = await refusing(
        checkCluster({
          ...connections.get(connectionId).access,
          onEvent: (event) => void lines.push(...linesOf(event)),
        }),
      )
      return {
        lines,
        findings: findings.map(({ code, sentence, details }) => ({ code, sentence, details })),
        ...(await lookForLost(connectionId, connections)),
      }
    },
  }
}

/** Nodes in trouble may now run at other addresses. Only addresses that the user has named are asked, on this or another connection. */
async function lookForLost(
  connectionId: string,
  connections: Connections,
): Promise<Pick<TribReport, 'moved' | 'astray'>> {
  const nodes = connections.get(connectionId).watch.topology?.nodes ?? []
  const lost = nodes.filter(({ health }) => health === 'fail' || health === 'pfail' || health === 'unreachable')
  if (lost.length === 0) return { moved: [], astray: [] }
  const members = lost.map(({ nodeId, host, port, ip }) => ({ nodeId, address: { host, port }, ip }))
  const moved = movedNodes(members, await connections.whereabouts())
  const found = new Set(moved.map(({ nodeId }) => nodeId))
  return { moved, astray: members.filter(({ nodeId }) => !found.has(nodeId)).map(({ address }) => address) }
}
