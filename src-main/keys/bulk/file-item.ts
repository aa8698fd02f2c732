import type { Bytes } from '../../engine/bytes.ts'
import type { Piece } from './piece.ts'

/** What a line of a file turns out to be. A `flaw` shows that keys are missing in the file. */
export type FileItem =
  | { readonly line: number; readonly piece: Piece }
  | { readonly line: number; readonly bad: string; readonly key?: Bytes | undefined }
  | { readonly flaw: string }

/** Reads one format. @throws BulkRefusal if the rest of the file can't be read */
export interface ItemParser {
  push(text: string, isLast: boolean): FileItem[]
}

export const FLAWS = {
  cut: 'The file is cut off: the end of the export is missing.',
  incomplete: 'The export that made this file was incomplete.',
  miscounted: 'The file has more or fewer keys than its export wrote.',
} as const
