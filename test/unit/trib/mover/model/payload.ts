/** RDB's version and a checksum that nobody looks at here. */
const FOOTER = '\x06\0'.padEnd(10, '\0')
/** A string's type, and a length of four bytes that is not looked at either. */
const HEADER = '\0\x80'.padEnd(6, '\0')

/** A string as DUMP gives it. */
export function payloadOf(text: string): string {
  return HEADER + text + FOOTER
}

/** The string in a payload of DUMP, whichever form its length has. */
export function textOf(payload: string): string {
  const form = payload.charCodeAt(1)
  return payload.slice(form < 64 ? 2 : form < 128 ? 3 : 6, -FOOTER.length)
}
