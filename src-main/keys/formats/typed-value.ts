import { isUtf8 } from 'node:buffer'
import { gzipSync } from 'node:zlib'
import { asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { AppError } from '../../shared/error.ts'
import { splitInlineArguments, unknownEscapeIn } from '../../shared/quoting/inline.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { valueMessages } from '../messages/value.ts'
import type { TypedValue } from './format-data.ts'
import { indented, inOneLine, jsonProblem } from './json-layout.ts'
import { EDITED } from './limits.ts'

/** What a text field would change, or what is rewritten on the way to the page because it can't be seen. Persian and emoji need the two joiners. */
const FRAGILE = /(?![\t\n]|\u200c|\u200d)[\p{Cc}\p{Cf}\u2028\u2029\u2065\u{e0000}-\u{e007f}]/u
const BOM = '\ufeff'

export function fitsTextField(text: string): boolean {
  return Buffer.byteLength(text) <= EDITED.bytes && hasFewLines(text)
}

function hasFewLines(text: string): boolean {
  return text.split('\n', EDITED.lines + 1).length <= EDITED.lines
}

/** @returns undefined if a text field can't hold these bytes as plain text */
export function typedText(bytes: Buffer): TypedValue | undefined {
  if (!isUtf8(bytes)) return undefined
  const whole = bytes.toString('utf8')
  const hasBom = whole.startsWith(BOM)
  const isCrlf = whole.includes('\r\n') && !/(?<!\r)\n/.test(whole)
  const body = hasBom ? whole.slice(1) : whole
  const text = isCrlf ? body.replaceAll('\r\n', '\n') : body
  return FRAGILE.test(text) ? undefined : { text, as: 'text', hasBom, isCrlf }
}

/** @param typed must hold valid JSON that is not too deep */
export function typedJson(typed: TypedValue): TypedValue {
  const oneLine = (['compact', 'spaced'] as const).find((style) => inOneLine(typed.text, style) === typed.text)
  const text = oneLine === undefined ? typed.text : indented(typed.text)
  // If indents make it too long for a text field, it is edited as it is stored.
  return hasFewLines(text) && text.length <= 2 * EDITED.bytes
    ? { ...typed, as: 'json', oneLine, text }
    : { ...typed, as: 'json' }
}

/** @throws Error if the text is not what it claims to be */
export function bytesFromTyped(typed: TypedValue): Bytes {
  const bytes = contentOf(typed)
  return typed.isGzip === true ? gzipSync(Buffer.from(bytes, 'latin1')).toString('latin1') : bytes
}

function contentOf({ text, as, hasBom, isCrlf, oneLine }: TypedValue): Bytes {
  if (as === 'exact') return bytesFromQuoted(text)
  const problem = as === 'json' ? jsonProblem(text) : undefined
  if (problem !== undefined) throw new AppError(valueMessages.notJson(problem))
  const laidOut = as === 'json' && oneLine !== undefined ? inOneLine(text, oneLine) : text
  return bytesFromText((hasBom === true ? BOM : '') + (isCrlf === true ? laidOut.replace(/\r?\n/g, '\r\n') : laidOut))
}

/** Unlike a key's name, this is never taken literally: a forgotten quote would store the escapes themselves. */
function bytesFromQuoted(text: string): Bytes {
  const line = asciiTrim(bytesFromText(text))
  const words = line.startsWith('"') && !line.includes('\0') ? splitInlineArguments(line) : undefined
  if (words?.length !== 1) throw new AppError(valueMessages.badExactBytes)
  const escape = unknownEscapeIn(line)
  if (escape !== undefined) throw new AppError(valueMessages.unknownEscape(textFromBytes(escape)))
  return words[0]!
}
