import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import { type Credentials, credentialsOf } from '../client/credentials.ts'

/** The login that AUTH or HELLO … AUTH asks for; undefined for other commands. */
export function loginOf(args: readonly Bytes[]): Credentials | undefined {
  const name = asciiLower(args[0])
  if (name === 'auth') return credentialsOf(args)
  if (name !== 'hello') return undefined
  const at = asciiLower(args[2]) === 'setname' ? 4 : 2
  return asciiLower(args[at]) === 'auth' ? credentialsOf(args.slice(at, at + 3)) : undefined
}

/** The protocol that HELLO asks for; undefined for other commands. */
export function protocolOf([name, version]: readonly Bytes[]): 2 | 3 | undefined {
  if (asciiLower(name) !== 'hello') return undefined
  return version === '2' ? 2 : version === '3' ? 3 : undefined
}

/** Whether the command was carried out: not refused, and not just queued. */
export function hasRun(reply: RespValue): boolean {
  return reply.type !== 'error' && !(reply.type === 'simple' && reply.text === 'QUEUED')
}
