import type { Bytes } from '../shared/bytes.ts'

/** By the length of a short argument: all between it and what comes before. Each piece of a joined string is an object until it is written. */
const SEPARATORS = Array.from({ length: 256 }, (_, length) => ['\r\n$', length, '\r\n'].join(''))

/** A command as a RESP array of bulk strings, as clients and replication streams send it. */
export function requestBytes(args: readonly Bytes[]): Bytes {
  let out = `*${args.length}`
  for (const arg of args) out += (SEPARATORS[arg.length] ?? `\r\n$${arg.length}\r\n`) + arg
  return `${out}\r\n`
}

/** Stands for the key in a command that has further words after it. No byte string has this character. */
export const KEY = '\u0100'

/** The key takes the place of `KEY`, or else comes last. */
export function withKey(words: readonly Bytes[], key: Bytes): Bytes[] {
  return words.includes(KEY) ? words.with(words.indexOf(KEY), key) : [...words, key]
}

/** For each key, each of these commands `withKey`. Many times faster than `requestBytes` for each. */
export function keyRequestBytes(commands: readonly (readonly Bytes[])[], keys: readonly Bytes[]): Buffer {
  // What stands before the first key's length, between the keys, and after the last.
  const parts = commands
    .map((words) => requestBytes(withKey(words, KEY)))
    .join('')
    .split(`1\r\n${KEY}\r\n`)
    .map((part) => Buffer.from(part, 'latin1'))
  let sizeBytes = keys.length * Buffer.concat(parts).length
  for (const { length } of keys) sizeBytes += commands.length * (String(length).length + length + 4)
  const bytes = Buffer.allocUnsafe(sizeBytes)
  let at = 0
  for (const key of keys) {
    for (let number = 0; number < parts.length; number++) {
      const part = parts[number]!
      for (let index = 0; index < part.length; index++) bytes[at++] = part[index]!
      if (number < commands.length) at = putLine(bytes, putLine(bytes, at, String(key.length)), key)
    }
  }
  return bytes
}

/** @returns where it ends */
function putLine(bytes: Buffer, start: number, text: Bytes): number {
  const end = start + text.length
  for (let at = start; at < end; at++) bytes[at] = text.charCodeAt(at - start)
  bytes[end] = 13
  bytes[end + 1] = 10
  return end + 2
}
