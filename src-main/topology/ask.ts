import type { NodeConnection } from '../client/node-connection.ts'
import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import { bytesFromText, textFromBytes } from '../shared/text.ts'

/* Commands and replies as text, for the topology's questions. All throw ConnectFailure when no reply comes. */

/** The text of a reply, or the message of an error reply. */
export type TextReply = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly message: string }

export async function askText(connection: NodeConnection, ...args: string[]): Promise<TextReply> {
  const reply = await connection.send(args.map(bytesFromText))
  return reply.type === 'error'
    ? { ok: false, message: textFromBytes(reply.message) }
    : { ok: true, text: textFromBytes(replyBytes(reply) ?? '') }
}

/** A list of texts and of further lists; undefined for an error reply. */
export async function askList(connection: NodeConnection, ...args: string[]): Promise<readonly unknown[] | undefined> {
  const reply = await connection.send(args.map(bytesFromText))
  return reply.type === 'error' ? undefined : (replyItems(reply) ?? []).map(plain)
}

/** The server's mode and role, which HELLO tells every user. */
export async function askHello(connection: NodeConnection): Promise<{ mode?: string; role?: string }> {
  return Object.fromEntries(fieldsOf(await askList(connection, 'HELLO', '2')))
}

/** Reads a flat list: field, value, field, value… */
export function fieldsOf(list: unknown): ReadonlyMap<string, string> {
  const items = Array.isArray(list) ? list.map(String) : []
  const fields = new Map<string, string>()
  for (let i = 0; i + 1 < items.length; i += 2) fields.set(items[i]!, items[i + 1]!)
  return fields
}

function plain(reply: RespValue): unknown {
  return replyItems(reply)?.map(plain) ?? textFromBytes(replyBytes(reply) ?? '')
}
