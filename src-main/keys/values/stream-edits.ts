import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { valueMessages } from '../messages/value.ts'
import { doneIfCounted, hasType, replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { listOf, readClipped } from './clipped-read.ts'
import { accepted, type KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import type { EditOutcome, StreamEdit } from './value-data.ts'

/** @throws ValueRefusal, ConnectFailure: nothing was changed then */
export function applyStreamEdit(line: KeyLine, edit: StreamEdit): Promise<EditOutcome> {
  const { key } = line
  const isStream = hasType(key, 'stream')
  if (edit.kind === 'trim') return trim(line, edit)
  const group = bytesFromExact(edit.group)
  switch (edit.kind) {
    case 'acknowledge':
      return writeOnce(line, [['XACK', key, group, edit.id]], doneIfCounted)
    case 'createGroup':
      return writeOnce(line, [['XGROUP', 'CREATE', key, group, edit.id]], outcomeOfGroup)
    case 'moveGroup':
      return writeOnce(line, [['XGROUP', 'SETID', key, group, edit.id]], outcomeOfGroup)
    case 'destroyGroup':
      return destroyGroup(line, group, edit.seenPendingCount)
    case 'removeConsumer': {
      const consumer = bytesFromExact(edit.consumer)
      return writeChecked(line, {
        checks: [isStream, replyIs(['XPENDING', key, group, '-', '+', '1', consumer], undefined, 'changed')],
        writes: [['XGROUP', 'DELCONSUMER', key, group, consumer]],
      })
    }
    case 'claim': {
      const [{ id }, idleMs] = [edit, String(edit.seenIdleMs)]
      return writeChecked(line, {
        // XCLAIM drops a pending entry whose message was deleted.
        checks: [
          isStream,
          replyIs(['XRANGE', key, id, id], id, 'gone'),
          replyIs(['XPENDING', key, group, 'IDLE', idleMs, id, id, '1'], id, 'changed'),
        ],
        writes: [['XCLAIM', key, group, bytesFromExact(edit.consumer), idleMs, id, 'JUSTID']],
      })
    }
  }
}

async function trim(
  line: KeyLine,
  { by, threshold, seenLength }: Extract<StreamEdit, { kind: 'trim' }>,
): Promise<EditOutcome> {
  const { key } = line
  if (by === 'MINID' && listOf(await readClipped(line, ['XRANGE', key, threshold, '+', 'COUNT', '1'])).length === 0)
    throw new ValueRefusal(valueMessages.trimPastEnd)
  const isCounted = by === 'MAXLEN' && seenLength !== undefined && /^\d+$/.test(threshold)
  const leastKept = isCounted
    ? numberOf(await line.read(['XLEN', key]))! - Math.max(0, seenLength - Number(threshold))
    : 0
  const kept = leastKept > Number(threshold) ? String(leastKept) : threshold
  return writeChecked(line, { checks: [hasType(key, 'stream')], writes: [['XTRIM', key, by, kept]] })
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
