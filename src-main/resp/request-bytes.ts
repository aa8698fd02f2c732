import type { Bytes } from '../shared/bytes.ts'

/** A command as a RESP array of bulk strings, as clients and replication streams send it. */
export function requestBytes(args: readonly Bytes[]): Bytes {
  let out = `*${args.length}\r\n`
  for (const arg of args) out += `$${arg.length}\r\n${arg}\r\n`
  return out
}
