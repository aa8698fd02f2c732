import { isNodeId } from '../../client/replies/nodes.ts'
import { asciiLower, asciiTrim } from '../../shared/ascii.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { headingIn } from './heading.ts'
import type { Line } from './output.ts'
import { NODE_START } from './outputs/cluster-nodes.ts'

/* Undoes what terminals, mail, Markdown, JSON and redis-cli's own formats do to an output. */

const INVISIBLE = /\x1b\[[0-9;?]{0,40}[A-Za-z]|\x1b\][^\x07\x1b]{0,300}\x07|[\0\x1a\ufeff\u200b\u200e\u200f\u2060]+/g
const ODD_BLANKS = /[\t\u00a0\u2000-\u200a\u202f\u3000]|&nbsp;/g
const ENTITIES: Readonly<Record<string, string>> = { '&gt;': '>', '&lt;': '<', '&quot;': '"', '&amp;': '&' }
const WRITTEN_BREAK = /(?:\\{1,2}r)?\\{1,2}n(?!odes)|<br ?\/?>|[\u2028\u2029\x85]/g
const FIELD_START = / (?=[a-z][\w|.-]{1,60}:[^ ]|# [A-Z])/g
const AFTER_NODE = / (?=vars currentEpoch |cluster_state:|[\w.-]{1,255}:\d{1,5}> )/g
/** Not the stars that mask an address, nor those that make a port a title. */
const BOLD = /(?<=^| )\*\*(?!\d{4,5}\*\*$)(\w[^*]{0,1000})\*\*(?= |$)/g
/** Among a node's flags: bold or upper-case ones, and commas as prose or a Chinese keyboard has them. */
const ODD_FLAG =
  /(?<=myself|master|slave|replica|fail\??)(?:, ?|，)(?:\*\*)?(master|slave|fail\??|noaddr|nofailover)(?:\*\*)?(?=[ ,，])/gi
const NODE_IN_TABLE = /^[> |]{0,20}[0-9a-f]{40} {0,20}\|/
/** As CI systems and container runtimes put it before each line. */
const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]{8,20}(?:Z|[+-][\d:]{4,5})(?: std(?:out|err) F)?(?: |$)/
const NUMBERING = /^(?:\d{1,7}[)#~] ){1,8}/
/** Longer strings than any in the replies that we read would overflow the stack of the regular expression. */
const JSON_TOKEN = /("(?:[^"\\]|\\.){0,20000}")|(-?\d+)|[[\]{},: ]+|null/y

/** Without colors and unusual blanks. */
export function plainLine(line: string): string {
  return /^[ -%'-~]*$/.test(line) ? line : line.replace(INVISIBLE, '').replace(ODD_BLANKS, ' ')
}

/** The lines that one line of the input stands for. */
export function* cleanLines(line: string, number: number): Generator<Line> {
  const hasBreaks = /connected|\\r\\{1,2}n|\\n[a-z_]{1,60}:|<br|[\u2028\u2029\x85]/.test(line)
  for (const part of hasBreaks ? splitAt(line, WRITTEN_BREAK) : [line]) {
    const text = withoutMarkup(part)
    const isList = !NODE_START.test(text) && !/^"\w+:[^"]*",?$/.test(text) && (NUMBERING.test(text) || isJson(text))
    const split = isList ? itemsIn : NODE_START.test(text) ? nodeLinesIn : fieldLinesIn
    for (const each of split(text)) yield { text: each, number, isItem: isList }
  }
}

function withoutMarkup(line: string): string {
  const text = (NODE_IN_TABLE.test(line) ? line.replaceAll('|', ' ') : line)
    .replace(/&(?:gt|lt|quot|amp);/g, (entity) => ENTITIES[entity]!)
    .replace(/\^M\$?$/, '')
    .replace(TIMESTAMP, '')
    .replace(BOLD, '$1')
    .replace(ODD_FLAG, (_, flag: string) => `,${asciiLower(flag)}`)
    .replace(/ {2,}/g, ' ')
  const unquoted = asciiTrim(text.replace(/^[> ]+/, '').replace(/^[\w.-]{1,100}\d \|(?: |$)/, ''))
  if (/^(```|~~~)[\w-]*$/.test(unquoted)) return '```'
  return asciiTrim(unquoted.replace(/^`{1,3}|`{1,3}$|<\/?(?:pre|code|details|p)>/g, ''))
}

function* fieldLinesIn(text: string): Generator<string> {
  if (/_[a-z]{1,30}:[^ ]{1,200} [a-z]{1,30}_\w{1,60}:[^ ]/.test(text)) yield* splitAt(text, FIELD_START)
  else yield text.replace(/^.{0,300}?["'](?=cluster_state:|# [A-Z][a-z]+$)/, '').replace(/^"(\w+:[^"]*)",?$/, '$1')
}

/** Nodes may have run together, and may have a prompt or a logger's prefix in front. */
function* nodeLinesIn(text: string): Generator<string> {
  let start: number | undefined
  for (const { index } of text.matchAll(new RegExp(NODE_START, 'g'))) {
    const word = text.slice(text.lastIndexOf(' ', index - 1) + 1, index).slice(-100)
    const id = isNodeId(word.slice(-40)) ? word.slice(-40) : word.split(/["'`:=|]/).at(-1)!
    const before = asciiTrim(text.slice(start ?? 0, index - id.length))
    if (start !== undefined) yield* nodeAndRest(before)
    else if (headingIn(before)?.isPrompt || before.includes('cluster_state:')) yield* fieldLinesIn(before)
    start = index - id.length
  }
  yield* nodeAndRest(text.slice(start))
}

function* nodeAndRest(text: string): Generator<string> {
  for (const part of splitAt(text, AFTER_NODE)) yield* fieldLinesIn(part)
}

function* splitAt(text: string, separator: RegExp): Generator<string> {
  let start = 0
  for (const { 0: found, index } of text.matchAll(separator)) {
    yield text.slice(start, index)
    start = index + found.length
  }
  yield text.slice(start)
}

/** Also one line of indented JSON, and redis-cli's CSV. */
function isJson(text: string): boolean {
  if (!/^["[\]{}]|^\d+,/.test(text)) return false
  let length = 0
  for (const [token] of jsonTokens(text)) length += token.length
  return length === text.length
}

function jsonTokens(text: string): Iterable<RegExpExecArray> {
  return text.matchAll(new RegExp(JSON_TOKEN, 'gy'))
}

function* itemsIn(text: string): Generator<string> {
  const values = text
    .replace(NUMBERING, '')
    .replace(/^("[^"]*") =>(?: \d{1,7}[)#~]){0,8}/, '$1')
    .replace(/\(integer\) |\(empty [a-z ]{1,20}\)$/, '')
  if (isJson(values)) {
    for (const [, quoted, digits] of jsonTokens(values)) if (quoted ?? digits) yield digits ?? unquote(quoted!)
  } else if (values !== '') yield values
}

function unquote(quoted: string): string {
  return quoted.includes('\\')
    ? textFromBytes(splitInlineArguments(bytesFromText(quoted))?.[0] ?? '')
    : quoted.slice(1, -1)
}
