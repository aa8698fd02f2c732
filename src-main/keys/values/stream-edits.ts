import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { isAfter } from '../bulk/read-stream.ts'
import { valueMessages } from '../messages/value.ts'
import { doneIfCounted, hasType, replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { listOf, readClipped } from './clipped-read.ts'
import { accepted, type KeyLine, lacksScripts, numberOf, ValueRefusal } from './key-line.ts'
import { readGroups } from './stream-groups.ts'
import type { EditOutcome, StreamEdit } from './value-data.ts'

/** ARGV: the number of entries to keep, and the most to delete. Gives 0 if the stream is gone. */
const TRIM_SCRIPT = `if redis.call('TYPE', KEYS[1]).ok ~= 'stream' then return 0 end
redis.call('XTRIM', KEYS[1], 'MAXLEN', math.max(tonumber(ARGV[1]), redis.call('XLEN', KEYS[1]) - tonumber(ARGV[2])))
return 1`

/** @throws ValueRefusal, ConnectFailure: nothing was changed then */
export function applyStreamEdit(line: KeyLine, edit: StreamEdit): Promise<EditOutcome> {
  const { key } = line
  const isStream = hasType(key, 'stream')
  if (edit.kind === 'trim') return trim(line, edit)
  const group = bytesFromExact(edit.group)
  switch (edit.kind) {
    case 'acknowledge':
      return acknowledge(line, group, edit)
    case 'createGroup':
      return refusePastEnd(line, edit.id, '0-0').then(() =>
        writeOnce(line, [['XGROUP', 'CREATE', key, group, edit.id]], outcomeOfGroup),
      )
    case 'moveGroup':
      return moveGroup(line, edit)
    case 'destroyGroup':
      return destroyGroup(line, group, edit.seenPendingCount)
    case 'removeConsumer': {
      const consumer = bytesFromExact(edit.consumer)
      return writeChecked(line, {
        checks: [isStream, replyIs(['XPENDING', key, group, '-', '+', '1', consumer], undefined, 'changed')],
        writes: [['XGROUP', 'DELCONSUMER', key, group, consumer]],
      })
    }
    case 'claim':
      return claim(line, group, edit)
  }
}

/** Another consumer may have claimed the entry, and be at work on it. */
function acknowledge(
  line: KeyLine,
  group: Bytes,
  { id, seenConsumer }: Extract<StreamEdit, { kind: 'acknowledge' }>,
): Promise<EditOutcome> {
  const writes = [['XACK', line.key, group, id]]
  if (seenConsumer === undefined) return writeOnce(line, writes, doneIfCounted)
  const isStillTheirs = replyIs(['XPENDING', line.key, group, id, id, '1', ...ownerFilter(seenConsumer)], id, 'changed')
  return writeChecked(line, { checks: [hasType(line.key, 'stream'), isStillTheirs], writes })
}

/** The last argument of XPENDING. An entry that XNACK has released has no consumer. */
function ownerFilter(seenConsumer = ''): Bytes[] {
  const consumer = bytesFromExact(seenConsumer)
  return consumer === '' ? [] : [consumer]
}

async function claim(
  line: KeyLine,
  group: Bytes,
  { id, consumer, seenIdleMs, seenConsumer }: Extract<StreamEdit, { kind: 'claim' }>,
): Promise<EditOutcome> {
  const [{ key }, idleMs] = [line, String(seenIdleMs)]
  const outcome = await writeChecked(line, {
    // XCLAIM drops a pending entry whose message was deleted.
    checks: [
      hasType(key, 'stream'),
      replyIs(['XRANGE', key, id, id], id, 'gone'),
      replyIs(['XPENDING', key, group, 'IDLE', idleMs, id, id, '1', ...ownerFilter(seenConsumer)], id, 'changed'),
    ],
    writes: [['XCLAIM', key, group, bytesFromExact(consumer), idleMs, id, 'JUSTID']],
  })
  if (outcome !== 'gone') return outcome
  const [pending] = await line.ask(['XPENDING', key, group, id, id, '1'])
  if (replyItems(pending)?.length === 1) throw new ValueRefusal(valueMessages.claimedIsDeleted)
  return outcome
}

async function trim(
  line: KeyLine,
  { by, threshold, seenLength }: Extract<StreamEdit, { kind: 'trim' }>,
): Promise<EditOutcome> {
  const { key } = line
  if (by === 'MINID' && (await isPastEnd(line, threshold))) throw new ValueRefusal(valueMessages.trimPastEnd)
  if (by === 'MAXLEN' && seenLength !== undefined)
    return trimCounted(line, threshold, Math.max(0, seenLength - Number(threshold)))
  return writeChecked(line, { checks: [hasType(key, 'stream')], writes: [['XTRIM', key, by, threshold]] })
}

/** Entries may arrive at any moment, so the length is read where the stream is trimmed. */
async function trimCounted(line: KeyLine, keptCount: string, mostCount: number): Promise<EditOutcome> {
  const { key } = line
  const isStream = hasType(key, 'stream')
  if (mostCount === 0) return writeChecked(line, { checks: [isStream], writes: [] })
  const [sent] = await line.send([['EVAL', TRIM_SCRIPT, '1', key, keptCount, String(mostCount)]])
  if (sent!.fate === 'lost') return 'unknown'
  if (!lacksScripts(sent!.reply)) return doneIfCounted(sent!.reply)
  const length = numberOf(await line.read(['XLEN', key]))!
  return writeChecked(line, {
    checks: [isStream, replyIs(['XLEN', key], String(length), 'changed')],
    writes: [['XTRIM', key, 'MAXLEN', String(Math.max(Number(keptCount), length - mostCount))]],
  })
}

/** Consumers move the ID all the time. That matters only if a step forward has become one back, or the other way round. */
async function moveGroup(
  line: KeyLine,
  { group, id, seenId }: Extract<StreamEdit, { kind: 'moveGroup' }>,
): Promise<EditOutcome> {
  const current = (await readGroups(line)).groups.find(({ name }) => name === group)
  if (current === undefined) return 'gone'
  const wanted = wholeId(id)
  if (id !== '$' && isAfter(seenId, wanted) !== isAfter(current.lastDeliveredId, wanted)) return 'changed'
  await refusePastEnd(line, id, current.lastDeliveredId)
  return writeOnce(line, [['XGROUP', 'SETID', line.key, bytesFromExact(group), id]], outcomeOfGroup)
}

/** The group would also skip entries that are yet to come. @param harmlessId it and earlier ones are always taken */
async function refusePastEnd(line: KeyLine, id: string, harmlessId: string): Promise<void> {
  if (id !== '$' && isAfter(wholeId(id), harmlessId) && (await isPastEnd(line, id)))
    throw new ValueRefusal(valueMessages.groupPastEnd)
}

async function isPastEnd(line: KeyLine, id: string): Promise<boolean> {
  return listOf(await readClipped(line, ['XRANGE', line.key, id, '+', 'COUNT', '1'])).length === 0
}

function wholeId(id: string): string {
  return id.includes('-') ? id : `${id}-0`
}

async function destroyGroup(line: KeyLine, group: Bytes, seenPendingCount: number): Promise<EditOutcome> {
  const [summary] = await line.ask(['XPENDING', line.key, group])
  if (outcomeOfGroup(summary!) === 'gone') return 'gone'
  if (numberOf(replyItems(summary)?.[0])! > seenPendingCount) return 'changed'
  return writeOnce(line, [['XGROUP', 'DESTROY', line.key, group]], doneIfCounted)
}

function outcomeOfGroup(reply: RespValue): EditOutcome {
  if (reply.type === 'error' && reply.message.startsWith('BUSYGROUP')) return 'exists'
  if (reply.type === 'error' && /^NOGROUP|requires the key to exist/.test(reply.message)) return 'gone'
  accepted(reply)
  return 'done'
}
