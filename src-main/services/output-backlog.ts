/** A terminal keeps a few thousand lines of scrollback, so more lines than these would only push each other out. */
const HEAD_LINES = 400
const TAIL_LINES = 4000
/** Limits in characters too, because a single line may be as long as a value. */
const HEAD_CHARS = 96 * 1024
const TAIL_CHARS = 384 * 1024
/** Up to this length nothing is left out. */
const MAX_CHARS = 512 * 1024

/**
 * Terminal output that waits to be sent. If it gets too long, whole lines are cut from the middle: the beginning says what the
 * output is, and the end holds the prompt. A line in between says how much was left out.
 */
export class OutputBacklog {
  #head = ''
  #tail = ''
  #lostLines = 0
  #lostChars = 0
  #isCut = false

  add(data: string): void {
    if (this.#isCut) this.#tail += data
    else this.#head += data
    if (!this.#isCut && this.#head.length > MAX_CHARS) {
      const end = endOfHead(this.#head)
      this.#tail = this.#head.slice(end)
      this.#head = this.#head.slice(0, end)
      this.#isCut = true
    }
    if (this.#tail.length > 2 * TAIL_CHARS) this.#dropMiddle()
  }

  /** The output to send. */
  get text(): string {
    if (!this.#isCut) return this.#head
    this.#dropMiddle()
    return this.#head + this.#note + this.#tail
  }

  get #note(): string {
    if (this.#lostChars === 0) return ''
    const lost = this.#lostLines === 0 ? `${this.#lostChars} characters` : `${this.#lostLines} lines`
    return `\x1b[0m${this.#head.endsWith('\n') ? '' : '\r\n'}[${lost} left out here: more than can be shown]\r\n`
  }

  #dropMiddle(): void {
    const start = startOfTail(this.#tail)
    this.#lostChars += start
    this.#lostLines += linesIn(this.#tail, start)
    this.#tail = this.#tail.slice(start)
  }
}

/** The end of the last complete line that still belongs to the head. */
function endOfHead(text: string): number {
  let end = 0
  for (let line = 0; line < HEAD_LINES; line++) {
    const next = text.indexOf('\n', end) + 1
    if (next === 0 || next > HEAD_CHARS) break
    end = next
  }
  // A first line that is too long is cut at the limit.
  return end === 0 ? HEAD_CHARS : end
}

function startOfTail(text: string): number {
  const least = Math.max(0, text.length - TAIL_CHARS)
  let start = text.length
  for (let line = 0; line <= TAIL_LINES; line++) {
    const before = start === 0 ? -1 : text.lastIndexOf('\n', start - 2)
    if (before < least) return line === 0 ? least : start
    start = before + 1
  }
  return start
}

/** Counts newlines without splitting the text. */
function linesIn(text: string, end: number): number {
  let count = 0
  for (let at = text.indexOf('\n'); at !== -1 && at < end; at = text.indexOf('\n', at + 1)) count++
  return count
}
