import type { Bytes } from '../shared/bytes.ts'
import { textFromBytes } from '../shared/text.ts'
import type { Screen } from './conversation.ts'
import type { BottomLine } from './progress-line.ts'
import { safeText } from '../shared/quoting/screen-safety.ts'

/** The terminal of a session. Prints output above the bottom line, and escapes text from servers. */
export class SessionScreen implements Screen {
  /** The line being typed, a question or the progress. Redrawn below any output. */
  bottom: BottomLine | undefined
  private readonly output: (data: string) => void
  private isClosed = false

  constructor(output: (data: string) => void) {
    this.output = output
  }

  reply(bytes: Bytes): void {
    this.notice(safeText(textFromBytes(bytes)))
  }

  problem(bytes: Bytes): void {
    this.reply(bytes)
  }

  notice(text: string): void {
    this.above(text.replaceAll('\n', '\r\n'))
  }

  /** Prints rows above the bottom line. */
  above(data: string): void {
    const { bottom } = this
    this.write(bottom === undefined ? data : bottom.hide() + data + bottom.redraw())
  }

  /** Writes escape sequences unchanged. For the owner of the bottom line. */
  write(data: string): void {
    if (!this.isClosed && data !== '') this.output(data)
  }

  /** Writes `last`, and nothing after it. */
  close(last: string): void {
    this.write(last)
    this.isClosed = true
  }
}
