import type { Progress } from '../trib/api.ts'
import { cutToWidth } from './display-width.ts'

/** Something that stays on the last rows of a terminal while other output appears above it. */
export interface BottomLine {
  /** Clears it and moves the cursor to its start. */
  hide(): string
  redraw(): string
}

const BAR_WIDTH = 20

/** A row that shows the progress of moving slots or of a tool, and is redrawn in place. */
export class ProgressLine implements BottomLine {
  private readonly columns: () => number
  private text = ''

  constructor(columns: () => number) {
    this.columns = columns
  }

  /** The escape sequences that replace the old state with the new one. */
  show(progress: Progress): string {
    return this.showText(progressText(progress))
  }

  showText(text: string): string {
    const cleared = this.hide()
    this.text = cutToWidth(text, Math.max(1, this.columns() - 1))
    return cleared + this.redraw()
  }

  hide(): string {
    return this.text === '' ? '' : '\r\x1b[J'
  }

  redraw(): string {
    return this.text
  }

  /** Removes the row, because the operation is over. */
  end(): string {
    const output = this.hide()
    this.text = ''
    return output
  }
}

/** `[████████░░░░░░░░░░░░]  40%  4 of 10 slots, 1200 of 3000 keys, 812 keys/s, about 2 s left` */
export function progressText({ slotsDone, slotCount, keysDone, keyCount, keysPerSecond, leftMs }: Progress): string {
  const done = keyCount > 0 ? keysDone / keyCount : slotsDone / Math.max(1, slotCount)
  const left = leftMs === undefined ? '' : `, about ${Math.ceil(leftMs / 1000)} s left`
  return `${progressBar(done)}  ${slotsDone} of ${slotCount} slots, ${keysDone} of ${keyCount} keys, ${keysPerSecond} keys/s${left}`
}

export function progressBar(fraction: number): string {
  const done = Math.min(1, fraction)
  const filled = Math.round(done * BAR_WIDTH)
  return `[${'█'.repeat(filled)}${'░'.repeat(BAR_WIDTH - filled)}] ${String(Math.floor(done * 100)).padStart(3)}%`
}
