import { classifyError, isOutage, isRedirect } from '../client/classify-error.ts'
import type { Bytes } from '../shared/bytes.ts'
import { ReplyDecoder } from '../resp/reply-decoder.ts'
import type { RespValue } from '../resp/reply-value.ts'
import { bytesFromText } from '../shared/text.ts'

/* The proxy keeps replies as bytes. These functions make the few that it writes itself, and read the few that it must understand. */

export type Protocol = 2 | 3

export const OK: Bytes = '+OK\r\n'

export function isError(reply: Bytes): boolean {
  return reply[0] === '-'
}

export function isNoAuth(reply: Bytes): boolean {
  return reply.startsWith('-NOAUTH')
}

/** The text of an error reply, without its `-` and its line end. */
export function messageOf(error: Bytes): Bytes {
  return error.slice(1, -2)
}

/** @param message in bytes. A line break in it would start another reply, so it becomes a space. */
export function errorReply(message: Bytes): Bytes {
  return `-${message.replace(/[\r\n]/g, ' ')}\r\n`
}

/** An error reply that says why a node could not be used. */
export function failureReply({ message }: Error): Bytes {
  return errorReply(`ERR ${bytesFromText(message)}`)
}

export function bulkReply(bytes: Bytes): Bytes {
  return `$${bytes.length}\r\n${bytes}\r\n`
}

export function integerReply(count: number): Bytes {
  return `:${count}\r\n`
}

export function integerOf(reply: Bytes): number {
  return Number(reply.slice(1, -2))
}

/** The content of a bulk string. */
export function bytesOf(bulk: Bytes): Bytes {
  return bulk.slice(bulk.indexOf('\n') + 1, -2)
}

/** @param marker `>` makes it a push message, `~` a set */
export function arrayReply(elements: readonly Bytes[], marker = '*'): Bytes {
  return `${marker}${elements.length}\r\n${elements.join('')}`
}

export function nilReply(protocol: Protocol): Bytes {
  return protocol === 3 ? '_\r\n' : '$-1\r\n'
}

export function decoded(reply: Bytes): RespValue {
  const decoder = new ReplyDecoder()
  decoder.push(Buffer.from(reply, 'latin1'))
  return decoder.next()!
}

export function encoded(value: RespValue, protocol: Protocol): Bytes {
  const all = (items: readonly RespValue[]): Bytes[] => items.map((item) => encoded(item, protocol))
  switch (value.type) {
    case 'simple':
      return `+${value.text}\r\n`
    case 'error':
      return errorReply(value.message)
    case 'integer':
      return `:${value.value}\r\n`
    case 'bulk':
      return bulkReply(value.bytes)
    case 'nil':
      return nilReply(protocol)
    case 'array':
      return arrayReply(all(value.items))
    case 'set':
      return arrayReply(all(value.items), '~')
    case 'push':
      return arrayReply(all(value.items), '>')
    case 'map':
      return `%${value.entries.length}\r\n${all(value.entries.flat()).join('')}`
    case 'double':
      return `,${value.text}\r\n`
    case 'boolean':
      return value.value ? '#t\r\n' : '#f\r\n'
    case 'bignum':
      return `(${value.text}\r\n`
    case 'verbatim':
      return `=${value.bytes.length + 4}\r\n${value.format}:${value.bytes}\r\n`
  }
}

/** A bulk or verbatim string with another text in it. */
export function withText(reply: Bytes, change: (text: Bytes) => Bytes): Bytes {
  const value = decoded(reply)
  return value.type === 'bulk' || value.type === 'verbatim'
    ? encoded({ ...value, bytes: change(value.bytes) }, 2)
    : reply
}

/** An error about where or when a command may run, and not about the command or the user's rights. */
export function isRoutingError(reply: Bytes): boolean {
  const message = isError(reply) ? messageOf(reply) : ''
  return isRedirect(message) || isOutage(message) || classifyError(message) === 'crossslot'
}
