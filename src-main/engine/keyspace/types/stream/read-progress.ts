import { subtractInt64, addUint64, type WideInteger } from '../../wide-integer.ts'
import type { StreamValue } from '../stream-value.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import { compareIds, isZeroId, type StreamId } from './stream-id.ts'

/** Records that a group was given an entry after its last one. Also updates the number of entries read, if that can be known. */
export function advanceGroup(stream: StreamValue, group: ConsumerGroup, id: StreamId): void {
  const hasMissedNone = compareIds(group.lastId, stream.firstId) >= 0 && !hasDeletionFrom(stream, group.lastId)
  if (group.entriesRead !== undefined && hasMissedNone) group.entriesRead = addUint64(group.entriesRead, 1)
  else if (stream.entriesAdded !== 0) group.entriesRead = entriesAddedUpTo(stream, id)
  group.lastId = id
}

/** How many entries of the stream the group has not been given yet; undefined if deletions make that impossible to know (streamReplyWithCGLag). */
export function lagOf(stream: StreamValue, group: ConsumerGroup): WideInteger | undefined {
  const { length, firstId, maxDeletedId } = stream
  if (stream.entriesAdded === 0 || length === 0) return 0
  if (compareIds(group.lastId, firstId) < 0 && compareIds(maxDeletedId, firstId) < 0) return length
  const isExact = group.entriesRead !== undefined && !hasDeletionFrom(stream, group.lastId)
  const read = isExact ? group.entriesRead : entriesAddedUpTo(stream, group.lastId)
  return read === undefined ? undefined : subtractInt64(stream.entriesAdded, read)
}

/**
 * How many entries were ever added up to an id; undefined if entries in between were deleted or the id is after the last one
 * (streamEstimateDistanceFromFirstEverEntry).
 */
export function entriesAddedUpTo(stream: StreamValue, id: StreamId): WideInteger | undefined {
  const { length, firstId, lastId, maxDeletedId, entriesAdded } = stream
  if (entriesAdded === 0) return 0
  const toLast = compareIds(id, lastId)
  if (length === 0 && toLast <= 0) return entriesAdded
  if (!isZeroId(id) && compareIds(id, maxDeletedId) < 0) return undefined
  if (toLast === 0) return entriesAdded
  if (toLast > 0) return undefined
  if (!isZeroId(maxDeletedId) && compareIds(maxDeletedId, firstId) >= 0) return undefined
  const toFirst = compareIds(id, firstId)
  if (toFirst > 0) return undefined
  return subtractInt64(entriesAdded, toFirst === 0 ? length - 1 : length)
}

/** Whether XDEL has removed an entry at or after an id, judged by the highest id removed (streamRangeHasTombstones). */
function hasDeletionFrom({ length, maxDeletedId }: StreamValue, start: StreamId): boolean {
  if (length === 0 || isZeroId(maxDeletedId)) return false
  return compareIds(start, maxDeletedId) <= 0
}
