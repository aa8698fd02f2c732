import type { Bytes } from '../engine/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../engine/resp/reply-value.ts'
import { TribRefusal } from './refusal.ts'
import { serverWords } from './server-words.ts'
import type { TribNode } from './trib-node.ts'

/** The code of each library, by the name of the library. */
export type Libraries = ReadonlyMap<Bytes, Bytes>

/** @throws TribRefusal if the node knows functions but refuses to list them */
export async function librariesOf(node: TribNode): Promise<Libraries | { readonly unsupported: string }> {
  const reply = await node.send(['FUNCTION', 'LIST', 'WITHCODE'])
  if (reply.type !== 'error') return new Map((replyItems(reply) ?? []).map((library) => [fieldOf(library, 'library_name'), fieldOf(library, 'library_code')]))
  const unsupported = serverWords(reply.message)
  if (/unknown command/i.test(unsupported)) return { unsupported }
  throw new TribRefusal('COMMAND_FAILED', [`[ERR] Node ${node.name} replied to FUNCTION LIST: ${unsupported}`])
}

function fieldOf(library: RespValue, name: string): Bytes {
  const fields = replyItems(library) ?? []
  return replyBytes(fields[fields.findIndex((field, i) => i % 2 === 0 && replyBytes(field) === name) + 1]) ?? ''
}

/** Names of libraries that the others lack, or have with different code. */
export function notIn(some: Libraries, others: Libraries): Bytes[] {
  return [...some.keys()].filter((name) => others.get(name) !== some.get(name))
}
