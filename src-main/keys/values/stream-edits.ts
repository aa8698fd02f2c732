import type { RespValue } from '../../resp/reply-value.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { doneIfCounted, hasType, replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { accepted, type KeyLine } from './key-line.ts'
import type { EditOutcome, StreamEdit } from './value-data.ts'

/** @throws ValueRefusal, ConnectFailure: nothing was changed then */
export function applyStreamEdit(line: KeyLine, edit: StreamEdit): Promise<EditOutcome> {
  const { key } = line
  const isStream = hasType(key, 'stream')
  if (edit.kind === 'trim')
    return writeChecked(line, { checks: [isStream], writes: [['XTRIM', key, edit.by, edit.threshold]] })
  const group = bytesFromExact(edit.group)
  switch (edit.kind) {
    case 'acknowledge':
      return writeOnce(line, [['XACK', key, group, edit.id]], doneIfCounted)
    case 'createGroup':
      return writeOnce(line, [['XGROUP', 'CREATE', key, group, edit.id]], outcomeOfGroup)
    case 'moveGroup':
      return writeOnce(line, [['XGROUP', 'SETID', key, group, edit.id]], outcomeOfGroup)
    case 'destroyGroup':
      return writeOnce(line, [['XGROUP', 'DESTROY', key, group]], doneIfCounted)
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

function outcomeOfGroup(reply: RespValue): EditOutcome {
  if (reply.type === 'error' && reply.message.startsWith('BUSYGROUP')) return 'exists'
  if (reply.type === 'error' && /^NOGROUP|requires the key to exist/.test(reply.message)) return 'gone'
  accepted(reply)
  return 'done'
}
