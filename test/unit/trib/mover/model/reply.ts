/** What a server answers: text is a bulk string, and a line that begins with + or - in an object is a status or an error. */
export type Reply = string | number | null | readonly Reply[] | { readonly line: string }

/** The connection ends before the answer comes, or no answer comes at all. */
export const LOST = Symbol('lost')
export const SILENCE = Symbol('silence')
export type Answer = Reply | typeof LOST | typeof SILENCE

export const OK: Reply = { line: '+OK' }

export function failed(message: string): Reply {
  return { line: `-${message}` }
}

export function isError(reply: Reply): reply is { readonly line: string } {
  return typeof reply === 'object' && reply !== null && 'line' in reply && reply.line.startsWith('-')
}

/** As it goes over the wire. */
export function encodeReply(reply: Reply): string {
  if (reply === null) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if ('line' in reply) return `${reply.line}\r\n`
  return `*${reply.length}\r\n${reply.map(encodeReply).join('')}`
}
