import type { SequenceRow } from './trace-sequence.ts'
import type { Messages } from '../../i18n/en.ts'
import { placeName } from './explain.ts'

/** The sentence that says why a message of a sequence was sent. */
export function explainStep(row: SequenceRow, messages: Messages): string {
  const { say } = messages.traceView
  if (row.kind === 'table') return explainTable(row, messages)
  const place = placeName(row.place)
  if (row.kind === 'asking') return say.asking(place)
  if (row.kind === 'request') return say[row.hop.reason](place)
  return explainReply(row, place, messages)
}

function explainTable(
  { change, isRead, isUsed }: Extract<SequenceRow, { kind: 'table' }>,
  { traceView: { say } }: Messages,
): string {
  if (isRead) return change === undefined ? say.tableRead : say.tableReadChanged(change.slot, placeName(change.after))
  if (change === undefined) return say.tableSame
  return (isUsed ? say.tableChanged : say.tableNoted)(change.slot, placeName(change.after))
}

function explainReply(
  row: Extract<SequenceRow, { kind: 'reply' }>,
  place: string,
  { traceView: { say } }: Messages,
): string {
  const { reply } = row.hop
  const to = row.to === undefined ? '' : placeName(row.to)
  switch (reply.kind) {
    case 'moved':
      if (row.place.isReplica && row.place.letter === row.to?.letter) return say.replicaMoved(place, to)
      return say.movedReply(place, reply.slot, to)
    case 'ask':
      return say.askReply(place, reply.slot, to)
    case 'tryagain':
      return say.tryagainReply(place)
    case 'crossslot':
      return say.crossslotReply(place)
    case 'clusterdown':
      return say.clusterdownReply(place)
    case 'unreachable':
      return row.ended ? say.ended(place) : say.unreachable(place)
    case 'error':
    case 'reply':
      return say[reply.kind](place)
  }
}
