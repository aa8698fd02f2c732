import { isLoopback } from '../shared/address.ts'
import type { LoadedNode } from './cluster-view.ts'
import { listedPoint, type MeetingPoint, newcomersPoint, whoIsMet } from './join/meeting-point.ts'
import { tribMessages } from './messages/trib.ts'
import { settingOf } from './node-settings.ts'
import { TribRefusal } from './refusal.ts'
import type { TribNode } from './trib-node.ts'

/**
 * For each node, the address at which the others reach it.
 * @throws TribRefusal if a node that no other knows was named by a host name without an address
 */
export function meetingPoints(nodes: readonly LoadedNode[]): Promise<MeetingPoint[]> {
  const views = nodes.map(({ lines }) => lines)
  return Promise.all(
    nodes.map(
      async ({ node, myself }) =>
        listedPoint(myself.nodeId, views) ?? newcomersPoint({ ip: await node.ip(), port: node.address.port }, myself),
    ),
  )
}

/**
 * Call this before nodes of several machines are joined. A node that listens only on 127.0.0.1, which is the default in redis.conf, would
 * never be reached by the others.
 * @throws TribRefusal BAD_ARGUMENT
 */
export async function refuseUnreachable(nodes: readonly LoadedNode[]): Promise<void> {
  const points = await meetingPoints(nodes)
  const isMet = whoIsMet(points)
  const elsewhere = nodes.find((_, i) => isMet[i])
  for (const [i, { node }] of nodes.entries()) {
    if (isMet[i]! || !(await listensToItselfOnly(node))) continue
    throw new TribRefusal('BAD_ARGUMENT', [tribMessages.listensLocally(node.name, points[i]!.ip, elsewhere?.node.name)])
  }
}

/** Also false if the server doesn't tell. Then the wait for it to join will show it. */
async function listensToItselfOnly(node: TribNode): Promise<boolean> {
  const hosts = ((await settingOf(node, 'bind')) ?? '').split(' ').filter((host) => host !== '')
  return hosts.length > 0 && hosts.every((host) => isLoopback(host.replace(/^-/, '')))
}
