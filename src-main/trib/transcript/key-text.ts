import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { argumentText } from '../../client/commands/command-text.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'

/** A key, or a piece of a value, on one line: readable text as it is, anything else escaped as in redis-cli. */
export function keyText(bytes: Bytes): string {
  const text = textFromBytes(bytes)
  return bytes !== '' && bytesFromText(text) === bytes ? safeLine(text) : argumentText(bytes)
}
