import { isBlank } from '../ascii.ts'
import type { Bytes } from '../bytes.ts'

const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['b', '\b'],
  ['a', '\x07'],
])
/** Matches up to a quote or the end of a word. A form feed or vertical tab doesn't end a word, although both are skipped before one. */
const PLAIN = /[^ \n\r\t"']*/y
/** Matches up to the closing double quote or an escape. */
const UNESCAPED = /[^"\\]*/y
/** The group has the character of an unknown escape, in UTF-8. */
const ESCAPE = /\\(?:x[0-9a-fA-F]{2}|[nrtba"'\\]|([^][\x80-\xbf]{0,3}))/g

/**
 * Splits a line into arguments, like redis-cli and the inline protocol (sdssplitargs). Double quotes allow the escapes \n \r \t \b \a
 * \xHH, single quotes only \'. A closing quote must be followed by a space. A zero byte ends the line.
 * @returns undefined if the quotes are unbalanced.
 */
export function splitInlineArguments(text: Bytes): Bytes[] | undefined {
  return splitWords(text, (argument) => argument)
}

/** For each argument of such a line, what stands before its opening quote: all of it if it has none. */
export function unquotedParts(text: Bytes): Bytes[] | undefined {
  return splitWords(text, (_, start) => run(PLAIN, text, start))
}

/** The first escape of such a line that would only lose its backslash, so that `\0` is read as a digit. */
export function unknownEscapeIn(text: Bytes): Bytes | undefined {
  const quotedParts = splitWords(text, (_, start, end) => text.slice(start + run(PLAIN, text, start).length, end)) ?? []
  for (const quoted of quotedParts.filter((part) => part.startsWith('"')))
    for (const [escape, unknown] of quoted.matchAll(ESCAPE)) if (unknown !== undefined) return escape
  return undefined
}

function splitWords(text: Bytes, take: (argument: Bytes, start: number, end: number) => Bytes): Bytes[] | undefined {
  const end = text.indexOf('\0')
  const line = end === -1 ? text : text.slice(0, end)
  const args: Bytes[] = []
  let at = 0
  for (;;) {
    while (at < line.length && isBlank(line[at])) at++
    if (at >= line.length) return args
    const read = readArgument(line, at)
    if (read === undefined) return undefined
    args.push(take(read.argument, at, read.end))
    at = read.end
  }
}

function readArgument(line: Bytes, start: number): { argument: Bytes; end: number } | undefined {
  let argument = ''
  let at = start
  for (;;) {
    const plain = run(PLAIN, line, at)
    argument += plain
    at += plain.length
    const quote = line[at]
    if (quote !== '"' && quote !== "'") return { argument, end: at }
    const quoted = quote === '"' ? readDoubleQuoted(line, at + 1) : readSingleQuoted(line, at + 1)
    if (quoted === undefined) return undefined
    const after = line[quoted.end]
    if (after !== undefined && !isBlank(after)) return undefined
    return { argument: argument + quoted.text, end: quoted.end }
  }
}

/** What a sticky pattern matches at `at`. Reads long plain parts in one step. */
function run(pattern: RegExp, line: Bytes, at: number): Bytes {
  pattern.lastIndex = at
  return pattern.exec(line)![0]
}

function readDoubleQuoted(line: Bytes, start: number): { text: Bytes; end: number } | undefined {
  let text = ''
  for (let at = start; at < line.length; at++) {
    const unescaped = run(UNESCAPED, line, at)
    text += unescaped
    at += unescaped.length
    if (line[at] === '"') return { text, end: at + 1 }
    if (at + 1 >= line.length) return undefined
    const hex = /^x([0-9a-fA-F]{2})/.exec(line.slice(at + 1, at + 4))
    if (hex) {
      text += String.fromCharCode(parseInt(hex[1]!, 16))
      at += 3
    } else {
      at++
      text += ESCAPES.get(line[at]!) ?? line[at]!
    }
  }
  return undefined
}

function readSingleQuoted(line: Bytes, start: number): { text: Bytes; end: number } | undefined {
  let text = ''
  for (let at = start; at < line.length; at++) {
    if (line[at] === "'") return { text, end: at + 1 }
    if (line[at] === '\\' && line[at + 1] === "'") at++
    text += line[at]!
  }
  return undefined
}
