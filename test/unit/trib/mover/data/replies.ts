import type { Bytes } from '../../../../../src-main/shared/bytes.ts'

/* Replies as they go over the wire. */

export const OK = '+OK\r\n'

export function failed(message: Bytes): Bytes {
  return `-${message.replace(/[\r\n]/g, ' ')}\r\n`
}

export function integer(value: number): Bytes {
  return `:${value}\r\n`
}

export function bulk(text: Bytes): Bytes {
  return `$${text.length}\r\n${text}\r\n`
}

export function array(items: readonly (Bytes | readonly Bytes[])[]): Bytes {
  return `*${items.length}\r\n${items.map((item) => (typeof item === 'string' ? bulk(item) : array(item))).join('')}`
}
