import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'

/** The code of each library by its name, from the reply to FUNCTION LIST WITHCODE. */
export function librariesIn(reply: RespValue): Map<Bytes, Bytes> {
  return new Map(
    (replyItems(reply) ?? []).map((library) => [fieldOf(library, 'library_name'), fieldOf(library, 'library_code')]),
  )
}

function fieldOf(library: RespValue, name: string): Bytes {
  const fields = replyItems(library) ?? []
  return replyBytes(fields[fields.findIndex((field, i) => i % 2 === 0 && replyBytes(field) === name) + 1]) ?? ''
}
