import { History } from './history.ts'
import type { Key } from './key-decoder.ts'
import { LineEditor } from './line-editor.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'

/** Asks one question on a terminal and reads the answer, without history and hints. */
export class Question {
  readonly editor: LineEditor
  /** The typed line; undefined after Ctrl-C, or Ctrl-D on an empty line. */
  readonly answered: Promise<string | undefined>
  /** Set once there is an answer. Later keys are not for this question. */
  isAnswered = false
  private readonly settle: (answer: string | undefined) => void
  private readonly output: (data: string) => void

  constructor(text: string, columns: number, output: (data: string) => void) {
    const { promise, resolve } = Promise.withResolvers<string | undefined>()
    this.answered = promise
    this.settle = resolve
    this.output = output
    this.editor = new LineEditor({ columns, history: new History(), complete: () => [], hint: () => undefined })
    output(this.editor.start(safeLine(text)))
  }

  press(key: Key): void {
    const { output, event } = this.editor.press(key)
    this.output(output)
    if (event === undefined) return
    this.isAnswered = true
    this.settle(event.kind === 'line' ? event.line : undefined)
  }

  /** Ends the question without an answer. */
  abandon(): void {
    this.settle(undefined)
  }
}
