import { cutToWidth, displayWidth, graphemes } from './display-width.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'

/** What to show of the line being edited. */
export interface LineFrame {
  /** May contain colour sequences (SGR), but no others. */
  readonly prompt: string
  readonly text: string
  /** Offset into `text`. */
  readonly cursor: number
  /** Shown dimmed after the text, cut to the end of the row. */
  readonly hint?: string | undefined
}

interface Place {
  readonly row: number
  readonly column: number
}

interface Layout {
  readonly shown: string
  readonly cursor: Place
  readonly end: Place
}

/** Printable ASCII takes one column per character and needs no escapes. This shortcut keeps pasted values of megabytes fast. */
const ONE_COLUMN_EACH = /^[ -~]*$/
const COLOUR = /\x1b\[[0-9;]*m/g

/**
 * Draws a line over as many rows as it needs. Remembers the cursor's row, so that the next drawing can start at the first row.
 * Escapes control characters in the text.
 */
export class LineView {
  private columns: number
  private cursorRow = 0
  private last: LineFrame | undefined

  constructor(columns: number) {
    this.columns = Math.max(2, columns)
  }

  /** The escape sequences that replace the previous frame with this one. */
  draw(frame: LineFrame): string {
    const layout = layOut(frame, this.columns)
    const atRowStart = layout.end.column === 0 && layout.end.row > 0
    const hint = atRowStart ? '' : cutToWidth(safeLine(frame.hint ?? ''), this.columns - layout.end.column)
    let output = `${up(this.cursorRow)}\r\x1b[J${frame.prompt}${layout.shown}`
    if (hint !== '') output += `\x1b[0;90;49m${hint}\x1b[0m`
    if (atRowStart) output += '\r\n'
    output += `${up(layout.end.row - layout.cursor.row)}\r${right(layout.cursor.column)}`
    this.cursorRow = layout.cursor.row
    this.last = frame
    return output
  }

  /** Ends the line: moves the cursor below it. The next frame starts there. */
  leave(): string {
    const { last } = this
    const output = last === undefined ? '' : this.draw({ ...last, cursor: last.text.length, hint: '' })
    this.forget()
    return `${output}\r\n`
  }

  /** Call this when the drawn line is gone from the screen, because it was cleared or other output followed. */
  forget(): void {
    this.cursorRow = 0
    this.last = undefined
  }

  /** Sets the new width of the terminal, which has wrapped the line again by itself. */
  resize(columns: number): void {
    this.columns = Math.max(2, columns)
    if (this.last !== undefined) this.cursorRow = layOut(this.last, this.columns).cursor.row
  }
}

function layOut(frame: LineFrame, columns: number): Layout {
  const promptWidth = displayWidth(frame.prompt.replace(COLOUR, ''))
  if (ONE_COLUMN_EACH.test(frame.text)) {
    const placeAt = (width: number): Place => ({ row: Math.floor(width / columns), column: width % columns })
    return {
      shown: frame.text,
      cursor: placeAt(promptWidth + frame.cursor),
      end: placeAt(promptWidth + frame.text.length),
    }
  }
  let place: Place = { row: Math.floor(promptWidth / columns), column: promptWidth % columns }
  let cursor = place
  let offset = 0
  let shown = ''
  for (const part of graphemes(frame.text)) {
    if (offset === frame.cursor) cursor = place
    offset += part.length
    const visible = safeLine(part)
    shown += visible
    place = advance(place, visible, columns)
  }
  if (offset === frame.cursor) cursor = place
  return { shown, cursor, end: place }
}

function advance(place: Place, visible: string, columns: number): Place {
  let { row, column } = place
  for (const char of visible) {
    const width = displayWidth(char)
    if (column + width > columns) {
      row++
      column = 0
    }
    column += width
    if (column === columns) {
      row++
      column = 0
    }
  }
  return { row, column }
}

function up(rows: number): string {
  return rows > 0 ? `\x1b[${rows}A` : ''
}

function right(columns: number): string {
  return columns > 0 ? `\x1b[${columns}C` : ''
}
