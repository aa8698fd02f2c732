import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ConfigFiles } from '../ports/config-files.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { ConfigError, fatalConfigError } from './config-error.ts'
import { DirectiveError } from './directive.ts'
import { plainText } from './plain-text.ts'

/** One line of a configuration file, split into words. The name is in lower case. */
export interface ConfigLine {
  readonly name: string
  readonly words: readonly Bytes[]
  readonly place: LinePlace
}

/** A line as an error quotes it. */
export interface LinePlace {
  readonly lineNumber: number
  readonly line: Bytes
}

/** Without a limit, files that include each other would be read forever. */
const MAX_NESTED_INCLUDES = 16

/**
 * Reads configuration text line by line. Skips comments and blank lines, follows `include`, and passes everything else to `apply`. If
 * that throws a {@link DirectiveError}, the resulting error quotes the line (loadServerConfigFromString).
 */
export function readConfigText(text: Bytes, files: ConfigFiles, apply: (line: ConfigLine) => void, depth = 0): void {
  text.split('\n').forEach((raw, index) => {
    const line = raw.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, '')
    if (line === '' || line.startsWith('#')) return
    const place = { lineNumber: index + 1, line }
    try {
      readLine(place, files, apply, depth)
    } catch (error) {
      if (error instanceof DirectiveError) throw fatalConfigError(error.message, place)
      throw error
    }
  })
}

function readLine(place: LinePlace, files: ConfigFiles, apply: (line: ConfigLine) => void, depth: number): void {
  const args = splitInlineArguments(place.line)
  if (args === undefined) throw new DirectiveError('Unbalanced quotes in configuration line')
  const [first, ...words] = args
  if (first === undefined) return
  const name = asciiLower(first)
  if (name !== 'include' || words.length !== 1) return apply({ name, words, place })
  if (depth >= MAX_NESTED_INCLUDES) throw new DirectiveError('Too many levels of included configuration files')
  readConfigText(readConfigFile(words[0]!, files), files, apply, depth + 1)
}

/** Reads a file, or all files that match a pattern, joined. No match is not an error, because conf.d folders may be empty. */
export function readConfigFile(path: Bytes, files: ConfigFiles): Bytes {
  const paths = /[*?[]/.test(path) && files.glob ? files.glob(path) : [path]
  return paths.map((each) => readOne(each, files)).join('')
}

function readOne(path: Bytes, files: ConfigFiles): Bytes {
  try {
    return plainText(files.readFile(path))
  } catch (error) {
    throw new ConfigError(
      `Fatal error, can't open config file '${path}': ${error instanceof Error ? error.message : String(error)}`,
    )
  }
}
