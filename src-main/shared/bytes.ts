/**
 * A binary-safe byte string: a JavaScript string in which every character is one byte (0-255). V8 stores such strings with one byte per character,
 * and slices, hashes and compares them faster than Buffers.
 */
export type Bytes = string

/**
 * Copies a short text into storage of its own. In V8, text cut out of a message is a view of the message. So a name that is kept for hours would
 * keep the whole message in memory.
 */
export function detached(text: Bytes): Bytes {
  const codes: number[] = []
  for (let at = 0; at < text.length; at++) codes.push(text.charCodeAt(at))
  return String.fromCharCode(...codes)
}

/** Where `plain` puts the character it reads. The compiler would drop a read whose result is never used. */
const witness = { code: 0 }

/**
 * Returns the same text as one flat string. V8 keeps an appended string as a tree of its parts until somebody reads from it. The garbage collector
 * copies and walks a long-lived tree again and again.
 */
export function plain(text: Bytes): Bytes {
  witness.code = text.charCodeAt(0)
  return text
}

/** The maximum length of a string in V8, a little less than 512 MB. */
export const LONGEST_BYTES = 2 ** 29 - 24

/** The longest value a key can have. It must fit into one string with its key and the other words of a command or reply. */
export const LONGEST_VALUE_BYTES = 2 ** 29 - 2 ** 16

/** The error for data that would exceed the maximum length of one string. */
export const TOO_LONG_TO_HOLD: Bytes = `ERR more than the ${LONGEST_BYTES} bytes that this node can hold as one`

/** V8 throws one error when strings are joined, Node.js another when a buffer becomes a string. */
export function isTooLongToHold(error: unknown): boolean {
  if (error instanceof RangeError) return error.message === 'Invalid string length'
  return error instanceof Error && 'code' in error && error.code === 'ERR_STRING_TOO_LONG'
}
