import type { Bytes } from '../shared/bytes.ts'
import { librariesIn } from '../client/replies/libraries.ts'
import type { TribListener } from './event.ts'
import { backupMessages } from './messages/backup.ts'
import { tribMessages } from './messages/trib.ts'
import { TribRefusal } from './refusal.ts'
import { serverWords } from '../client/server-words.ts'
import type { TribNode } from './trib-node.ts'

/** The code of each library, by the name of the library. */
export type Libraries = ReadonlyMap<Bytes, Bytes>

/** @throws TribRefusal if the node knows functions but refuses to list them */
export async function librariesOf(node: TribNode): Promise<Libraries | { readonly unsupported: string }> {
  const listed = await listLibraries(node)
  if (!('refusal' in listed)) return listed
  if (listed.isUnsupported) return { unsupported: listed.refusal }
  throw new TribRefusal('COMMAND_FAILED', [tribMessages.replied(node.name, 'FUNCTION LIST', listed.refusal)])
}

/** The same for those who can go on without them: any refusal is returned. @throws ConnectFailure */
export async function listLibraries(
  node: TribNode,
): Promise<Libraries | { readonly refusal: string; readonly isUnsupported: boolean }> {
  const reply = await node.send(['FUNCTION', 'LIST', 'WITHCODE'])
  if (reply.type === 'error')
    return { refusal: serverWords(reply.message), isUnsupported: /unknown command/i.test(reply.message) }
  return librariesIn(reply)
}

/** What a node has to pass on. If it doesn't say, that is none, with a warning. @throws ConnectFailure */
export async function librariesToCarry(node: TribNode, onEvent: TribListener): Promise<Libraries> {
  const listed = await listLibraries(node)
  if (!('refusal' in listed)) return listed
  if (!listed.isUnsupported)
    onEvent({
      kind: 'warning',
      text: backupMessages.librariesUnknown(node.name, listed.refusal),
    })
  return new Map()
}

/** @returns the server's words if it refuses @throws ConnectFailure */
export async function loadLibrary(
  node: TribNode,
  code: Bytes,
  options: readonly Bytes[] = [],
): Promise<string | undefined> {
  const reply = await node.send(['FUNCTION', 'LOAD', ...options, code])
  return reply.type === 'error' ? serverWords(reply.message) : undefined
}

/** From its first line, such as `#!lua name=mylib`. */
export function libraryNameOf(code: Bytes): Bytes | undefined {
  return /^#![^\n]*?\bname=["']?(\w+)/i.exec(code)?.[1]
}

/** Names of libraries that the others lack, or have with different code. */
export function notIn(some: Libraries, others: Libraries): Bytes[] {
  return [...some.keys()].filter((name) => others.get(name) !== some.get(name))
}

/** The same, for whoever can do without: none at a server that has no functions, and undefined if this user may not list them. @throws ConnectFailure */
export async function librariesIfListed(node: TribNode): Promise<Libraries | undefined> {
  const listed = await listLibraries(node)
  if (!('refusal' in listed)) return listed
  return listed.isUnsupported ? new Map() : undefined
}
