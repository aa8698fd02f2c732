import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { bytesFromText } from '../../shared/text.ts'
import { fileMessages } from '../messages/file.ts'
import { type FileItem, FLAWS, FORMAT_NAME, FORMAT_VERSION, type ItemParser } from './file-item.ts'
import { shownName } from './ledger.ts'
import type { Piece } from './piece.ts'
import { MAX_LINE_CHARS, pieceOfJson } from './piece-json.ts'
import { BulkRefusal, KeyTrouble } from './trouble.ts'

/** Reads JSON Lines. The parts of a key come in order; where one is missing, a bad line ends the key. */
export class LinesParser implements ItemParser {
  #rest = ''
  #endedWithReturn = false
  #line = 0
  #keyCount = 0
  #awaitsEnd = false
  /** Where the first export in the file was made. */
  #keyspace: string | undefined
  /** The key whose next part is due. */
  #open: { readonly line: number; readonly last: Piece } | undefined
  /** The key whose further parts are passed over, since it has been reported. */
  #broken: Bytes | undefined

  push(text: string, isLast: boolean): FileItem[] {
    const lines = (this.#endedWithReturn ? text.replace(/^\n/, '') : text).split(/\r\n|\r|\n/)
    if (text !== '') this.#endedWithReturn = text.endsWith('\r')
    lines[0] = this.#rest + lines[0]!
    this.#rest = isLast ? '' : lines.pop()!
    const items = lines.flatMap((line) => this.#itemsOf(line))
    if (this.#rest.length > MAX_LINE_CHARS) throw new BulkRefusal(fileMessages.lineTooLong(this.#line + 1))
    return isLast ? [...items, ...this.#breakOpen(), ...(this.#awaitsEnd ? [{ flaw: FLAWS.cut }] : [])] : items
  }

  #itemsOf(text: string): FileItem[] {
    const line = ++this.#line
    if (/^[ \t\ufeff]*$/.test(text)) return []
    try {
      const data = objectIn(text.replace(/^\ufeff/, ''))
      if (data['format'] === FORMAT_NAME) return this.#begin(data)
      return data['end'] === true ? this.#end(data) : this.#take(pieceOfJson(data), line)
    } catch (error) {
      if (!(error instanceof KeyTrouble)) throw error
      return [...this.#breakOpen(), { line, bad: error.text }]
    }
  }

  #begin({ version, madeAt, db = 0, group }: Record<string, unknown>): FileItem[] {
    if (Number(version) !== FORMAT_VERSION) throw new BulkRefusal(fileMessages.newerVersion)
    const keyspace = JSON.stringify([db, group])
    if ((this.#keyspace ??= keyspace) !== keyspace) throw new BulkRefusal(fileMessages.mixedExports)
    const items = [...this.#breakOpen(), ...(this.#awaitsEnd ? [{ flaw: FLAWS.cut }] : [])]
    this.#awaitsEnd = true
    this.#keyCount = 0
    const madeAtMs = typeof madeAt === 'string' ? Date.parse(madeAt) : NaN
    return [...items, ...(Number.isNaN(madeAtMs) ? [] : [{ madeAtMs }]), ...originOf(db, group)]
  }

  #end({ keyCount, isComplete }: Record<string, unknown>): FileItem[] {
    this.#awaitsEnd = false
    return [
      ...this.#breakOpen(),
      ...(isComplete === true ? [] : [{ flaw: FLAWS.incomplete }]),
      ...(keyCount === this.#keyCount ? [] : [{ flaw: FLAWS.miscounted }]),
    ]
  }

  #take(piece: Piece, line: number): FileItem[] {
    const open = this.#open
    if (
      open !== undefined &&
      piece.key === open.last.key &&
      piece.type === open.last.type &&
      piece.part === open.last.part + 1
    ) {
      this.#open = piece.hasMore ? { line: open.line, last: piece } : undefined
      return [{ line: open.line, piece }]
    }
    const ended = this.#breakOpen()
    if (piece.part > 1) {
      const isTold = this.#broken === piece.key
      this.#broken = piece.key
      return isTold ? ended : [...ended, { line, key: piece.key, bad: fileMessages.partMissing }]
    }
    this.#keyCount++
    this.#broken = undefined
    if (piece.hasMore) this.#open = { line, last: piece }
    return [...ended, { line, piece }]
  }

  #breakOpen(): FileItem[] {
    const open = this.#open
    if (open === undefined) return []
    this.#open = undefined
    this.#broken = open.last.key
    return [{ line: open.line, key: open.last.key, bad: fileMessages.partMissing }]
  }
}

function originOf(db: unknown, group: unknown): FileItem[] {
  if (typeof db !== 'number' || (db === 0 && typeof group !== 'string')) return []
  return [
    {
      origin: fileMessages.origin(db, typeof group === 'string' ? shownName(bytesFromText(group)) : undefined),
    },
  ]
}

export function jsonIn(text: string, trouble: Message): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new KeyTrouble(trouble)
  }
}

function objectIn(text: string): Record<string, unknown> {
  const trouble = fileMessages.notOneObject
  const data = jsonIn(text, trouble)
  if (typeof data !== 'object' || data === null || Array.isArray(data)) throw new KeyTrouble(trouble)
  return data as Record<string, unknown>
}
