import type { CliIo } from './io.ts'

const REDRAW_MS = 250
const CLEAR_LINE = '\r\x1b[K'

/** One line on standard error that is redrawn while a job runs. Only a terminal gets it. */
export class ProgressLine {
  readonly #stream: CliIo['stderr']
  readonly #timer: NodeJS.Timeout | undefined
  #isShown = false

  constructor({ stderr, env }: CliIo, textOf: () => string) {
    const { isTTY = false, columns = 0 } = stderr as Partial<NodeJS.WriteStream>
    this.#stream = stderr
    if (!isTTY || env['TERM'] === 'dumb') return
    this.#timer = setInterval(() => {
      stderr.write(CLEAR_LINE + textOf().slice(0, (columns || 80) - 1))
      this.#isShown = true
    }, REDRAW_MS)
  }

  /** Call it before other output. */
  clear(): void {
    if (this.#isShown) this.#stream.write(CLEAR_LINE)
    this.#isShown = false
  }

  end(): void {
    clearInterval(this.#timer)
    this.clear()
  }
}
