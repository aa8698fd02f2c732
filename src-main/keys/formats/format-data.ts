import type { Message } from '../../shared/message.ts'

/** Any bytes can be shown in these ways. */
export type PlainFormat = 'text' | 'exact' | 'hex' | 'bits'
export type Compression = 'gzip' | 'zstd'
export type Serialisation = 'json' | 'msgpack' | 'java' | 'php' | 'pickle' | 'hll'
export type Format = PlainFormat | Compression | Serialisation
export type FormatChoice = Format | 'auto'

/** What was taken out of a text to make it fit for a text field, and is put back when it is saved. */
export interface TextStyle {
  readonly hasBom?: boolean | undefined
  readonly isCrlf?: boolean | undefined
  /** JSON that is stored in one line is edited with indents. `spaced` has a blank after each comma and colon, as Python writes it. */
  readonly oneLine?: 'compact' | 'spaced' | undefined
  readonly isGzip?: boolean | undefined
}

/** A value as it stands in a text field. */
export interface TypedValue extends TextStyle {
  readonly text: string
  readonly as: 'text' | 'json' | 'exact'
}

/** How a text becomes a value. */
export type TypedForm = Omit<TypedValue, 'text'>

/** One part of a value, in one format. */
export interface Shown {
  /** From the outside in, as `gzip`, `json`. */
  readonly formats: readonly Format[]
  readonly text: string
  /** Counts from 0. */
  readonly part: number
  readonly partCount: number
  /** Only if all of the value is there, and saving this unchanged gives the same bytes. */
  readonly editable?: TypedValue | undefined
  /** The stored bytes of a part of plain text, or of all of JSON. `text` may have indents, other line ends, and escapes for what can't be seen. */
  readonly storedBase64?: string | undefined
  readonly isTooLongToEdit?: boolean | undefined
  /** Of a bitmap. `totalCount` is of all its parts, if they were read. */
  readonly bits?:
    | {
        readonly first: number
        readonly last: number
        readonly setCount: number
        readonly totalCount: number | undefined
      }
    | undefined
  /** Why the value is not shown in the format that was chosen or that it seems to have. */
  readonly problem?: Message | undefined
}
