import { joinMessages, type Message } from '../../shared/message.ts'
import { infoOf } from '../import/live/info-of.ts'
import type { FoundNode } from '../join/node-search.ts'
import { repairMessages } from '../messages/repair.ts'
import { stepMessages } from '../messages/step.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import { refuseOlderReplica } from './new-replicas.ts'
import { followersOf } from './rejoin-copies.ts'
import { differentUsers } from './users.ts'
import { missingLogin, missingShardLogin } from './weaker-nodes.ts'

/** One server may answer at several addresses. Two that were started from copies of one volume have one id too. @throws TribRefusal, ConnectFailure */
export async function refuseDuplicateIds(members: readonly FoundNode[]): Promise<void> {
  for (const [nodeId, found] of Map.groupBy(members, ({ myself }) => myself.nodeId)) {
    if (found.length === 1) continue
    const runIds = await Promise.all(
      found.map(async ({ node }) => (await infoOf(node, 'server')).get('run_id') ?? node.name),
    )
    if (new Set(runIds).size > 1)
      throw new TribRefusal('NOT_REPAIRED', [
        repairMessages.duplicateId(nodeId, found.map(({ node }) => node.name).join(', ')),
      ])
  }
}

/** A pod can come back without its ACL file, or with a newer image. @throws TribRefusal, ConnectFailure */
export async function refuseUnfitMembers(members: readonly FoundNode[]): Promise<void> {
  for (const primary of primariesIn(members))
    for (const { node } of followersOf(primary, members)) {
      const lack = await missingLogin(node, primary.node)
      if (lack) throw new TribRefusal('TARGET_REFUSES', [tribMessages.error(lack)])
      if ((await infoOf(node, 'replication')).get('master_link_status') !== 'up')
        await refuseOlderReplica(node, primary.node, stepMessages.orStopIt)
    }
  const lack = await missingShardLogin(primariesIn(members).map(({ node }) => node))
  if (lack) throw new TribRefusal('TARGET_REFUSES', [tribMessages.error(lack)])
}

/** It can also come back with an old ACL file. Users may differ on purpose, so this is no refusal. @throws ConnectFailure */
export async function oldLoginWarnings(members: readonly FoundNode[]): Promise<Message[]> {
  const shards = primariesIn(members).map((primary) =>
    differentUsers(
      primary.node,
      followersOf(primary, members).map(({ node }) => node),
    ),
  )
  const [first, ...others] = primariesIn(members).map(({ node }) => node)
  if (first) shards.push(differentUsers(first, others))
  return (await Promise.all(shards)).flat().map((text) => joinMessages([text, repairMessages.revokeBeforeJoining]))
}

function primariesIn(members: readonly FoundNode[]): FoundNode[] {
  return members.filter(({ myself }) => myself.role === 'primary')
}
