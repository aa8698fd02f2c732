import Papa from 'papaparse'
import { asciiLower, asciiTrim } from '../../shared/ascii.ts'
import type { Message } from '../../shared/message.ts'
import { anyOf } from '../../shared/text-patterns.ts'
import { bytesFromText } from '../../shared/text.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { fileMessages } from '../messages/file.ts'
import type { TableColumns } from './bulk-data.ts'
import { BulkRefusal } from './trouble.ts'

export type Column = 'key' | 'value' | 'type' | 'ttl' | 'note'

export interface Header {
  readonly line: number
  readonly delimiter: string
  readonly newline: '\n' | '\r'
  readonly cells: readonly string[]
  /** The cells of each line before it. */
  readonly above: readonly (readonly string[])[]
  readonly columns: ReadonlyMap<Column, number>
  /** Whether it has the columns of an export, or all but one of its last three. A spreadsheet may have saved it again. */
  readonly isExport: boolean
  /** Whether the name of the expiry's column says that it holds seconds. One like `expires` may hold dates. */
  readonly namesSeconds: boolean
}

const NAMES: readonly (readonly [Column, RegExp])[] = [
  ['key', /^(redis[ _-]?)?keys?([ _-]?names?)?$|^键(名称?)?$/],
  ['value', /^values?$|^值$/],
  ['type', /^type$|^类型$/],
  ['ttl', /^(ttl|expiry|expires?)([ _-]?\(?(s|secs?|seconds)\)?)?$|^过期时间$/],
  ['note', /^note$/],
]
/** Columns without which the keys would come out wrong, by the words of their names, and what to do about each. */
const TELLING: readonly (readonly [RegExp, what: Message, advice: Message])[] = [
  [
    anyOf(
      /\b[ph]{0,2}ttl|ttls?\b|expir|\b(exp|[ep]x(at)?|time ?out|life ?(time|span)|deadline|max ?age|retention)\b/,
      /time ?to ?live|\bvalid ?(until|till|to|thru|through|for)\b|\b(until|ends? ?at)\b/,
      /\b((milli)?seconds|secs|millis|duration|remaining|validity|lease)\b/,
      /^ ?(minutes|hours|days|ms|eol|end ?(time|date)) ?$|\b(minutes|hours|days|ms) left\b/,
      /\b(time ?left|(delete|evict) ?at|keep ?for|cache ?(time|for|age|period))\b|ttlms|ablauf|caducid|vencimiento/,
      /durée|срок|만료|g[üÜ]ltig|过期|到期|失效|有效期|有効期|期限|生存|存活|超时/,
    ),
    fileMessages.anExpiry,
    fileMessages.giveTtl,
  ],
  [
    /\b(h|hash ?)?fields?(names?)?\b|\b(feld|attr|attribute|sub ?key|hash ?key|hkey|members?|scores?)\b|字段|成员|分数|分值/,
    fileMessages.aMember,
    fileMessages.giveOneRow,
  ],
  [
    /(?<!proto|geno|pheno|stereo|arche)types?\b|\b(kind|typ|tipo)\b|^тип|类型/,
    fileMessages.aType,
    fileMessages.nameItType,
  ],
  [
    /\b(redis)?db(index|idx|name|num|number|id|no)?\b|data ?base|key ?space|datenbank|数据库|^库/,
    fileMessages.aDatabase,
    fileMessages.splitByDatabase,
  ],
]
/** Files that have no header since they are no such table. */
const OTHER_FORMS: readonly (readonly [RegExp, Message])[] = [
  [/^[0-9a-f]*[,;\t](?:[0-9a-f]{2}){12,}(?:[,;\t]-?\d+)?\r?$/im, fileMessages.hexDumps],
  [/^\*\d+\r?\n\$\d/m, fileMessages.protocol],
  [/^(?:SET|SETEX|MSET|HM?SET|[LR]PUSH|[SZX]ADD|JSON\.SET|RESTORE|SELECT) [^ ]/im, fileMessages.commandList],
]
const DELIMITERS = [',', ';', '\t', '|']
const MAX_LINES_ABOVE = 20
const MAX_NAME_CHARS = 40
const MAX_SHOWN_COLUMNS = 50

/** @param head the first lines of a file @throws BulkRefusal */
export function headerIn(head: string): Header {
  const lines = head.split(/(?<=\n|\r(?!\n))/, MAX_LINES_ABOVE)
  for (const [index, text] of lines.entries()) {
    for (const delimiter of DELIMITERS) {
      const cellsOf = (line: string): string[] =>
        Papa.parse<string[]>(line.replace(/[\r\n]+$/, ''), { delimiter }).data[0] ?? []
      const cells = cellsOf(text)
      const isExport =
        ['slot', 'node', 'note'].filter((name) => cells.map(nameOf).includes(name)).length >= 2 &&
        cells.map(columnOf).includes('type')
      const named = cells
        .map(columnOf)
        .flatMap((column, at) =>
          column === undefined || (column === 'note' && !isExport) ? [] : [[column, at] as const],
        )
      const columns = new Map(named)
      if (!columns.has('key') || !columns.has('value')) continue
      if (columns.size < named.length) throw new BulkRefusal(fileMessages.columnTwice(index + 1))
      cells.filter((cell) => columnOf(cell) === undefined).forEach(refuseTelling)
      const namesSeconds = /^ttl|(s|secs?|seconds)\)$|[ _-]s$|secs?$|seconds$/.test(
        nameOf(cells[columns.get('ttl') ?? -1] ?? ''),
      )
      return {
        line: index + 1,
        delimiter,
        newline: text.endsWith('\r') ? '\r' : '\n',
        cells,
        above: lines.slice(0, index).map(cellsOf),
        columns,
        isExport,
        namesSeconds,
      }
    }
  }
  throw new BulkRefusal(OTHER_FORMS.find(([form]) => form.test(lines.join('')))?.[1] ?? fileMessages.noHeader)
}

export function columnsOf({ cells, columns }: Header): TableColumns {
  const used = [...columns.values()]
  const names = cells.map((cell, at) => (asciiTrim(cell) === '' ? `#${at + 1}` : shown(cell)))
  const ignored = names.filter((_, at) => !used.includes(at))
  return {
    used: names.filter((_, at) => used.includes(at)),
    ignored: ignored.length > MAX_SHOWN_COLUMNS ? [...ignored.slice(0, MAX_SHOWN_COLUMNS), '…'] : ignored,
  }
}

function refuseTelling(cell: string): void {
  const words = asciiLower(cell.normalize('NFKC').replace(/(?<=[a-z])(?=[A-Z])/g, ' ')).replace(/[^\p{L}]+/gu, ' ')
  const [, what, advice] = TELLING.find(([pattern]) => pattern.test(words)) ?? []
  if (what !== undefined) throw new BulkRefusal(fileMessages.columnIgnored(shown(cell), what, advice))
}

function shown(cell: string): string {
  return exactText(bytesFromText([...asciiTrim(cell)].slice(0, MAX_NAME_CHARS).join('')))
}

function nameOf(cell: string): string {
  return asciiLower(asciiTrim(cell.normalize('NFKC'))).replace(/^"(.*)"$/, '$1')
}

function columnOf(cell: string): Column | undefined {
  const name = nameOf(cell)
  return NAMES.find(([, pattern]) => pattern.test(name))?.[0]
}
