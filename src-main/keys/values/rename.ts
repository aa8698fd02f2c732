import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { FOREIGN_DUMP } from '../bulk/key-writer.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'
import { valueMessages } from '../messages/value.ts'
import { type Check, replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { type Clip, clipOf, isWhole, readClipped } from './clipped-read.ts'
import { copyByElements, readThrough } from './copy-by-elements.ts'
import { outlives } from './copy-expiry.ts'
import { readHead } from './key-head.ts'
import { accepted, bytesOf, type Command, KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import { DELETIONS, deletionOf, isBarred } from './rights.ts'
import { requireRoomForCopy } from './room.ts'
import type { EditOutcome, KeyHead } from './value-data.ts'
import { versionOf } from './version.ts'

/** DUMP holds the server up while it runs, so a key that is clearly too large is not even tried. */
const MAX_MEMORY_BYTES = 8 * WHOLE_BYTES
/** A cache is always full. Such a key displaces no more there than any other write. */
const SMALL_KEY_BYTES = 16 * 1024
const TOO_LARGE = valueMessages.tooLargeToRename(WHOLE_BYTES / 1024 / 1024)

/** By how much two readings of one expiry may differ, beyond the time that they took. */
const EXPIRY_SLACK_MS = 50
const MAX_READS = 3
const REPLICA_WAIT_MS = '2000'

/** A key as it was before it was copied. */
interface Original {
  readonly head: KeyHead
  readonly dump: Clip
  /** -1 if it never expires. */
  readonly ttlMs: number
  /** By `performance.now()`, just before `ttlMs` was asked for. */
  readonly askedAtMs: number
  /** The reply to PEXPIRETIME, which servers before 7.0 don't have. */
  readonly expiry: RespValue
  readonly deletion: Command
}

/** Never overwrites a key. @throws ValueRefusal */
export async function rename(line: KeyLine, to: Bytes): Promise<EditOutcome> {
  const { service } = line.cluster
  if (service?.hasUnsafeRename) throw new ValueRefusal(valueMessages.unsafeRename(service.name))
  if (line.cluster.topology.kind === 'cluster' && keySlot(line.key) !== keySlot(to))
    return moveToSlot(line, new KeyLine(line.cluster, to))
  return writeOnce(line, [['RENAMENX', line.key, to]], (reply) => {
    if (reply.type === 'error' && reply.message.startsWith('ERR no such key')) return 'gone'
    return numberOf(accepted(reply)) === 1 ? 'done' : 'exists'
  })
}

/** No command does this. So the key is copied, and deleted only if the copy is there and the key is still the same. */
async function moveToSlot(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { service } = source.cluster
  if (service?.hasOwnDumps) throw new ValueRefusal(valueMessages.noRenameAcrossSlots(service.name))
  const seen = await readOriginal(source)
  if (seen === undefined) return 'gone'
  const there = await readHead(target)
  if (there.type !== 'none') return 'exists'
  if (Math.max(seen.head.memoryBytes ?? 0, seen.dump.bytes.length) > SMALL_KEY_BYTES)
    await requireRoomForCopy(source, there.node, seen.dump.bytes.length)
  const writtenOver = await connectionTo(target)
  const restored = await writeOnce(
    target,
    [['RESTORE', target.key, String(Math.max(0, seen.ttlMs)), seen.dump.bytes]],
    outcomeOfRestore,
  )
  const original = restored === 'refused' && seen.head.type === 'hash' ? await settled(source, seen) : seen
  if (original === undefined) return 'gone'
  const copied = restored === 'refused' ? await copyByElements(source, target, valueMessages.cannotCopy) : restored
  if (copied !== 'done' && copied !== 'lacking') return copied
  const end = await (
    copied === 'done' ? finish(source, target, original, writtenOver) : takeBack(source, target)
  ).catch((error: unknown) => {
    // The user must hear of the copy, whatever has kept the old key from being deleted.
    if (error instanceof ValueRefusal || error instanceof ConnectFailure) return 'both' as const
    throw error
  })
  if (end instanceof ValueRefusal) throw end
  return end
}

/** Also makes sure that the key can be deleted later. @returns undefined if it is gone */
async function readOriginal(source: KeyLine): Promise<Original | undefined> {
  const { key } = source
  const head = await readHead(source)
  if (head.type === 'none') return undefined
  if (Math.max(head.memoryBytes ?? 0, head.length ?? 0) > MAX_MEMORY_BYTES) throw new ValueRefusal(TOO_LARGE)
  const deletion = await deletionOf(source)
  const askedAtMs = performance.now()
  const [expiry, ttl] = await source.ask(['PEXPIRETIME', key], ['PTTL', key])
  const ttlMs = numberOf(accepted(ttl!)) ?? -2
  const dump = clipOf(await readClipped(source, ['DUMP', key], { wanted: 1 }))
  if (dump === undefined || ttlMs === -2 || ttlMs === 0) return undefined
  if (!isWhole(dump)) throw new ValueRefusal(TOO_LARGE)
  return { head, dump, ttlMs, askedAtMs, expiry: expiry!, deletion }
}

/** Each lookup in a hash whose table is being resized moves some fields, and so changes its DUMP. Reading it ends the resizing. */
async function settled(source: KeyLine, before: Original, readCount = 1): Promise<Original | undefined> {
  await readThrough(source)
  const now = await readOriginal(source)
  return now === undefined || now.dump.version === before.dump.version || readCount === MAX_READS
    ? now
    : settled(source, now, readCount + 1)
}

function outcomeOfRestore(reply: RespValue): EditOutcome | 'refused' {
  if (reply.type === 'error' && reply.message.startsWith('BUSYKEY')) return 'exists'
  if (isBarred(reply) || (reply.type === 'error' && FOREIGN_DUMP.test(reply.message))) return 'refused'
  accepted(reply)
  return 'done'
}

/** Looks at the copy, and deletes the original. @returns a refusal if no copy is left */
async function finish(
  source: KeyLine,
  target: KeyLine,
  original: Original,
  writtenOver: NodeConnection,
): Promise<EditOutcome | ValueRefusal> {
  const { head, dump, deletion } = original
  const copy = await readHead(target)
  if (copy.type === 'none')
    return (await readHead(source)).type === 'none' ? 'gone' : new ValueRefusal(valueMessages.copyGone)
  if (copy.type !== head.type || copy.length !== head.length || outlives(copy, original)) return 'both'
  if (!(await isReplicated(target, copy, writtenOver))) return 'both'
  const sameExpiry = await expiryCheck(source, original)
  if (sameExpiry === undefined) return 'both'
  const checks = [sameExpiry, { command: ['DUMP', source.key], version: dump.version, otherwise: 'both' } as const]
  return writeChecked(source, {
    checks,
    writes: [deletion],
    withoutTransaction: () => deleteUnwatched(source, target, original),
  })
}

/** The connection that all edits share to the node that serves the key now. In a moving slot, that may not be the slot's owner. */
async function connectionTo(line: KeyLine): Promise<NodeConnection> {
  const [found] = await line.send([['TYPE', line.key]])
  accepted(found!.reply)
  return line.cluster.sharedTo(found!.at!)
}

/** A failover could otherwise lose the copy after the original is gone. WAIT covers only what was written over its own connection. */
async function isReplicated(target: KeyLine, { node }: KeyHead, writtenOver: NodeConnection): Promise<boolean> {
  if (!target.cluster.nodes.some(({ shard, role }) => shard === node.shard && role === 'replica')) return true
  if ((await connectionTo(target)) !== writtenOver) return false
  const reply = await writtenOver.send(['WAIT', '1', REPLICA_WAIT_MS])
  return isBarred(reply) || (numberOf(reply) ?? 0) > 0
}

/** Deletes a copy that is not good enough, unless the original has gone meanwhile. */
async function takeBack(source: KeyLine, target: KeyLine): Promise<EditOutcome | ValueRefusal> {
  if ((await readHead(source)).type === 'none') return 'both'
  return (await writeOnce(
    target,
    DELETIONS.map((name) => [name, target.key]),
    numberOf,
  )) === 1
    ? new ValueRefusal(valueMessages.streamStateLacking)
    : 'both'
}

/** @returns undefined if the expiry has changed already */
async function expiryCheck(source: KeyLine, { expiry, ttlMs, askedAtMs }: Original): Promise<Check | undefined> {
  if (expiry.type === 'integer') return replyIs(['PEXPIRETIME', source.key], bytesOf(expiry), 'both')
  const asking = ['PTTL', source.key]
  const lasts = replyIs(asking, '-1', 'both')
  if (ttlMs === -1) return lasts
  const passedMs = ttlMs - numberOf(await source.read(asking))!
  return passedMs >= 0 && passedMs <= performance.now() - askedAtMs + EXPIRY_SLACK_MS
    ? { ...lasts, isDenied: true }
    : undefined
}

/** A client may write between the check and the deletion. So the key is read once more as it is deleted, and the copy follows if it differs. */
async function deleteUnwatched(source: KeyLine, target: KeyLine, { dump, deletion }: Original): Promise<EditOutcome> {
  const copy = replyBytes((await target.ask(['DUMP', target.key]))[0])
  const [last, ttl, deleted] = await source.send([['DUMP', source.key], ['PTTL', source.key], deletion])
  if (deleted!.fate === 'lost') return 'unknown'
  accepted(deleted!.reply)
  const bytes = replyBytes(last!.reply)
  if (bytes === dump.bytes) return 'done'
  if (bytes === undefined || copy === undefined) return 'raced'
  const writes = [['RESTORE', target.key, String(Math.max(0, numberOf(ttl!.reply) ?? 0)), bytes, 'REPLACE']]
  return writeChecked(target, {
    checks: [{ command: ['DUMP', target.key], version: versionOf(copy), otherwise: 'raced' }],
    writes,
  }).catch((error: unknown) => {
    if (error instanceof ValueRefusal || error instanceof ConnectFailure) return 'raced'
    throw error
  })
}
