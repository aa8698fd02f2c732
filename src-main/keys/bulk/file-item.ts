import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { fileMessages } from '../messages/file.ts'
import type { TableColumns } from './bulk-data.ts'
import type { Piece } from './piece.ts'

export const FORMAT_NAME = 'slotscope-keys'
export const FORMAT_VERSION = 1
export const CSV_COLUMNS = ['key', 'type', 'ttl', 'value', 'slot', 'node', 'note'] as const
export const CSV_NOTES = { tooLarge: 'Too large for a cell', incomplete: 'This export is incomplete' } as const
/** Stands in the cell of a value that is too large, so that its row can't pass for an empty string, whichever columns are removed. */
export const CSV_LEFT_OUT = '[Slotscope left out this value: too large for a cell]'

/** What a line of a file turns out to be. A `flaw` shows that keys are missing in the file. */
export type FileItem =
  /** `hasQuotes`: its name or value would be another if the file were an export. */
  | { readonly line: number; readonly piece: Piece; readonly hasQuotes?: boolean }
  | { readonly line: number; readonly bad: Message; readonly key?: Bytes | undefined }
  | { readonly line: number; readonly repeatsHeader: true }
  | { readonly flaw: Message }
  /** What the header says. */
  | { readonly columns: TableColumns }
  | { readonly madeAtMs: number }
  /** Where the export was made, unless in database 0 without a Sentinel group. */
  | { readonly origin: Message }

/** Reads one format. @throws BulkRefusal if the rest of the file can't be read */
export interface ItemParser {
  push(text: string, isLast: boolean): FileItem[]
}

export const FLAWS = {
  cut: fileMessages.exportCut,
  incomplete: fileMessages.exportIncomplete,
  miscounted: fileMessages.exportMiscounted,
} as const
