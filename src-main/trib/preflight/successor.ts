import { replyBytes } from '../../engine/resp/reply-value.ts'
import { parseInfoFields } from '../../explorer/cluster-nodes-text.ts'
import { keyCountOf } from '../databases.ts'
import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { RESYNC_ADVICE, skippedCommands } from '../replica-link.ts'
import { serverFacts } from '../server-facts.ts'
import { bytesText } from '../transcript/lines.ts'
import type { TribNode } from '../trib-node.ts'
import { roomAt } from './room.ts'

/** No command makes a key with fewer bytes of the replication stream than this. */
const LEAST_BYTES_PER_KEY = 7
/** Without offsets to compare, a replica may lack this share of the keys because it lags. */
const LAGGING_SHARE = 0.01
const LOOKS = 3

/**
 * Why a replica that is connected and has synced may still lack data. It skips a command that it can't run, and stays connected.
 * @returns undefined if nothing speaks against it
 * @throws TribRefusal, ConnectFailure
 */
export async function divergenceOf(replica: TribNode, primary: TribNode, onEvent: TribListener): Promise<TribRefusal | undefined> {
  let lackingCount = Infinity
  for (let look = 0; look < LOOKS && lackingCount > 0; look++) lackingCount = Math.min(lackingCount, await lackingKeys(replica, primary))
  if (lackingCount > 0) return new TribRefusal('NOT_SYNCED', [`[ERR] Replica ${replica.name} lacks at least ${lackingCount} key(s) of its master, although it is connected.`, `      ${RESYNC_ADVICE}`])
  const sentence = await skippedCommands(replica)
  if (sentence === undefined) return undefined
  // It counts since its start, so a full sync may have made up for them. That is likely only if it can run all that its primary can.
  const [own, theirs] = await Promise.all([serverFacts(replica), serverFacts(primary)])
  if (own.release === theirs.release) return void onEvent({ kind: 'warning', text: sentence })
  return new TribRefusal('NOT_SYNCED', [`[ERR] ${sentence}`, `      ${RESYNC_ADVICE}`])
}

/** How many more keys the primary has than the writes between the two can explain. */
async function lackingKeys(replica: TribNode, primary: TribNode): Promise<number> {
  const [theirs, own] = [await positionOf(primary), await positionOf(replica)]
  if (theirs !== undefined && own !== undefined) return theirs.keyCount - own.keyCount - Math.ceil(Math.abs(theirs.offset - own.offset) / LEAST_BYTES_PER_KEY)
  const [before, ownCount, after] = [await keyCountOf(primary), await keyCountOf(replica), await keyCountOf(primary)]
  return Math.floor(Math.min(before, after) * (1 - LAGGING_SHARE)) - ownCount
}

/** One INFO tells both of the same moment. */
async function positionOf(node: TribNode): Promise<{ readonly offset: number; readonly keyCount: number } | undefined> {
  const info = parseInfoFields(replyBytes(await node.send(['INFO'])) ?? '')
  const offset = info.get('slave_repl_offset') ?? info.get('master_repl_offset')
  const keyCount = [...info].reduce((sum, [field, value]) => sum + (/^db\d+$/.test(field) ? Number(/^keys=(\d+)/.exec(value)?.[1] ?? 0) : 0), 0)
  return offset === undefined ? undefined : { offset: Number(offset), keyCount }
}

/**
 * A replica ignores its `maxmemory` until it takes over. A limit as high as its primary's changes nothing for the shard.
 * @returns undefined if it has room
 * @throws ConnectFailure
 */
export async function lackOfRoom(replica: TribNode, primary: TribNode | undefined): Promise<TribRefusal | undefined> {
  const [own, theirs] = await Promise.all([roomAt(replica), primary && roomAt(primary)])
  if (own === undefined || own.freeBytes > 0 || (theirs !== undefined && own.limitBytes >= theirs.limitBytes && own.evicts === theirs.evicts)) return undefined
  const effect = own.evicts ? `evict keys (${own.policy})` : 'refuse writes'
  return new TribRefusal('TARGET_REFUSES', [
    `[ERR] Replica ${replica.name} holds more than its maxmemory of ${bytesText(own.limitBytes)}. As a master it would ${effect}.`,
    `      Raise its maxmemory${own.evicts ? ', or allow that with --allow-eviction' : ''}.`,
  ])
}
