import { AppError } from '../../shared/error.ts'
import { DECODED_BYTES, DEEPEST_LEVEL, TOO_DEEP, TOO_LARGE } from './limits.ts'

/* Only the blanks between tokens change here. Parsing and writing again would round numbers, reorder keys and rewrite escapes. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{[ \t\r\n]*\}|\[[ \t\r\n]*\]|[{}[\],:]|[ \t\r\n]+/g
const BLANKS = /[ \t\r\n]+/g

/** @returns why the text is not JSON; undefined if it is */
export function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text)
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/** @param json must be valid @throws Error if it is too deep, or gets too long */
export function indented(json: string): string {
  let level = 0
  let length = json.length
  const newLine = (): string => {
    if (level > DEEPEST_LEVEL) throw new AppError(TOO_DEEP)
    if ((length += 1 + 2 * level) > DECODED_BYTES) throw new AppError(TOO_LARGE)
    return `\n${'  '.repeat(level)}`
  }
  return json.replace(TOKEN, (token) => {
    if (token === ':') return ': '
    if (token === ',') return `,${newLine()}`
    if (token === '{' || token === '[') level++
    else if (token === '}' || token === ']') level--
    else return withoutBlanks(token)
    return token === '{' || token === '[' ? token + newLine() : newLine() + token
  })
}

/** @param json must be valid */
export function inOneLine(json: string, style: 'compact' | 'spaced'): string {
  return json.replace(TOKEN, (token) =>
    style === 'spaced' && (token === ',' || token === ':') ? `${token} ` : withoutBlanks(token),
  )
}

function withoutBlanks(token: string): string {
  return token.startsWith('"') ? token : token.replace(BLANKS, '')
}
