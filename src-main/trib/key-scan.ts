import { infoFields } from '../client/replies/info.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import type { Send } from '../client/node-connection.ts'
import { FittingCount, scanNode } from '../client/scan.ts'
import { tribMessages } from './messages/trib.ts'
import { commandFailed, LONG_TIMEOUT_MS } from './mover/slot-commands.ts'
import { TribRefusal } from './refusal.ts'
import type { TribNode } from './trib-node.ts'

const SCAN_KEYS = 500
const RECENT_KEYS = 200_000

/**
 * The keys of the selected database, in batches. A key may come twice if clients touch it meanwhile.
 * @throws TribRefusal if the server refuses, or hides some of its keys from this user; ConnectFailure
 */
export async function* scanKeys(node: TribNode): AsyncGenerator<readonly Bytes[]> {
  const before = await census(node)
  let namedCount = 0
  for await (const keys of listedKeys(node)) {
    namedCount += keys.length
    yield keys
  }
  refuseHidden(node, namedCount, before, await census(node))
}

/** The same without the check of their number, which fails at a replica that still counts expired keys. */
export async function* listedKeys(node: TribNode, type?: Bytes): AsyncGenerator<readonly Bytes[]> {
  const refuse = (reply: RespValue): never => {
    throw commandFailed(node, 'SCAN', reply)
  }
  const send: Send = (args) => node.send(args, LONG_TIMEOUT_MS)
  const count = await FittingCount.upTo(SCAN_KEYS, send)
  for await (const { keys } of scanNode(send, { count, type }, refuse)) yield keys
}

/** SCAN names keys again when a table shrinks, and only those near its cursor. So it is enough to remember the last ones. */
export class RecentKeys {
  private newer = new Set<Bytes>()
  private older = new Set<Bytes>()

  /** Those that it has not been shown lately. */
  unseen(keys: readonly Bytes[]): Bytes[] {
    if (this.newer.size >= RECENT_KEYS) [this.older, this.newer] = [this.newer, new Set()]
    const unseen = [...new Set(keys)].filter((key) => !this.newer.has(key) && !this.older.has(key))
    for (const key of unseen) this.newer.add(key)
    return unseen
  }
}

interface Census {
  /** Undefined if the user may not ask. */
  readonly keyCount: number | undefined
  /** Writes that the server has counted since it last saved; undefined if it doesn't say. */
  readonly changeCount: number | undefined
}

async function census(node: TribNode): Promise<Census> {
  const [persistence, size] = await node.sendAll([['INFO', 'persistence'], ['DBSIZE']])
  const changes = infoFields(persistence).get('rdb_changes_since_last_save')
  return {
    keyCount: size?.type === 'integer' ? Number(size.value) : undefined,
    changeCount: changes === undefined ? undefined : Number(changes),
  }
}

/**
 * Refuses when SCAN has left out keys. SCAN doesn't say that it hides keys from a user, but DBSIZE counts them. Keys that came or went
 * during the scan may be missing, but no more of them than the server has counted changes. If it doesn't report changes, or has saved
 * meanwhile, we can't tell.
 */
function refuseHidden(node: TribNode, namedCount: number, before: Census, after: Census): void {
  if (
    before.keyCount === undefined ||
    after.keyCount === undefined ||
    before.changeCount === undefined ||
    after.changeCount === undefined
  )
    return
  const missingCount = Math.min(before.keyCount, after.keyCount) - namedCount
  const changeCount = after.changeCount - before.changeCount
  if (changeCount < 0 || missingCount <= changeCount) return
  throw new TribRefusal('COMMAND_FAILED', [tribMessages.keysHiddenFromUser(node.name, after.keyCount, namedCount)])
}
