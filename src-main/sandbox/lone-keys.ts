import type { Bytes } from '../shared/bytes.ts'
import { keySlot } from '../shared/key-slot.ts'
import { replyBytes } from '../resp/reply-value.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { databaseSizesIn, parseInfoFields } from '../client/replies/info.ts'
import { scanNode } from '../client/scan.ts'
import { sandboxMessages } from './messages.ts'
import { SandboxRefusal } from './refusal.ts'

const SCANNED_AT_ONCE = 1000

/** Finds the node that serves a slot; undefined if none does. */
export type OwnerOf = (slot: number) => NodeConnection | undefined

/**
 * Counts the keys of a node that nobody else has: each of the others was just seen at the node that serves its slot.
 * @throws SandboxRefusal NODE_FAILED if the node doesn't say which keys it has
 */
export async function countLoneKeys(node: NodeConnection, ownerOf: OwnerOf): Promise<number> {
  const databases = await keyCounts(node)
  // Only the first database of a cluster's node can be compared. Valkey 9 may have others.
  let lone = [...databases].reduce((sum, [database, keyCount]) => (database === 0 ? sum : sum + keyCount), 0)
  if ((databases.get(0) ?? 0) === 0) return lone
  const pages = scanNode(
    (args) => node.send(args),
    { count: SCANNED_AT_ONCE },
    () => refuseSilent(node),
  )
  for await (const { keys } of pages) lone += keys.length - (await countSeen(keys, ownerOf))
  return lone
}

/** How many keys each database has. Those without keys are left out. */
async function keyCounts(node: NodeConnection): Promise<Map<number, number>> {
  const reply = await node.send(['INFO', 'keyspace'])
  const text = (reply.type === 'error' ? undefined : replyBytes(reply)) ?? refuseSilent(node)
  return new Map(databaseSizesIn(parseInfoFields(text)).map(({ db, keyCount }) => [db, keyCount]))
}

async function countSeen(keys: readonly Bytes[], ownerOf: OwnerOf): Promise<number> {
  const byOwner = Map.groupBy(keys, (key) => ownerOf(keySlot(key)))
  const counts = await Promise.all(
    [...byOwner].map(async ([owner, own]) => {
      const replies = (await owner?.pipeline(own.map((key) => ['EXISTS', key]))) ?? []
      return replies.filter((reply) => reply.type === 'integer' && reply.value === 1n).length
    }),
  )
  return counts.reduce((sum, count) => sum + count, 0)
}

function refuseSilent({ address }: NodeConnection): never {
  throw new SandboxRefusal('NODE_FAILED', sandboxMessages.keysUnknown(address.port))
}
