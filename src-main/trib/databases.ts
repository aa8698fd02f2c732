import { infoFields } from '../client/replies/info.ts'
import { replyBytes } from '../resp/reply-value.ts'
import type { Message } from '../shared/message.ts'
import type { Copy } from '../topology/replication/sync-loss.ts'
import { infoOf } from './import/live/info-of.ts'
import { importMessages } from './messages/import.ts'
import { moveMessages } from './messages/move.ts'
import { TribRefusal } from './refusal.ts'
import type { TribNode } from './trib-node.ts'

/** One database of a node, and how many keys it has. */
export interface DatabaseSize {
  readonly database: number
  readonly keyCount: number
}

/**
 * Every database of a node that has keys, in order. A cluster of Valkey 9 may have several (cluster-databases), and COUNTKEYSINSLOT,
 * GETKEYSINSLOT, SCAN, DBSIZE and MIGRATE see only the selected one.
 * @throws TribRefusal if the node doesn't say how many keys it has; ConnectFailure
 */
export async function databaseSizes(node: TribNode): Promise<DatabaseSize[]> {
  const keyspace = await node.send(['INFO', 'keyspace'])
  if (keyspace.type === 'error') return probedSizes(node)
  const sizes: DatabaseSize[] = []
  for (const [field, value] of infoFields(keyspace)) {
    const database = /^db(\d+)$/.exec(field)?.[1]
    const keyCount = /^keys=(\d+)/.exec(value)?.[1]
    if (database !== undefined && keyCount !== undefined && keyCount !== '0')
      sizes.push({ database: Number(database), keyCount: Number(keyCount) })
  }
  return sizes.sort((a, b) => a.database - b.database)
}

/** Number of keys in all databases of a node. @throws TribRefusal, ConnectFailure */
export async function keyCountOf(node: TribNode): Promise<number> {
  return (await databaseSizes(node)).reduce((sum, { keyCount }) => sum + keyCount, 0)
}

/** @throws TribRefusal, ConnectFailure */
export async function copyOf(node: TribNode): Promise<Copy> {
  return { info: await infoOf(node, 'default'), keyCount: await keyCountOf(node) }
}

/**
 * The node itself, and the same node again for each other database that has keys. Only Valkey 9 with `cluster-databases` has other
 * databases; for all other servers this costs nothing.
 * @throws TribRefusal, ConnectFailure
 */
export async function inEachDatabase(node: TribNode): Promise<TribNode[]> {
  if (!(await node.hasManyDatabases())) return [node]
  const others = (await databaseSizes(node)).filter(({ database }) => database !== node.database)
  for (const { database } of others)
    if ((await node.accessTo(database)) === 'forbidden')
      throw unseenDatabase(node, moveMessages.hasKeysInDatabase(database))
  return [node, ...(await Promise.all(others.map(({ database }) => node.inDatabase(database))))]
}

/**
 * Keys can only go to a database of the same number.
 * @throws TribRefusal if the target lacks a database in which the source has keys, or forbids it
 */
export async function refuseMissingDatabases(source: TribNode, target: TribNode): Promise<void> {
  for (const { database } of await inEachDatabase(source)) {
    if (database === 0 || (await canFillDatabase(target, database))) continue
    throw new TribRefusal('MOVE_FAILED', [moveMessages.targetLacksDatabase(source.name, database, target.name)])
  }
}

/** False if the node has no such database. @throws TribRefusal if this user may not select it; ConnectFailure */
export async function canFillDatabase(node: TribNode, database: number): Promise<boolean> {
  const access = await node.accessTo(database)
  if (access === 'forbidden') throw unseenDatabase(node, moveMessages.getsKeysInDatabase(database))
  return access === 'allowed'
}

/** For users who may not run INFO: asks one database after the other, until the server has no more. */
async function probedSizes(node: TribNode): Promise<DatabaseSize[]> {
  const sizes: DatabaseSize[] = []
  for (let database = 0; ; database++) {
    const access = database === 0 ? 'allowed' : await node.accessTo(database)
    if (access === 'forbidden' && (await node.hasManyDatabases()))
      throw unseenDatabase(node, moveMessages.mayHaveKeysInDatabase(database))
    if (access !== 'allowed') return sizes
    const reply = await (await node.inDatabase(database)).send(['DBSIZE'])
    if (reply.type === 'error')
      throw new TribRefusal('COMMAND_FAILED', [moveMessages.sizeUnknown(node.name, reply.message)])
    const keyCount = Number(replyBytes(reply))
    if (keyCount > 0) sizes.push({ database, keyCount })
  }
}

/** A node deletes the keys of a slot that it gives away in all its databases, also in those that we can't see. */
function unseenDatabase(node: TribNode, what: Message): TribRefusal {
  return new TribRefusal('NO_AUTH', [moveMessages.databaseForbidden(node.name, what)])
}

/**
 * For work that only reads: makes do with the selected database if this user can neither select others nor ask whether they have keys.
 * @returns a warning if it does
 * @throws ConnectFailure
 */
export async function limitToVisibleDatabase(node: TribNode): Promise<Message | undefined> {
  if (
    !(await node.hasManyDatabases()) ||
    (await node.accessTo(1)) !== 'forbidden' ||
    (await node.send(['INFO', 'keyspace'])).type !== 'error'
  )
    return undefined
  node.assumeOneDatabase()
  return moveMessages.databasesLeftOut(node.name)
}

/** An import writes to database 0, which must not surprise a user who has chosen another. @throws TribRefusal */
export function refuseImportInto(database: number): void {
  if (database !== 0) throw new TribRefusal('BAD_ARGUMENT', [importMessages.onlyDatabaseZero(database)])
}
