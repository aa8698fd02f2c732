import type { Bytes } from '../../../../shared/bytes.ts'
import {
  GREATEST_ID,
  idAfter,
  idBefore,
  idFromText,
  MIN_ID,
  type StreamId,
} from '../../../keyspace/types/stream/stream-id.ts'
import { UINT64_MAX } from '../../../keyspace/wide-integer.ts'
import { ReplyError } from '../../../reply-error.ts'

/** Longer texts are refused, whatever they contain (streamGenericParseIDOrReply). */
const LONGEST_ID_TEXT = 127

/** Parses `ms-seq` or `ms`, which means `ms-0`; undefined for any other text. */
export function parseId(text: Bytes): StreamId | undefined {
  return text.length > LONGEST_ID_TEXT ? undefined : idFromText(text, 0)
}

/** The same. @throws ReplyError for any other text (streamParseStrictIDOrReply) */
export function readId(text: Bytes): StreamId {
  const id = parseId(text)
  if (id === undefined) throw invalidId()
  return id
}

/** Reads an id, or `-` or `+` for the lowest or highest one (streamParseIDOrReply). @throws ReplyError */
export function readIdOrExtreme(text: Bytes): StreamId {
  return extremeOf(text) ?? readId(text)
}

/** Reads the start of a range: `-`, `+`, or an id, which `(` excludes. @throws ReplyError */
export function readRangeStart(text: Bytes): StreamId {
  const isExclusive = text.length > 1 && text.startsWith('(')
  if (!isExclusive) return readIdOrExtreme(text)
  const start = idAfter(readId(text.slice(1)))
  if (start === undefined) throw new ReplyError('ERR invalid start ID for the interval')
  return start
}

/** Reads the end of a range. The same, but `ms` means the last id of that millisecond. @throws ReplyError */
export function readRangeEnd(text: Bytes): StreamId {
  const isExclusive = text.length > 1 && text.startsWith('(')
  if (!isExclusive) return extremeOf(text) ?? readEnd(text)
  const end = idBefore(readEnd(text.slice(1)))
  if (end === undefined) throw new ReplyError('ERR invalid end ID for the interval')
  return end
}

export const invalidId = (): ReplyError => new ReplyError('ERR Invalid stream ID specified as stream command argument')

function readEnd(text: Bytes): StreamId {
  const id = text.length > LONGEST_ID_TEXT ? undefined : idFromText(text, UINT64_MAX)
  if (id === undefined) throw invalidId()
  return id
}

function extremeOf(text: Bytes): StreamId | undefined {
  if (text === '-') return MIN_ID
  return text === '+' ? GREATEST_ID : undefined
}
